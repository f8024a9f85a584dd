package com.deblox.dockermod.features.deploys.files;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.filesnapshots.SnapshotId;
import com.deblox.dockermod.features.filesnapshots.Snapshots;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.ProjectStore;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Tells the store of snapshots each minute which ones the projects and their deploys use.
 */
public final class SnapshotUpkeep implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(SnapshotUpkeep.class);

	private final BackgroundTask task;

	SnapshotUpkeep(ProjectStore store, DeployHistory history, Snapshots snapshots) {
		this.task = BackgroundTask.of("snapshots", () -> tidy(store, history, snapshots))
			.every(Duration.ofMinutes(1))
			.onFailure((ex) -> logger.debug("The snapshots stay as they are: {}", ex.toString()))
			.startIdle();
	}

	private static void tidy(ProjectStore store, DeployHistory history, Snapshots snapshots) {
		Collection<StoredProject> projects = store.all();
		if (projects == null) {
			return;
		}
		Set<SnapshotId> inUse = new HashSet<>();
		BiConsumer<ProjectId, Map<String, String>> add = (project, files) -> Stream
			.of(DeployOptions.FILE, DeployOptions.FILE + ProjectFiles.REPLACED)
			.flatMap((name) -> Stream.ofNullable(files.get(name)))
			.forEach((json) -> DockerFormat.readLeniently(json.getBytes(StandardCharsets.UTF_8))
				.path("snapshots")
				.valueStream()
				.filter(JsonNode::isString)
				.map(JsonNode::asString)
				.filter(DockerFormat::isId)
				.forEach((id) -> inUse.add(new SnapshotId(project.owner(), project.name(), id))));
		history.all().forEach((deploy) -> add.accept(deploy.project(), deploy.files()));
		for (StoredProject stored : projects) {
			add.accept(stored.project(), stored.files());
			add.accept(stored.project(), Objects.requireNonNullElse(stored.previous(), Map.of()));
			stored.mountedFiles().stream().flatMap((file) -> Stream.ofNullable(file.snapshot())).forEach(inUse::add);
		}
		snapshots.tidy(inUse);
	}

	@Override
	public void close() {
		this.task.close();
	}

}
