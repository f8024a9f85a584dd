package com.deblox.dockermod.features.deploys;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.replication.MemoryMap;
import com.deblox.dockermod.core.recreation.RecreationDaemon;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.FakeCluster;
import com.deblox.dockermod.features.backups.ShopData;
import com.deblox.dockermod.features.compose.ComposeCalls;
import com.deblox.dockermod.features.compose.ComposeFailure;
import com.deblox.dockermod.features.compose.ComposeProgram;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.files.HostFolders;
import com.deblox.dockermod.features.helpers.OrphanProcesses;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import org.jspecify.annotations.Nullable;
import org.mockito.Mockito;
import org.mockito.stubbing.Answer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.mockito.Mockito.mock;

/**
 * A host for deploys, with a daemon, a folder, a disk and a compose that only pretend. It
 * counts each call to them, and can crash at one, or refuse it.
 */
final class DeployHost implements Engine {

	static final NodeName NAME = new NodeName("a");

	static final String FOLDER = "/srv/shop";

	final RecreationDaemon daemon = new RecreationDaemon();

	final Map<String, String> folder = new ConcurrentHashMap<>();

	final MemoryTree tree = new MemoryTree(this.folder, this::change);

	final MemoryMap<Deploy> deploys = new MemoryMap<>();

	final MemoryMap<StoredProject> projects = new MemoryMap<>();

	/** The text of the mounted file when each container last started, by its id. */
	final Map<String, String> filesAtStart = new ConcurrentHashMap<>();

	/** The mounted file that tells the version. */
	volatile String mounted = "site.conf";

	volatile boolean hadTwoDatabases;

	/** The daemon refuses these requests each time. */
	volatile Predicate<EngineRequest> refuses = (request) -> false;

	/** The host whose volumes and helpers are out of reach, or an empty string. */
	volatile String unreachable = "";

	final ShopData data = new ShopData(this.folder, this::containers,
			(host, request) -> passes(!request.isRead()) && !host.value().equals(this.unreachable), this::change);

	/** Runs before each call, and after a reboot. */
	volatile Runnable observer = () -> {
	};

	private int calls;

	private int faultAt = Integer.MAX_VALUE;

	private boolean crashes;

	DeployHost() {
		this.deploys.disk = () -> passes(true);
		this.projects.disk = () -> passes(true);
	}

	/** Crashes before a later change, or refuses a later call of any kind. */
	synchronized void failAt(int call, boolean crashes) {
		this.calls = 0;
		this.faultAt = call;
		this.crashes = crashes;
	}

	/** Ends the fault, and returns whether it has happened. */
	synchronized boolean heal() {
		boolean hasFailed = this.calls >= this.faultAt;
		this.faultAt = Integer.MAX_VALUE;
		return hasFailed;
	}

	private synchronized boolean passes(boolean isChange) {
		this.observer.run();
		this.calls += (isChange || !this.crashes) ? 1 : 0;
		if (this.crashes && this.calls >= this.faultAt) {
			throw new EngineException(ErrorCode.ENGINE_DOWN, NAME, "The host has crashed");
		}
		return this.calls != this.faultAt;
	}

	synchronized List<ContainerDetails> containers() {
		return this.daemon.containers().stream().map((one) -> new ContainerDetails(one.deepCopy())).toList();
	}

	/** As in Docker, a restart policy starts only a container that has run before. */
	synchronized void reboot() {
		this.daemon.restart();
		for (ObjectNode container : this.daemon.containers()) {
			ContainerDetails view = new ContainerDetails(container);
			boolean runs = view.isRunning()
					&& this.filesAtStart.replace(view.id(), this.folder.getOrDefault(this.mounted, "")) != null;
			container.withObjectProperty("State").put("Running", runs).put("StartedAt", Instant.now().toString());
		}
		checkDatabases();
		this.observer.run();
	}

	@Override
	public synchronized EngineResponse execute(EngineRequest request) {
		if (!passes(!request.method().equals("GET")) || this.refuses.test(request)) {
			return EngineResponse.error(NAME, 500, "not now");
		}
		if (request.path().segments().getLast().equals(OrphanProcesses.VERB)) {
			return EngineResponse.json(NAME, Map.of("found", false));
		}
		if (request.operation().name().equals("GET /containers/json")) {
			return EngineResponse.json(NAME,
					containers().stream()
						.map((one) -> Map.of("Id", one.id(), "Names", List.of("/" + one.name()), "Labels", one.labels(),
								"ImageID", one.imageId(), "State", one.isRunning() ? "running" : "exited"))
						.toList());
		}
		if (request.operation().name().equals("POST /containers/create")) {
			ObjectNode spec = JsonMapper.shared().readValue(request.body(), ObjectNode.class);
			spec.withObjectProperty("Labels").put(RequestId.LABEL, request.id().value());
			EngineResponse created = this.daemon.execute(request.withBody(JsonMapper.shared().writeValueAsBytes(spec)));
			this.daemon.containers().forEach((one) -> one.putIfAbsent("Mounts", spec.path("Mounts")));
			return created;
		}
		if (request.operation().name().equals("POST /containers/{id}/restart")) {
			return execute(request.withPath(DockerPath.of("containers", request.path().containerReference(), "start")));
		}
		if (request.operation().name().equals("POST /containers/{id}/start")) {
			this.filesAtStart.put(request.path().containerReference(), this.folder.getOrDefault(this.mounted, ""));
		}
		EngineResponse response = this.daemon.execute(request);
		checkDatabases();
		return response;
	}

