package com.deblox.dockermod.frontends.dockerapi;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.placement.ComposeProject;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.placement.Locations;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Volumes and compose projects where a test puts them.
 */
final class FakeLocations implements Locations {

	final Map<String, NodeName> homes = new HashMap<>();

	final Map<String, NodeName> volumes = new HashMap<>();

	final Map<String, ProjectCopy> copies = new HashMap<>();

	final Map<String, ContainerEntry> containers = new HashMap<>();

	final Set<ContainerEntry> removed = new HashSet<>();

	final Map<String, Set<NodeName>> sharers = new HashMap<>();

	final Set<String> apart = new HashSet<>();

	final Set<String> superseded = new HashSet<>();

	@Override
	public List<ContainerEntry> containers(NodeName node, Caller caller) {
		return this.containers.values().stream().filter((container) -> container.node().equals(node)).toList();
	}

	@Override
	public List<String> warnings(CreateOrder order, NodeName node) {
		return "moved".equals(order.name()) ? List.of("elsewhere") : List.of();
	}

	@Override
	public boolean isSuperseded(NodeName node, String id) {
		return this.superseded.contains(id);
	}

	@Override
	public @Nullable NodeName home(JsonNode spec, NodeName asked, EngineRequest request) {
		String project = ComposeProject.of(spec, request.caller());
		return project.isEmpty() ? null : this.homes.computeIfAbsent(project, (key) -> asked);
	}

	@Override
	public @Nullable String ownerOf(String name, Caller caller) {
		return caller.ownerOfNew(null);
	}

	@Override
	public void releaseHome(String project) {
		this.homes.remove(project);
	}

	@Override
	public @Nullable ProjectCopy copy(String project, NodeName asked) {
		return this.copies.get(project);
	}

	@Override
	public boolean isHostLabel(String label) {
		return label.startsWith("org.testcontainers");
	}

	@Override
	public @Nullable ContainerEntry container(String reference, Caller caller) {
		return this.containers.get(reference);
	}

	@Override
	public @Nullable ContainerEntry anyContainer(NodeName node, Caller caller) {
		return this.containers.values()
			.stream()
			.filter((container) -> container.node().equals(node) && container.isVisibleTo(caller))
			.min(Comparator.comparing(ContainerEntry::name))
			.orElse(null);
	}

	@Override
	public void removedContainer(ContainerEntry container) {
		this.removed.add(container);
	}

	@Override
	public @Nullable NodeName volume(String name, NodeName asked, Caller caller) {
		return this.volumes.get(name);
	}

	@Override
	public Set<NodeName> sharers(String name, NodeName asked, Caller caller) {
		return this.sharers.getOrDefault(name, Set.of());
	}

	@Override
	public boolean isVolumeSeparate(String name, NodeName asked, Caller caller) {
		return this.apart.contains(name);
	}

	@Override
	public NodeName placeVolume(JsonNode spec, NodeName asked, EngineRequest request) {
		NodeName home = home(spec, asked, request);
		return this.volumes.computeIfAbsent(spec.path("Name").asString(""), (name) -> (home != null) ? home : asked);
	}

	@Override
	public void createdVolume(String name) {
		// its place never changes here
	}

	@Override
	public void removedVolume(String name, NodeName node) {
		this.volumes.remove(name);
	}

}
