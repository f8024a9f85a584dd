package com.deblox.dockermod.core.rights;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.ContainerOwners;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Caches the {@linkplain Provenance#ownerOf verified owners} of this host's containers.
 * An owner never changes, so it is read once.
 */
final class VerifiedOwners implements ContainerOwners {

	private static final int MOST = 50_000;

	private static final Duration TIME = Duration.ofSeconds(10);

	private final EngineClient daemon;

	/** The owner by container id; an empty text stands for the administrators. */
	private final Map<String, String> known = memory(MOST);

	VerifiedOwners(Engine daemon) {
		this.daemon = EngineClient.ofNode(daemon, TIME);
	}

	/** Creates a thread-safe LRU cache. */
	static Map<String, String> memory(int most) {
		return Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true) {

			@Override
			protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
				return size() > most;
			}

		});
	}

	@Override
	public @Nullable String ownerOf(String id) {
		String owner = this.known.get(id);
		if (owner == null) {
			owner = read(id);
		}
		return (owner == null || owner.isEmpty()) ? null : owner;
	}

	private @Nullable String read(String id) {
		try {
			JsonNode inspected = this.daemon.tryGet(DockerPath.of("containers", id, "json"));
			return (inspected != null) ? remember(inspected) : null;
		}
		catch (EngineException ex) {
			// unknown is never "allowed"; the next lookup reads again
			return null;
		}
	}

	/**
	 * Returns the owner of an inspected container. If the owner is known, only the id is
	 * read.
	 * @param inspected the response of the daemon
	 * @return the owner, or an empty text for the administrators
	 */
	String ownerOf(byte[] inspected) {
		String id = DockerFormat.readId(inspected);
		String owner = (id != null) ? this.known.get(id) : null;
		return (owner != null) ? owner : remember(JsonMapper.shared().readTree(inspected));
	}

	/**
	 * Remembers the owner of an inspected container.
	 * @param inspected the response of the daemon
	 * @return the owner, or an empty text for the administrators
	 */
	String remember(JsonNode inspected) {
		String owner = Provenance.ownerOf(inspected).intern();
		this.known.put(new ContainerDetails(inspected).id(), owner);
		return owner;
	}

}