	private void checkDatabases() {
		if (containers().stream()
			.filter((one) -> one.isRunning() && one.label(Labels.SERVICE).equals("db"))
			.count() > 1) {
			this.hadTwoDatabases = true;
		}
	}

	Cluster cluster() {
		Node node = FakeCluster.node(NAME.value(), NodeState.UP);
		return fake(Cluster.class, (call) -> switch (call.getMethod().getName()) {
			case "self" -> NAME;
			case "node" -> node;
			case "nodes" -> List.of(node);
			case "execute" -> execute(call.getArgument(0));
			default -> List.of(NodeResponse.Answered.of(execute(call.getArgument(call.getArguments().length - 1))));
		});
	}

	HostFolders folders() {
		HostFolders.Folder open = fake(HostFolders.Folder.class, (call) -> switch (call.getMethod().getName()) {
			case "read" -> this.folder.get(call.<String>getArgument(0));
			case "has" -> !MemoryTree.below(this.folder, call.<String>getArgument(0).replaceFirst("^/", "")).isEmpty();
			case "remove" -> {
				change();
				this.folder.remove(call.<String>getArgument(0));
				yield null;
			}
			case "write" -> {
				call.<Map<String, String>>getArgument(0).forEach(this::write);
				yield null;
			}
			default -> null;
		});
		return fake(HostFolders.class, (call) -> open);
	}

	private void write(String name, String text) {
		change();
		this.folder.put(name, text);
	}

	private void change() {
		if (!passes(true)) {
			throw new EngineException(ErrorCode.CONFLICT, NAME, "not now");
		}
	}

	/**
	 * Takes the compose file for the model, and the variable V of a service for its hash.
	 */
	static ComposeProgram program() {
		return fake(ComposeProgram.class, (call) -> {
			ComposeProgram.Command command = call.getArgument(1);
			if (command.arguments().contains("--services")) {
				return new ComposeProgram.Output(true, "", "");
			}
			return new ComposeProgram.Output(true,
					command.input().isEmpty()
							? Files.readString(Path.of(command.variables().getOrDefault("PWD", ""), "compose.yaml"))
							: services(command).map((one) -> one.getKey() + " " + version(one.getValue()))
								.collect(Collectors.joining("\n")),
					"");
		});
	}

	private static Stream<Map.Entry<String, JsonNode>> services(ComposeProgram.Command command) {
		return JsonMapper.shared().readTree(command.input()).path("services").propertyStream();
	}

	private static String version(JsonNode service) {
		return service.path("environment").path("V").asString();
	}

	ComposeCalls compose() {
		return fake(ComposeCalls.class, (call) -> {
			ComposeProgram.Command command = call.getArgument(0);
			EngineClient client = new EngineClient(call.<UnaryOperator<Engine>>getArgument(2).apply(this),
					Requests.ORIGIN);
			Optional<String[]> scale = command.arguments()
				.stream()
				.filter((word) -> word.startsWith("--scale="))
				.map((word) -> word.split("=", -1))
				.findAny();
			try {
				if (!passes(true)) {
					throw new ComposeFailure("not now");
				}
				services(command)
					.filter((one) -> command.arguments().contains("up")
							&& scale.map((words) -> words[1].equals(one.getKey())).orElse(true))
					.forEach((one) -> up(one.getKey(), one.getValue(), scale.map((words) -> Long.parseLong(words[2]))
						.orElse(new ComposeService(one.getKey(), one.getValue()).replicas()), client));
				return null;
			}
			catch (DaemonError | EngineException ex) {
				throw new ComposeFailure(String.valueOf(ex.getMessage()));
			}
		});
	}

	private static void up(String name, JsonNode service, long replicas, EngineClient client) {
		List<String> ids = new ArrayList<>(client.list()
			.stream()
			.filter((row) -> row.label(Labels.SERVICE).equals(name))
			.map(DockerObject::id)
			.toList());
		List<?> mounts = service.path("volumes")
			.valueStream()
			.map((mount) -> Map.of("Type", "bind", "Source", mount.path("source"), "RW", !mount.has("read_only")))
			.toList();
		for (int number = ids.size() + 1; number <= replicas; number++) {
			ids.add(client.create("shop-" + name + "-" + number,
					JsonMapper.shared()
						.valueToTree(Map.of("Mounts", mounts, "Env", List.of("V=" + version(service)), "Healthcheck",
								Map.of("StartPeriod", 1), "HostConfig",
								Map.of("RestartPolicy", Map.of("Name", "always")), "Labels",
								Map.of(Labels.PROJECT, "shop", Labels.SERVICE, name, Labels.NUMBER,
										String.valueOf(number), Labels.ONE_OFF, "False", Labels.CONFIG_HASH,
										version(service))))));
		}
		ids.forEach(client::start);
	}

	static <T> T fake(Class<T> type, Answer<@Nullable Object> answer) {
		return mock(type, Mockito.withSettings().stubOnly().defaultAnswer(answer));
	}

}
