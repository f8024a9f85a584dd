package com.deblox.dockermod.features.projectfiles;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The files of a project, as a client sends them.
 *
 * @param files the contents, by their paths in the folder of the project
 * @param versions the versions of the files that the client has opened
 * @param onHost whether the files belong into the folder on the host
 * @param recreate whether compose also replaces the containers that have not changed
 * @param accept the objections in spite of which the run starts
 */
public record ProjectDraft(Map<String, String> files, Map<String, String> versions, boolean onHost, boolean recreate,
		Acceptance accept) {

	/** The limit for all files of a project together. */
	public static final int MOST_BYTES = 120_000;

	static final int MOST_FILES = 40;

	private static final Pattern PART = Pattern.compile("(?!\\.+$)[\\w.@+][\\w.@+ -]*");

	private static final int LONGEST_NAME = 200;

	private static final List<String> FIELDS = List.of("files", "versions", "onHost", "recreate", "accept");

	private static final String EXAMPLE = "send {\"files\": {\"compose.yaml\": \"services: ...\"}}";

	public static ProjectDraft read(byte @Nullable [] body) {
		JsonNode json = parse(body, FIELDS);
		Map<String, String> files = texts(json.path("files"));
		check(files);
		return new ProjectDraft(files, texts(json.path("versions")), flag(json, "onHost"), flag(json, "recreate"),
				Acceptance.in(json));
	}

	/**
	 * Returns a draft of saved files that recreates all containers, despite objections.
	 */
	public static ProjectDraft forced(Map<String, String> files, ProjectLayout layout) {
		return new ProjectDraft(files, versionsOf(files), layout.hasFilesOnHost(),
				/* recreate= */ true, Acceptance.FORCED);
	}

	/** Returns a draft of opened files that forces nothing. */
	public static ProjectDraft unchanged(OpenedProject opened) {
		return new ProjectDraft(opened.files(), opened.versions(), opened.onHost(),
				/* recreate= */ false, Acceptance.NONE);
	}

	/** Parses a body that may have only some fields. */
	public static JsonNode parse(byte @Nullable [] body, List<String> fields) {
		JsonNode json;
		try {
			json = JsonMapper.shared().readTree((body != null) ? body : new byte[0]);
		}
		catch (JacksonException ex) {
			throw BadRequests.badRequest("The body is not JSON: " + EXAMPLE);
		}
		for (String field : json.propertyNames()) {
			if (!fields.contains(field)) {
				throw BadRequests.badRequest(
						"The field \"" + BadRequests.shown(field) + "\" is unknown: use " + String.join(", ", fields));
			}
		}
		return json;
	}

	public static boolean flag(JsonNode json, String field) {
		if (json.has(field) && !json.get(field).isBoolean()) {
			throw BadRequests.badRequest("The field \"" + field + "\" is no boolean: use true or false");
		}
		return json.path(field).asBoolean(false);
	}

	public static Map<String, String> texts(JsonNode object) {
		Map<String, String> texts = new LinkedHashMap<>();
		object.forEachEntry((name, text) -> {
			if (!text.isString() || text.stringValue().indexOf('\0') >= 0) {
				throw BadRequests
					.badRequest("The file " + BadRequests.shown(name) + " is no text: send it as a string in UTF-8");
			}
			texts.put(name, text.stringValue());
		});
		return texts;
	}

	public static void check(Map<String, String> files) {
		if (files.isEmpty()) {
			throw BadRequests.badRequest("The request has no file: " + EXAMPLE);
		}
		if (files.size() > MOST_FILES || size(files) > MOST_BYTES
				|| size(files.getOrDefault(DeployOptions.FILE, "")) > MOST_BYTES) {
			throw tooLarge();
		}
		for (String name : files.keySet()) {
			checkName(name);
			if (files.keySet().stream().anyMatch((other) -> other.startsWith(name + "/"))) {
				throw BadRequests.badRequest(name + " is the name of a file and of a folder: rename one of them");
			}
		}
	}

	/** The options have a limit of their own, because no client knows their size. */
	static int size(Map<String, String> files) {
		return files.values().stream().mapToInt(ProjectDraft::size).sum()
				- size(files.getOrDefault(DeployOptions.FILE, ""));
	}

	private static int size(String text) {
		return text.getBytes(StandardCharsets.UTF_8).length;
	}

	public static EngineException tooLarge() {
		return new EngineException(ErrorCode.TOO_LARGE, null, "A project can have " + MOST_FILES + " files with "
				+ MOST_BYTES + " bytes together: put larger files into a volume or an image");
	}

	public static boolean isName(String name) {
		return name.length() <= LONGEST_NAME && Stream.of(name.split("/", -1)).allMatch(PART.asMatchPredicate());
	}

	static void checkName(String name) {
		if (!isName(name)) {
			throw BadRequests.badRequest("The name of a file is \"" + BadRequests.shown(name)
					+ "\": use a path inside the folder of the project, with A to Z, digits, '.', '_' and '-'");
		}
	}

	public static Map<String, String> versionsOf(Map<String, String> files) {
		Map<String, String> versions = new LinkedHashMap<>(files);
		versions.replaceAll((name, text) -> Sha256.hex(text));
		return versions;
	}

	/** Refuses to replace or to drop a file whose content the client has not seen. */
	void checkAgainst(Map<String, String> current) {
		current.forEach((name, text) -> {
			if (!text.equals(this.files.get(name)) && !Sha256.hex(text).equals(this.versions.get(name))) {
				throw new EngineException(ErrorCode.CONFLICT, null,
						this.versions.containsKey(name)
								? "Somebody has changed " + name
										+ " since you opened it: copy your changes, and open the project again"
								: "This project already has a file " + name
										+ ": open the project to change it, or choose another name");
			}
		});
	}

}
