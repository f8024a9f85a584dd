package com.deblox.dockermod.core.rights;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

import com.deblox.dockermod.base.client.EventDetails;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The events of this host's daemon that a caller may see.
 */
final class UserEvents {

	private static final int MOST = 10_000;

	private final UserObjects objects;

	private final VisibleImages images;

	/**
	 * The owners of volumes and networks by type and id. The event of a removal comes too
	 * late to ask the daemon.
	 */
	private final Map<String, String> owners;

	/**
	 * Creates the filter for one request.
	 * @param owners remembers the owners for all requests, from {@link #memory}
	 */
	UserEvents(UserObjects objects, VisibleImages images, Map<String, String> owners) {
		this.images = images;
		this.objects = objects;
		this.owners = owners;
	}

	static Map<String, String> memory() {
		return VerifiedOwners.memory(MOST);
	}

	/** Leaves the events of others out of a response. */
	EngineResponse select(EngineResponse response, EngineRequest request) {
		if (response.isError()) {
			return response;
		}
		byte[] inMemory = response.bodyInMemory();
		if (inMemory == null) {
			return new EngineResponse(response.node(), response.status(), response.headers(),
					new FilteredEventStream(response.body(), (line) -> select(line, request)), response::close);
		}
		try (FilteredEventStream lines = new FilteredEventStream(new ByteArrayInputStream(inMemory),
				(line) -> select(line, request))) {
			return response.withBody(lines.readAllBytes());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private byte @Nullable [] select(byte @Nullable [] line, EngineRequest request) {
		try {
			EventDetails event = (line != null) ? new EventDetails(JsonMapper.shared().readTree(line)) : null;
			if (event != null && event.attributes() instanceof ObjectNode all) {
				// the labels must not stay in memory while the daemon is asked
				all.retain("name", "container", Labels.PROJECT);
			}
			if (event == null || !isVisible(event, request)) {
				return null;
			}
			if (request.caller().role() == Caller.Role.VIEWER && event.type().equals("image")
					&& event.attributes() instanceof ObjectNode attributes
					&& !isAbout(event, this.images.owners()::isCommon, request)) {
				// the others are the labels of the image
				attributes.retain("name");
				return (event.json() + "\n").getBytes(StandardCharsets.UTF_8);
			}
			return line;
		}
		catch (JacksonException ex) {
			return null;
		}
	}

	/** Whether an event is about an image with one of some names. */
	private boolean isAbout(EventDetails event, Predicate<String> isWanted, EngineRequest request) {
		String id = event.actorId();
		// a pull and a push have the name as the id; in other events, "name" can be a
		// label
		String name = List.of("tag", "untag").contains(event.action()) ? event.attributes().path("name").asString(id)
				: id;
		if (!name.startsWith("sha256:")) {
			return isWanted.test(name) && !name.startsWith("moby-dangling@");
		}
		// a removed image has no names
		return this.images.has(Objects.requireNonNullElse(this.images.inspect(id, request), MissingNode.getInstance()),
				isWanted);
	}

	private boolean isVisible(EventDetails event, EngineRequest request) {
		String id = event.actorId();
		Caller caller = request.caller();
		if (id.isEmpty()) {
			// such as the summary of a prune
			return false;
		}
		return switch (event.type()) {
			// the action of an exec has its command
			case "container" ->
				caller.sees(this.objects.owners().ownerOf(id), event.attributes().path(Labels.PROJECT).asString(null))
						&& (caller.owns(this.objects.owners().ownerOf(id)) || !event.action().startsWith("exec_"));
			case "volume", "network" -> caller.sees(ownerOf(event, id, request)) && seesContainer(event, caller);
			case "image" -> seesImage(event, request);
			default -> false;
		};
	}

	private boolean seesImage(EventDetails event, EngineRequest request) {
		Caller caller = request.caller();
		return caller.role() == Caller.Role.VIEWER || (caller.role() == Caller.Role.USER
				&& isAbout(event, (name) -> this.images.owners().mayRead(name, caller), request));
	}

	/** Volumes and networks have events about the containers that use them. */
	private boolean seesContainer(EventDetails event, Caller caller) {
		String container = event.attribute("container");
		return container.isEmpty() || caller.sees(this.objects.owners().ownerOf(container));
	}

	/**
	 * Another volume can get the name, so only the event of a removal uses the remembered
	 * owner.
	 */
	private @Nullable String ownerOf(EventDetails event, String id, EngineRequest request) {
		String type = event.type();
		String key = type + "/" + id;
		String owner;
		if (List.of("destroy", "remove").contains(event.action())) {
			owner = this.owners.getOrDefault(key, "");
		}
		else {
			JsonNode found = this.objects.get(DockerPath.of(type + "s", id), request);
			owner = (found != null) ? Provenance.ownerOfResource(found) : "";
			this.owners.put(key, owner);
		}
		return ProjectName.labelOf(owner);
	}

}
