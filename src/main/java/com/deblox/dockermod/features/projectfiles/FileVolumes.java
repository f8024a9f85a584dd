package com.deblox.dockermod.features.projectfiles;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.routing.Cluster;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The volumes from which the containers of a project mount its files, as the project's
 * home creates and removes them. They belong to the owner of these containers, so users
 * may mount them. Other hosts get their files from the {@link FileSupplyFilter}.
 * <p>
 * A service whose label names another owner gets volumes of that owner, such as {@code
 * NAME_OWNER_dockermod-files}.
 */
public record FileVolumes(Cluster cluster, VolumeWriter writer) {

	/**
	 * The key of the volume with the files that containers can change. It is kept like
	 * any other data volume.
	 */
	public static final String WRITTEN = "dockermod-data";

	private static final Duration TIME = Duration.ofSeconds(30);

	/**
	 * Creates the volumes on this host, and writes all files into them. This runs before
	 * compose, which needs the volumes, so a full disk fails the deploy before any
	 * container is replaced.
	 */
	public void fill(ProjectId project, Collection<MountedFile> files, RequestContext context) {
		files.stream().collect(Collectors.groupingBy(MountedFile::volume)).forEach((volume, own) -> {
			create(project, volume, own.getFirst().owner(), context);
			this.writer.write(volume, own, (subpath) -> false, context);
		});
	}

	private void create(ProjectId project, String name, String owner, RequestContext context) {
		ObjectNode spec = JsonNodeFactory.instance.objectNode().put("Name", name);
		ObjectNode labels = spec.putObject("Labels")
			.put(Labels.PROJECT, project.name())
			.put("com.docker.compose.volume", name.substring(project.name().length() + 1));
		if (!owner.isEmpty()) {
			labels.put(Caller.OWNER, owner);
		}
		NodeName self = this.cluster.self();
		NodeResponse response = send(self,
				request("POST", DockerPath.of("volumes", "create"), context)
					.withHeader("Content-Type", "application/json")
					.withBody(JsonMapper.shared().writeValueAsBytes(spec)));
		if (response.isError()) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"The project needs the volume " + name + " for its mounted files: " + response.errorMessage());
		}
		// check the owner and the project, because the create also succeeds if another
		// volume has this name
		JsonNode volume = send(self, request("GET", DockerPath.of("volumes", name), context)).json();
		if (volume == null || !Provenance.ownerOfResource(volume).equals(owner)
				|| !new VolumeDetails(volume).labels()
					.path(Labels.PROJECT)
					.asString(project.name())
					.equals(project.name())) {
			throw new EngineException(ErrorCode.CONFLICT, null, "The project needs the volume " + name
					+ " for its mounted files, and another one has this name: remove that one, or rename the project");
		}
	}

	/**
	 * Removes the volumes without data from all hosts.
	 * @param files the files that the containers of the project had
	 * @return the output lines for the client
	 */
	public List<String> remove(ProjectId project, List<MountedFile> files, RequestContext context) {
		List<NodeName> nodes = this.cluster.nodes()
			.stream()
			.filter((node) -> node.state() == NodeState.UP)
			.map(Node::name)
			.toList();
		List<String> lines = new ArrayList<>();
		Stream
			.concat(Stream.of(new Owned(project.name() + "_" + FileVolume.KEY, project.owner())),
					files.stream().map((file) -> new Owned(file.volume(), file.owner())))
			.distinct()
			.forEach((volume) -> lines.addAll(remove(volume, nodes, context)));
		return lines;
	}

	private List<String> remove(Owned volume, List<NodeName> nodes, RequestContext context) {
		DockerPath path = DockerPath.of("volumes", volume.name());
		List<String> lines = new ArrayList<>();
		for (NodeResponse found : this.cluster.executeOn(nodes, request("GET", path, context))) {
			JsonNode shown = found.json();
			if (shown != null && Provenance.ownerOfResource(shown).equals(volume.owner())) {
				NodeName node = Objects.requireNonNull(found.node());
				NodeResponse response = send(node, request("DELETE", path, context));
				lines.add("Volume " + node + "/" + volume.name()
						+ (response.isError() ? " stays: " + response.errorMessage() : "  Removed"));
			}
		}
		return lines;
	}

	private NodeResponse send(NodeName node, EngineRequest request) {
		return this.cluster.executeOn(List.of(node), request).getFirst();
	}

	private static EngineRequest request(String method, DockerPath path, RequestContext context) {
		return EngineRequest.of(method, path, context, Deadline.in(TIME));
	}

	private record Owned(String name, String owner) {
	}

}
