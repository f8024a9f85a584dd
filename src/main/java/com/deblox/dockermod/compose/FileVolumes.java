package com.deblox.dockermod.compose;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

import com.deblox.dockermod.docker.DaemonInfo;
import com.deblox.dockermod.docker.TarEntry;
import com.deblox.dockermod.engine.ApiVersion;
import com.deblox.dockermod.engine.Caller;
import com.deblox.dockermod.engine.Deadline;
import com.deblox.dockermod.engine.DockerPath;
import com.deblox.dockermod.engine.EngineException;
import com.deblox.dockermod.engine.EngineRequest;
import com.deblox.dockermod.engine.ErrorCode;
import com.deblox.dockermod.engine.Labels;
import com.deblox.dockermod.engine.NodeResponse;
import com.deblox.dockermod.engine.RequestContext;
import com.deblox.dockermod.files.HostFolders;
import com.deblox.dockermod.routing.Cluster;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The two volumes from which the containers of a project mount its files. They are
 * ordinary volumes of the project, so users may mount them, and reboots, updates, moves
 * and backups need nothing else.
 *
 * @param cluster the cluster
 * @param folders writes files
 * @param clock gives the files their time
 */
record FileVolumes(Cluster cluster, HostFolders folders, Clock clock) {

	/** Has the files that the containers only read, and goes with the project. */
	static final String READ = "dockermod-files";

	/** Has those that they can change, and stays as other volumes do. */
	static final String WRITTEN = "dockermod-data";

	private static final ApiVersion SUBPATHS = new ApiVersion(1, 45);

	private static final Duration TIME = Duration.ofSeconds(30);

	static String name(String project, String volume) {
		return project + "_" + volume;
	}

	/** Whether the daemon of this host can mount one file of a volume. */
	boolean hasSubpaths() {
		DaemonInfo engine = this.cluster.node(this.cluster.self().value()).engine();
		ApiVersion version = (engine != null) ? ApiVersion.parse(engine.apiVersion()) : null;
		return version != null && version.compareTo(SUBPATHS) >= 0;
	}

	/**
	 * Writes the files that the volumes lack. A container may have changed the others.
	 */
	void fill(Project project, Collection<File> files, RequestContext context) {
		files.stream().collect(Collectors.groupingBy(File::volume)).forEach((volume, own) -> {
			try (HostFolders.Folder folder = this.folders.openVolume(create(project, volume, context), context)) {
				for (File file : own) {
					byte[] bytes = file.text().getBytes(StandardCharsets.UTF_8);
					folder.add(new TarEntry(file.path(), TarEntry.FILE, bytes.length, file.mode(), file.user(),
							file.group(), this.clock.instant().getEpochSecond(), ""), bytes);
				}
			}
		});
	}

	private String create(Project project, String volume, RequestContext context) {
		String name = name(project.name(), volume);
		ObjectNode spec = JsonNodeFactory.instance.objectNode().put("Name", name);
		spec.putObject("Labels").put(Labels.PROJECT, project.name()).put("com.docker.compose.volume", volume);
		NodeResponse response = send(request("POST", DockerPath.of("volumes", "create"), context)
			.withHeader("Content-Type", "application/json")
			.withBody(JsonMapper.shared().writeValueAsBytes(spec)));
		if (response.isError()) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"The project needs the volume " + name + " for its mounted files: " + response.errorMessage());
		}
		// a daemon answers with the volume that has the name already
		if (!isOwn(project, name, context)) {
			throw new EngineException(ErrorCode.CONFLICT, null, "The project needs the volume " + name
					+ " for its mounted files, and another one has this name: remove that one, or rename the project");
		}
		return name;
	}

	private boolean isOwn(Project project, String name, RequestContext context) {
		JsonNode volume = send(request("GET", DockerPath.of("volumes", name), context)).json();
		return volume != null && volume.path("Labels").path(Caller.OWNER).asString("").equals(project.owner())
				&& volume.path("Labels").path(Labels.PROJECT).asString("").equals(project.name());
	}

	/**
	 * Removes the files that the containers only read, and returns the lines for the
	 * caller.
	 */
	List<String> remove(Project project, RequestContext context) {
		String name = name(project.name(), READ);
		if (!isOwn(project, name, context)) {
			return List.of();
		}
		NodeResponse response = send(request("DELETE", DockerPath.of("volumes", name), context));
		return List.of("Volume " + name + (response.isError() ? " stays: " + response.errorMessage() : "  Removed"));
	}

	private NodeResponse send(EngineRequest request) {
		return this.cluster.executeOn(List.of(this.cluster.self()), request).getFirst();
	}

	private static EngineRequest request(String method, DockerPath path, RequestContext context) {
		return EngineRequest.of(method, path, context, Deadline.in(TIME));
	}

	/**
	 * A file of a project.
	 *
	 * @param volume {@link #READ} or {@link #WRITTEN}
	 * @param path its name in this volume
	 * @param text its content
	 * @param mode its permissions
	 * @param user the number of its owner
	 * @param group the number of its group
	 */
	record File(String volume, String path, String text, long mode, long user, long group) {
	}

}
