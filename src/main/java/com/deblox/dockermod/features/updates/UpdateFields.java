package com.deblox.dockermod.features.updates;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.formats.BodyFields;
import com.deblox.dockermod.server.rest.JsonBodies;
import com.deblox.dockermod.server.rest.MessageField;
import com.deblox.dockermod.server.rest.NameSyntax;
import com.deblox.dockermod.server.web.BadRequests;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and validates the fields that say what an update changes, for the JSON API, the
 * message bus and {@code /cluster/updates}.
 */
public final class UpdateFields {

	/** Only a request for several containers has this field. */
	static final String KEEP_GOING = "keepGoing";

	private static final String KEEP_IMAGE = "keepImage";

	private static final String ACCEPT_DIFFERENCES = "acceptDifferences";

	private static final List<MessageField> FIELDS = List.of(MessageField.text("image"), MessageField.object("env"),
			MessageField.object("spec"), MessageField.flag(KEEP_IMAGE), MessageField.flag(ACCEPT_DIFFERENCES));

	private UpdateFields() {
	}

	/**
	 * Returns the fields of the update action: the id, followed by those of the change.
	 */
	public static List<MessageField> after(MessageField id) {
		return Stream.concat(Stream.of(id), FIELDS.stream()).toList();
	}

	/**
	 * Reads a body that has only these fields.
	 * @param message the body, which can be empty
	 * @return the checked change, and {@link #KEEP_GOING} if it is true
	 * @throws IOException if the client disconnects
	 */
	static ObjectNode read(InputStream message, Caller caller) throws IOException {
		ObjectNode fields = JsonBodies.read(message, caller);
		fields.forEachEntry((name, value) -> Stream.concat(FIELDS.stream(), Stream.of(MessageField.flag(KEEP_GOING)))
			.filter((field) -> field.name().equals(name))
			.findFirst()
			.orElseThrow(() -> BadRequests.badRequest("The field \"" + BadRequests.shown(name)
					+ "\" is unknown: use image, env, spec, keepImage, keepGoing or acceptDifferences"))
			.check(value));
		return changeOf(fields);
	}

	/** Returns the change in a message whose fields have the right types. */
	public static ObjectNode changeOf(ObjectNode message) {
		ObjectNode change = JsonNodeFactory.instance.objectNode();
		if (message.has("image")) {
			change.put("image", NameSyntax.image(message.path("image").stringValue()));
		}
		if (message.get("env") instanceof ObjectNode env && !env.isEmpty()) {
			checkVariables(env);
			change.set("env", env);
		}
		if (message.get("spec") instanceof ObjectNode spec && !spec.isEmpty()) {
			change.set("spec", BodyFields.normalizeSpec(spec));
			if (spec.has("Image")) {
				MessageField.text("spec.Image").check(spec.path("Image"));
				change.put("image", NameSyntax.image(spec.path("Image").stringValue()));
			}
		}
		for (String flag : List.of(KEEP_IMAGE, KEEP_GOING, ACCEPT_DIFFERENCES)) {
			if (message.path(flag).asBoolean(false)) {
				change.put(flag, true);
			}
		}
		if (change.has(KEEP_IMAGE) && change.has("image")) {
			throw BadRequests.badRequest(
					"The update names another image, and keeps the old one (--keep-image): leave out one of the two");
		}
		return change;
	}

	private static void checkVariables(ObjectNode env) {
		env.properties().forEach((variable) -> {
			if (variable.getKey().isEmpty() || variable.getKey().contains("=")) {
				throw BadRequests.badRequest("The field \"env\" has a variable with the name \""
						+ BadRequests.shown(variable.getKey()) + "\": a name has at least one character, and no \"=\"");
			}
			if (!variable.getValue().isNull() && !variable.getValue().isString()) {
				throw BadRequests.badRequest("The variable \"" + BadRequests.shown(variable.getKey())
						+ "\" in \"env\" is " + MessageField.describe(variable.getValue())
						+ ": it must be a text, or null to remove the variable");
			}
		});
	}

}
