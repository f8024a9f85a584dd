package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.io.InputStream;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.Capability;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.membership.TrackingStatus;
import com.deblox.dockermod.cluster.replication.MemoryMap;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.index.ProjectHomes;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.ProjectScene;
import com.deblox.dockermod.core.projects.RecordsHome;
import com.deblox.dockermod.core.projects.StoredProjects;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.FakeCluster;
import com.deblox.dockermod.features.deploys.containers.ProjectPlaces;
import com.deblox.dockermod.features.deploys.extensions.Schedule;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.deploys.runs.ComposeVerb;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.projectfiles.ProjectStore;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import com.deblox.dockermod.server.security.RoleRights;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/**
 * The hosts a, b and c, with real records of the project shop. Clients are connected to
 * c.
 */
public final class RecordsScene {

	public static final ProjectName SHOP = ProjectName.of(null, "shop");

	private static final ProjectLayout LAYOUT = new ProjectLayout("/srv/shop", List.of("compose.yaml"), List.of());

	public final ProjectScene objects = new ProjectScene();

	public final Nodes nodes = this.objects.nodes;

	final MemoryMap<StoredProject> files = new MemoryMap<>();

	final MemoryMap<Deploy> deploys = new MemoryMap<>();

	final ProjectStore store = new ProjectStore(this.files.map, Clock.systemUTC());

	final DeployHistory history = new DeployHistory(this.deploys.map, Clock.systemUTC());

	private final StoredProjects stored = new DeployedProjects(this.store, this.history, mock(), () -> mock());

	public final ProjectDirectory directory = new ProjectDirectory(
			new ProjectHomes(this.nodes, this.objects.index, this.objects.resourceIndex), this.stored);

	public final LostParts parts = new LostParts(new MemoryMap<LostPart>().map, this.nodes, this.objects.index,
			this.objects.resourceIndex, Clock.systemUTC());

	private final Map<NodeName, Node> known = new TreeMap<>();

	private final Cluster cluster = mock();

	private final ProjectPlaces places = new ProjectPlaces(this.cluster, this.directory, mock());

	public final RecordsHome recordsHome = new RecordsHome(this.directory, this.stored, this.objects.index, this.parts,
			this.nodes);

	final RecordsTransfer transfer = new RecordsTransfer(this.store, this.history);

	final Holds holds = mock();

	private final Projects projects = new Projects(this.cluster,
			new ProjectTargets(new RoleRights(), this.directory, this.places), mock(), this.places, this.directory,
			this.store, this.history, mock(), mock(), mock(), this.parts, this.recordsHome, this.transfer);

	private long seconds;

	public RecordsScene() {
		willAnswer((call) -> this.known.get(call.<NodeName>getArgument(0))).given(this.nodes).find(any());
		willAnswer((call) -> this.known.values().stream().filter((one) -> !one.isLost()).map(Node::name).toList())
			.given(this.nodes)
			.up();
		given(this.nodes.allKnown()).will((call) -> List.copyOf(this.known.values()));
		given(this.cluster.self()).willReturn(new NodeName("c"));
		given(this.cluster.nodes()).will((call) -> List.copyOf(this.known.values()));
		given(this.cluster.node(anyString()))
			.will((call) -> Optional.ofNullable(this.known.get(new NodeName(call.getArgument(0))))
				.orElseThrow(() -> new EngineException(ErrorCode.NOT_FOUND, null, "No such node")));
		List.of("a", "b", "c").forEach((name) -> see(name, name, NodeState.UP));
	}

	public static ProjectId at(String home) {
		return ProjectId.at(SHOP, new NodeName(home));
	}

	public void see(String name, String daemon, NodeState state) {
		this.known.put(new NodeName(name),
				new Node(new NodeName(name), state, Instant.EPOCH, true, false, "", Map.of(),
						FakeCluster.node(daemon, NodeState.UP).engine(), "",
						new TrackingStatus(Duration.ZERO, true, null, Duration.ZERO), false, "", null,
						Set.of(Capability.values())));
	}

