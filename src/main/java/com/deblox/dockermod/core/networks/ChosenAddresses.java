package com.deblox.dockermod.core.networks;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.BytePattern;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EndpointSettings;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.Refusal;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.IdField;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells the addresses that a node has chosen for containers from those that users have
 * fixed, and hides them. The daemon stores both alike, so a chosen one has a driver
 * option as its mark. The daemon's list leaves out driver options, so this class inspects
 * a listed container once. Thread-safe.
 */
public final class ChosenAddresses {

	/** The name of the mark. Existing containers store it, so it must never change. */
	private static final String MARK = "dockermod.address";

	private static final String OPTIONS = "DriverOpts";

	private static final String CONFIG = "IPAMConfig";

	private static final String ADDRESS = "IPv4Address";

	private static final BytePattern MARK_IN_JSON = new BytePattern('"' + MARK);

	private static final BytePattern ADDRESS_IN_JSON = new BytePattern("\"" + CONFIG + "\":{\"" + ADDRESS);

	private static final IdField ID = new IdField("Id");

	/** Short, because a list must not wait for a container on which the daemon hangs. */
	private static final Duration INSPECT_TIME = Duration.ofSeconds(2);

	private final EngineClient daemon;

	private final Map<Listed, Boolean> known = new ConcurrentHashMap<>();

	public ChosenAddresses(Engine daemon) {
		this.daemon = EngineClient.ofNode(daemon, INSPECT_TIME).onRefusal(Refusal.BROKE_OFF);
	}

	/** Writes a chosen address into the spec of an endpoint. */
	public static void write(ObjectNode endpoint, String address) {
		// the daemon refuses a field of another type
		if (Stream.of(CONFIG, OPTIONS)
			.allMatch((field) -> !endpoint.hasNonNull(field) || endpoint.path(field).isObject())) {
			endpoint.withObjectProperty(CONFIG).put(ADDRESS, address);
			endpoint.withObjectProperty(OPTIONS).put(MARK, "chosen");
		}
	}

	/** Whether an endpoint, as the daemon itself inspects it, has a chosen address. */
	public static boolean isMarked(JsonNode endpoint) {
		return endpoint.path(OPTIONS).has(MARK);
	}

	/** Removes the marks that a client has written, whose addresses are fixed ones. */
	public static EngineRequest withoutMarks(EngineRequest request) {
		byte[] body = request.body();
		if (body == null || !hasMark(body) || !(DockerFormat.readLeniently(body) instanceof ObjectNode spec)) {
			return request;
		}
		spec.findParents(OPTIONS).forEach((endpoint) -> remove(endpoint, OPTIONS, MARK));
		return request.withBody(JsonMapper.shared().writeValueAsBytes(spec));
	}

	/** Removes the chosen addresses from an inspected container. */
	public static EngineResponse hide(EngineResponse inspected) {
		byte[] body = inspected.bodyInMemory();
		if (body == null || !hasMark(body) || !(DockerFormat.readLeniently(body) instanceof ObjectNode container)) {
			return inspected;
		}
		for (JsonNode endpoint : new ContainerDetails(container).endpoints()) {
			if (isMarked(endpoint)) {
				remove(endpoint, CONFIG, ADDRESS);
				remove(endpoint, OPTIONS, MARK);
			}
		}
		return inspected.withBody(JsonMapper.shared().writeValueAsBytes(container));
	}

	private static boolean hasMark(byte[] json) {
		return MARK_IN_JSON.find(json, 0, json.length) >= 0;
	}

	private static void remove(JsonNode endpoint, String field, String key) {
		if (endpoint.path(field) instanceof ObjectNode object && object.remove(key) != null && object.isEmpty()) {
			endpoint.asObject().putNull(field);
		}
	}

	/** Removes the chosen addresses from a list of containers. */
	public EngineResponse hideInList(EngineResponse list, EngineRequest request) {
		return list.isError() ? list : IdField.replaceIn(list, request, new Rows());
	}

	/**
	 * Whether the address that a list shows as a container's fixed one is a chosen one.
	 * It counts as chosen while the daemon does not tell.
	 */
	public boolean isChosen(String container, String address) {
		Listed listed = new Listed(container, address);
		if (!this.known.containsKey(listed)) {
			try {
				ContainerDetails details = this.daemon.find(container);
				for (EndpointSettings endpoint : (details != null) ? details.allEndpoints().toList()
						: List.<EndpointSettings>of()) {
					this.known.put(new Listed(container, endpoint.fixedAddress()), isMarked(endpoint.json()));
				}
			}
			catch (EngineException ex) {
				return true;
			}
		}
		return this.known.getOrDefault(listed, true);
	}

	/** Whether a container that was listed has a chosen address. */
	public boolean hasAny() {
		return this.known.containsValue(true);
	}

	/** Forgets what it knows, except about the containers that pass a test. */
	public void retain(Predicate<String> containers) {
		this.known.keySet().removeIf((listed) -> !containers.test(listed.container()));
	}

	private record Listed(String container, String address) {
	}

	/**
	 * Overwrites the chosen addresses in the pieces of one list with blanks. A list can
	 * be long, so nothing is parsed: each row starts with its id.
	 */
	private final class Rows implements Consumer<byte[]> {

		private String container = "";

		@Override
		public void accept(byte[] json) {
			int from = 0;
			for (int at = ADDRESS_IN_JSON.find(json, 0, json.length); at >= 0; at = ADDRESS_IN_JSON.find(json, from,
					json.length)) {
				readIds(json, from, at);
				int start = at + ADDRESS_IN_JSON.length() + "\":\"".length();
				from = start;
				while (from < json.length && json[from] != '"') {
					from++;
				}
				if (from > start && from + 1 < json.length && isChosen(this.container, text(json, start, from))) {
					erase(json, at + CONFIG.length() + "\"\":".length(), from + 1);
				}
			}
			readIds(json, from, json.length);
		}

		/** Erases the first field of an object, or the object if it has no other. */
		private static void erase(byte[] json, int brace, int afterField) {
			boolean isOnly = json[afterField] == '}';
			Arrays.fill(json, brace + 1, afterField + 1, (byte) ' ');
			if (isOnly) {
				System.arraycopy("null".getBytes(StandardCharsets.US_ASCII), 0, json, brace, "null".length());
			}
		}

		private void readIds(byte[] json, int from, int to) {
			for (int id = ID.next(json, from, to); id >= 0; id = ID.next(json, id, to)) {
				int brace = id - "{\"Id\":\"".length();
				// a label can be named Id, too, but its object follows a colon
				if (brace >= 0 && json[brace] == '{' && (brace == 0 || json[brace - 1] != ':')) {
					this.container = text(json, id, id + IdField.LENGTH);
				}
			}
		}

		private static String text(byte[] json, int from, int to) {
			return new String(json, from, to - from, StandardCharsets.US_ASCII);
		}

	}

}
