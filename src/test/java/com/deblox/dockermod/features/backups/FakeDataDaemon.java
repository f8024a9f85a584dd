package com.deblox.dockermod.features.backups;

import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.HijackedConnection;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.formats.DockerFilters;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.PruneFilter;
import com.deblox.dockermod.features.helpers.HostVolumes;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A daemon with containers, volumes and one folder, in memory. Its helpers imitate the
 * commands of {@code copy.sh}.
 */
final class FakeDataDaemon implements Engine {

	static final NodeName NODE = new NodeName("a");

	static final String WHOLE = "rows";

	final Map<String, ObjectNode> containers = new ConcurrentHashMap<>();

	final Map<String, ObjectNode> volumes = new ConcurrentHashMap<>();

	/** The content of each volume that has some. */
	final Map<String, String> data = new ConcurrentHashMap<>();

	volatile String folder = "";

	volatile String manifest = "";

	/** The container of each exec, and then its arguments. */
	private final List<List<String>> execs = new ArrayList<>();

	@Override
	public synchronized EngineResponse execute(EngineRequest request) {
		List<String> path = request.path().segments();
		JsonNode body = JsonMapper.shared().readTree(Objects.requireNonNullElse(request.body(), new byte[0]));
		Object answer = switch (request.operation().name()) {
			case "GET /containers/json" -> list(DockerFilters.of(request).remove("label"));
			case "POST /containers/create" -> create(String.valueOf(request.path().parameter("name")), body);
			case "GET /volumes" -> Map.of("Volumes", this.volumes.values());
			case "POST /volumes/create" -> addVolume(body.path("Name").asString(), body.path("Labels"));
			case "GET /images/json" -> List.of(Map.of("Id", "tools"));
			default -> switch (path.getFirst()) {
				case "containers" -> onContainer(path.get(1), (path.size() > 2) ? path.get(2) : "remove", body);
				case "volumes" -> request.isRead() ? this.volumes.get(path.get(1)) : removeVolume(path.get(1));
				case "exec" -> onExec(this.execs.get(Integer.parseInt(path.get(1))), request.isRead());
				default -> Map.of("Id", "tools");
			};
		};
		return switch (answer) {
			case null -> EngineResponse.error(NODE, 404, "No such object");
			case EngineResponse response -> response;
			default -> EngineResponse.json(NODE, answer);
		};
	}

	private List<ObjectNode> list(List<String> labels) {
		return this.containers.values()
			.stream()
			.filter((one) -> new PruneFilter(labels, List.of(), null).accepts(one.at("/Config/Labels"), Instant.EPOCH))
			.map((one) -> {
				ObjectNode row = one.deepCopy()
					.retain("Id", "Mounts")
					.put("Created", 1000)
					.put("ImageID", one.path("Image").asString());
				row.putArray("Names").add(one.path("Name"));
				return row.set("State", one.at("/State/Status")).set("Labels", one.at("/Config/Labels"));
			})
			.toList();
	}

	/** Runs a container as plain docker does. Its id is its name. */
	ObjectNode run(String name, String source, Map<String, String> labels) {
		return setRunning(
				create(name, JsonMapper.shared()
					.valueToTree(Map.of("Image", "busybox", "Labels", labels, "HostConfig",
							Map.of("Mounts", List
								.of(Map.of("Type", source.startsWith("/") ? "bind" : "volume", "Source", source)))))),
				true);
	}

	private ObjectNode create(String name, JsonNode spec) {
		ObjectNode container = JsonNodeFactory.instance.objectNode()
			.put("Id", name)
			.put("Name", "/" + name)
			.put("Created", Instant.now().toString())
			.put("Image", spec.path("Image").asString(""))
			.set("Config", spec);
		container.putObject("State").put("Status", "created").put("FinishedAt", "0001-01-01T00:00:00Z");
		for (JsonNode mount : spec.at("/HostConfig/Mounts")) {
			String source = mount.path("Source").asString();
			String volume = source.isEmpty() ? name : source;
			container.withArrayProperty("Mounts").add(((ObjectNode) mount).put("Name", volume).put("RW", true));
			if (!source.startsWith("/")) {
				addVolume(volume, container.objectNode());
			}
		}
		assertThat(this.containers.put(name, container)).as("an earlier " + name).isNull();
		return container;
	}