	public void forget(String name) {
		this.known.remove(new NodeName(name));
	}

	/** Starts a copy on b of a container that a had. */
	public void failOver() {
		this.objects.container("copy", at("b"), "b");
		this.objects.index.setFailedOver((project, from) -> from.value().equals("a"));
	}

	/** Records a deploy with the job {@code report}. */
	public void deploy(ProjectId project, long number, String text, boolean standalone, boolean failsOver) {
		Map<String, String> texts = Map.of("compose.yaml", text);
		this.store.put(project, LAYOUT, texts, Caller.NODE);
		long began = System.currentTimeMillis() + this.seconds++ * 1000;
		this.history.put(Deploy.running(project, number, began, "ann", null, LAYOUT)
			.withFiles(texts, Map.of())
			.succeeded(Map.of(), Map.of(), List.of(), Map.of())
			.withSchedules(Map.of("report", new Schedule("0 3 * * *", "UTC", "", failsOver, standalone, 1, Map.of()))));
	}

	/** Does something once, between two writes. */
	void after(int writes, Runnable event) {
		AtomicInteger left = new AtomicInteger(writes);
		this.files.disk = () -> {
			if (left.getAndDecrement() == 0) {
				event.run();
			}
			return true;
		};
		this.deploys.disk = this.files.disk;
	}

	void crashAfter(int writes) {
		after(writes, () -> {
			throw new IllegalStateException("crash");
		});
	}

	/** An older node first copies the files, then deletes them, and moves each deploy. */
	void copyFiles(ProjectId from, ProjectId to) {
		this.store.put(to, LAYOUT, Objects.requireNonNull(this.store.find(from)).files(), Caller.NODE);
	}

	void deleteFiles(ProjectId project) {
		this.store.put(project, LAYOUT, Map.of(), Caller.NODE);
	}

	void moveDeploy(ProjectId from, long number, ProjectId to) {
		Deploy deploy = this.history.find(from, number).orElseThrow();
		ObjectNode json = JsonMapper.shared().valueToTree(deploy);
		json.withObject("project").put("node", to.node());
		this.history.put(JsonMapper.shared().treeToValue(json, Deploy.class));
		this.history.put(deploy.forgotten());
	}

	public void endSchedules() {
		this.history.noteRemoval(at("a"));
	}

	public ProjectCatalog catalogOn(String node) {
		return new ProjectCatalog(new NodeName(node), this.projects, mock(), this.places, this.directory, mock(),
				this.store, this.history);
	}

	/** Returns the homes at which the list of projects shows the stored files. */
	public String listed() {
		return this.projects.list(false, mock(), RequestContext.ofNode())
			.projects()
			.stream()
			.map(ProjectList.Listed::dockerInstance)
			.collect(Collectors.joining(","));
	}

	/** Returns the homes that have stored files or a history. */
	public String homes() {
		return this.directory.withRecords(SHOP).stream().map(ProjectId::node).sorted().collect(Collectors.joining(","));
	}

	/** Lets each node do what it does without a request. */
	public void idle() {
		this.nodes.up().forEach((node) -> new RecordsWatch(this.recordsHome, this.transfer, this.holds, node).run());
	}

	/** Asks for the history. */
	public void read() {
		this.projects.deploys(target(ProjectTarget.Purpose.USE), false, null, null);
	}

	/** Sends a deploy, which no node carries out. */
	public void sendDeploy() throws IOException {
		this.projects.send(target(ProjectTarget.Purpose.DEPLOY), ComposeVerb.DEPLOY, null, null, null,
				InputStream.nullInputStream());
	}

	private static ProjectTarget target(ProjectTarget.Purpose purpose) {
		return new ProjectTarget("shop", null, purpose, RequestContext.ofNode(), null);
	}

}
