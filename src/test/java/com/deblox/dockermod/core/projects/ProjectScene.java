package com.deblox.dockermod.core.projects;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.index.ProjectHomes;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.index.VolumeStorage;
import com.deblox.dockermod.core.routing.FakeCluster;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** The hosts a, b and c, with an index and records that a test fills. */
public final class ProjectScene implements StoredProjects {

	public final Nodes nodes = mock();

	public final ContainerIndex index;

	public final ResourceIndex resourceIndex;

	public final ProjectDirectory directory;

	public final List<TaskNeeds> needs = new ArrayList<>();

	/** The volumes that the deploys mount. */
	public final Set<String> mounted = new HashSet<>();

	private final ShardedMap<ContainerEntry> containers = IndexFixtures.containers("a");

	private final ShardedMap<ResourceEntry> resources = IndexFixtures.resources("a");

	private final Map<ProjectId, Records> records = new HashMap<>();

	private final Set<NodeName> gone = new HashSet<>();

	private final Map<NodeName, NodeName> renamed = new HashMap<>();

	public ProjectScene() {
		this.index = IndexFixtures.index(this.containers);
		this.resourceIndex = IndexFixtures.resourceIndex(this.resources);
		this.directory = new ProjectDirectory(new ProjectHomes(this.nodes, this.index, this.resourceIndex), this);
		given(this.nodes.self()).willReturn(new NodeName("a"));
		given(this.nodes.up())
			.will((call) -> Stream.of("c", "b", "a").map(NodeName::new).filter(this::isKnown).toList());
		given(this.nodes.isGone(any())).will((call) -> this.gone.contains(call.<NodeName>getArgument(0)));
		given(this.nodes.presentName(any(), anyLong()))
			.will((call) -> this.renamed.getOrDefault(call.<NodeName>getArgument(0), call.getArgument(0)));
		given(this.nodes.find(any())).will((call) -> isKnown(call.getArgument(0))
				? FakeCluster.node(call.<NodeName>getArgument(0).value(), NodeState.UP) : null);
	}

	private boolean isKnown(NodeName node) {
		return !this.gone.contains(node) && !this.renamed.containsKey(node);
	}

	public void giveUp(String node) {
		this.gone.add(new NodeName(node));
	}

	public void bringBack(String node) {
		this.gone.remove(new NodeName(node));
	}

	public void rename(String node, String name) {
		this.renamed.put(new NodeName(node), new NodeName(name));
	}

	/** Adds a running container, whose id is its name. */
	public void container(String id, ProjectId project, String host, String... files) {
		Map<String, String> labels = new HashMap<>(Map.of(Labels.PROJECT, project.name(), Labels.HOME, project.node()));
		labels.compute(Caller.OWNER, (key, none) -> ProjectName.labelOf(project.owner()));
		this.containers.put(id, new ContainerEntry(id, new NodeName(host), List.of(id), "alpine", "running", null, null,
				0, labels, 1, List.of(), List.of(files)));
	}

	public void container(ContainerEntry container) {
		this.containers.put(container.id(), container);
	}

	public void removeContainer(String id) {
		this.containers.remove(id);
	}

	public void volume(String name, ProjectId project) {
		IndexFixtures.put(this.resources, IndexFixtures.volume(name, project.node(), project.projectName().key(),
				ProjectName.labelOf(project.owner())));
	}

	public void network(ProjectId project) {
		IndexFixtures.put(this.resources,
				new ResourceEntry(ResourceEntry.Kind.NETWORK, project.name() + "_default", project.home(),
						project.projectName().key(), ProjectName.labelOf(project.owner()), VolumeStorage.HOST, null));
	}

	/** Records a deploy with the job {@code report}, and nothing else. */
	public void deployJob(ProjectId project, boolean failsOver) {
		record(project, new Version(Instant.EPOCH, List.of("report"), List.of("report"), true, failsOver, true));
	}

	/**
	 * Records a deploy of replicas with the task {@code report}, or a job that was
	 * removed.
	 */
	public void deployTask(ProjectId project) {
		record(project, new Version(Instant.EPOCH, List.of("report"), List.of(), false, true, true));
	}

	public void failAtFirst(ProjectId project) {
		this.records.put(project, new Records(project, null, null));
	}

	private void record(ProjectId project, Version version) {
		this.records.put(project,
				new Records(project, new Files(Instant.ofEpochSecond(this.records.size()), "ann"), version));
	}

	@Override
	public Stream<Records> select(Predicate<ProjectName> isWanted) {
		return this.records.values().stream().filter((one) -> isWanted.test(one.project().projectName()));
	}

	@Override
	public boolean mounts(ProjectId project, VolumeDetails volume) {
		return this.mounted.contains(volume.name());
	}

	@Override
	public boolean isCopy(ProjectId from, ProjectId to) {
		return false;
	}

	@Override
	public boolean namesOwner(ProjectName project) {
		return false;
	}

	@Override
	public List<TaskNeeds> needsOf(ProjectId project) {
		return this.needs.stream().filter((task) -> task.project().equals(project)).toList();
	}

}
