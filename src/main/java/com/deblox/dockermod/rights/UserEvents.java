package com.deblox.dockermod.rights;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.engine.Caller;
import com.deblox.dockermod.engine.DockerPath;
import com.deblox.dockermod.engine.EngineRequest;
import com.deblox.dockermod.engine.EngineResponse;
import com.deblox.dockermod.engine.Labels;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The events of this host's daemon that a caller may see.
 */
final class UserEvents {

	private static final int MOST = 10_000;

	private final UserObjects objects;

	/**
	 * The owners of volumes and networks by type and id. The event of a removal comes too
	 * late to ask the daemon.
	 */
	private final Map<String, String> owners;

	/**
	 * Creates the events.
	 * @param owners remembers the owners for all requests, from {@link #memory}
	 */
	UserEvents(UserObjects objects, Map<String, String> owners) {
		this.objects = objects;
		this.owners = owners;
	}

	static Map<String, String> memory() {
		return VerifiedOwners.memory(MOST);
	}

	/** Leaves the events of others out of an answer. */
	EngineResponse select(EngineResponse response, EngineRequest request) {
		if (response.isError()) {
			return response;
		}
		byte[] inMemory = response.bodyInMemory();
		if (inMemory == null) {
			return new EngineResponse(response.node(), response.status(), response.headers(),
					new SelectedLines(response.body(), (line) -> isVisible(line, request) ? line : null),
					response::close);
		}
		try (SelectedLines lines = new SelectedLines(new ByteArrayInputStream(inMemory),
				(line) -> isVisible(line, request) ? line : null)) {
			return response.withBody(lines.readAllBytes());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private boolean isVisible(byte @Nullable [] line, EngineRequest request) {
		try {
			return line != null && isVisible(JsonMapper.shared().readTree(line), request);
		}
		catch (JacksonException ex) {
			return false;
		}
	}

	private boolean isVisible(JsonNode event, EngineRequest request) {
		JsonNode actor = event.path("Actor");
		String id = actor.path("ID").asString("");
		Caller caller = request.caller();
		if (id.isEmpty()) {
			// such as the sum of a prune
			return false;
		}
		return switch (event.path("Type").asString("")) {
			// the action of an exec has its command
			case "container" -> caller.sees(this.objects.owners().ownerOf(id),
					actor.path("Attributes").path(Labels.PROJECT).asString(null))
					&& (caller.owns(this.objects.owners().ownerOf(id))
							|| !event.path("Action").asString("").startsWith("exec_"));
			case "volume", "network" -> caller.sees(ownerOf(event, id, request)) && seesContainer(actor, caller);
			case "image" -> caller.role() != Caller.Role.READER;
			default -> false;
		};
	}

	/** Volumes and networks have events about the containers that use them. */
	private boolean seesContainer(JsonNode actor, Caller caller) {
		String container = actor.path("Attributes").path("container").asString("");
		return container.isEmpty() || caller.sees(this.objects.owners().ownerOf(container));
	}

	/**
	 * Another volume can get the name, so only the event of a removal uses the memory.
	 */
	private @Nullable String ownerOf(JsonNode event, String id, EngineRequest request) {
		String type = event.path("Type").asString("");
		String key = type + "/" + id;
		String owner;
		if (List.of("destroy", "remove").contains(event.path("Action").asString(""))) {
			owner = this.owners.getOrDefault(key, "");
		}
		else {
			JsonNode found = this.objects.get(DockerPath.of(type + "s", id), request);
			owner = (found != null) ? found.path("Labels").path(Caller.OWNER).asString("") : "";
			this.owners.put(key, owner);
		}
		return owner.isEmpty() ? null : owner;
	}

}