	static ObjectNode setRunning(ObjectNode container, boolean runs) {
		if (runs) {
			container.withObjectProperty("State").put("StartedAt", Instant.now().toString());
		}
		container.withObjectProperty("State").put("Running", runs).put("Status", runs ? "running" : "exited");
		return container.without("ExecIDs");
	}

	private @Nullable Object onContainer(String name, String verb, JsonNode body) {
		ObjectNode container = this.containers.get(name);
		return (container == null) ? null : switch (verb) {
			case "start", "restart", "stop" -> setRunning(container, !verb.equals("stop"));
			case "remove" -> {
				this.volumes.remove(name);
				yield this.containers.remove(name);
			}
			case "exec" -> {
				assertThat(new ContainerDetails(container).isRunning()).isTrue();
				this.execs.add(
						Stream.concat(Stream.of(name), DockerFormat.texts(body.path("Cmd")).stream().skip(4)).toList());
				yield Map.of("Id", String.valueOf(this.execs.size() - 1));
			}
			default -> container;
		};
	}

	ObjectNode addVolume(String name, JsonNode labels) {
		return this.volumes.computeIfAbsent(name,
				(same) -> JsonMapper.shared()
					.valueToTree(Map.of("Name", name, "Driver", "local", "Mountpoint", "/volumes/" + name + "/_data",
							"Labels", labels)));
	}

	private @Nullable Object removeVolume(String name) {
		if (this.containers.values()
			.stream()
			.anyMatch((one) -> new ContainerDetails(one).volumes().anyMatch(name::equals))) {
			return EngineResponse.error(NODE, 409, "volume is in use");
		}
		this.data.remove(name);
		return this.volumes.remove(name);
	}

	/** A command is only half done until the node asks for its exit code. */
	private Object onExec(List<String> exec, boolean ends) {
		ObjectNode helper = Objects.requireNonNull(this.containers.get(exec.getFirst()));
		assertThat(ends || helper.path("ExecIDs").isEmpty()).as("no other command runs").isTrue();
		helper.putArray("ExecIDs").add("running");
		String output = command(exec.get(1), exec.stream().skip(2).map((word) -> word.replace("/_data", "")).toList(),
				ends);
		return ends ? helper.without("ExecIDs")
				: new EngineResponse(NODE, 200, Map.of(), new ByteArrayInputStream(Requests.bytes(output)), () -> {
				}, new Discarding(OutputStream.nullOutputStream()));
	}

	private String command(String name, List<String> words, boolean ends) {
		for (int i = 0; i < words.size() && (ends || i == 0); i += 2) {
			if (name.equals("adopt")) {
				this.data.put(words.get(i + 1), WHOLE);
			}
			else if (name.equals("retire") && this.data.containsKey(words.get(i))) {
				this.data.put(words.get(i + 1), this.data.remove(words.get(i)));
			}
		}
		return switch (name) {
			case "restore" -> this.manifest;
			case "probe" -> "9\nd 1 - 0 0";
			case "types" -> "d";
			case "empty" -> words.stream()
				.filter((one) -> !this.data.containsKey(one))
				.map(HostVolumes::folder)
				.collect(Collectors.joining("\n"));
			case "fill" -> {
				this.folder = ends ? WHOLE : WHOLE.substring(0, 2);
				yield "";
			}
			case "unfill" -> {
				this.folder = "";
				yield "";
			}
			default -> "";
		};
	}

	private record Discarding(OutputStream output) implements HijackedConnection {

		@Override
		public void shutdownOutput() {
		}

	}

}
