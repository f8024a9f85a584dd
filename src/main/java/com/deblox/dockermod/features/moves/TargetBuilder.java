package com.deblox.dockermod.features.moves;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.tasks.Concurrently;
import com.deblox.dockermod.core.images.ComposeImage;
import com.deblox.dockermod.core.images.SpecImages;
import com.deblox.dockermod.core.projects.Sharing;
import com.deblox.dockermod.core.provisioning.ImageCopier;
import com.deblox.dockermod.core.recreation.ContainerBuilder;
import com.deblox.dockermod.core.recreation.CopiedFiles;
import com.deblox.dockermod.core.recreation.CreateRecord;
import com.deblox.dockermod.core.recreation.SpecDiff;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HostVolumes;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds the copy at the target: first its images, and then, after the last pass over the
 * data, its volumes and containers.
 */
final class TargetBuilder {

	private final DataHost source;

	private final DataHost target;

	private final MovePlan plan;

	private final MoveJournal journal;

	private final ImageCopier images;

	private final MoveStatus status;

	/** The names of the images at the target, by their names and ids at the source. */
	private final Map<List<String>, String> names = new HashMap<>();

	/** The files that clients copied in, by the ids of their containers. */
	private final Map<String, CopiedFiles> copiedFiles = new HashMap<>();

	private final boolean acceptsDifferences;

	TargetBuilder(DataHost source, DataHost target, MovePlan plan, ImageCopier images, MoveStatus status) {
		this.acceptsDifferences = plan.selection().order().acceptsDifferences();
		this.plan = plan;
		this.source = source;
		this.target = target;
		this.journal = plan.journal();
		this.images = images;
		this.status = status;
	}

	/**
	 * Brings the images of an inspected container to the target, and writes its spec. A
	 * second call is quick.
	 */
	PreparedContainer prepare(ContainerDetails container) {
		String id = container.imageId();
		ContainerBuilder builder = new ContainerBuilder(this.source.client());
		CreateRecord record = builder.describe(container);
		ObjectNode spec = record.spec();
		String own = spec.path("Image").asString("");
		SpecImages.replace(spec, (name) -> this.names.computeIfAbsent(List.of(name, name.equals(own) ? id : name),
				(image) -> supply(image.getFirst(), image.getLast())));
		ComposeImage.follow(container, spec, this.target.client().image(spec.path("Image").asString("")),
				this.target.client());
		// Some servers name their files after the host name, so the copy keeps it. A copy
		// that starts first does not: the name can be the id of the old container, and
		// the copy would then leave the traffic together with it.
		if (!this.plan.startsFirst()) {
			ContainerBuilder.keepHostname(container, record);
		}
		ObjectNode labels = spec.withObjectProperty("Labels").put(RequestId.LABEL, this.journal.request());
		labels.remove(Labels.REPLACES);
		if (!labels.path(Labels.PROJECT).asString("").isEmpty()) {
			labels.put(Labels.HOME, this.journal.subject().project().isEmpty()
					? labels.path(Labels.HOME).asString(this.source.name().value()) : this.journal.target());
		}
		return new PreparedContainer(container, record, this.copiedFiles.computeIfAbsent(container.id(),
				(key) -> builder.files(container, record, this.status::warn)));
	}

	/**
	 * Creates a container at the target as a trial, and refuses the move if the target
	 * would not create it as it is.
	 */
	void trialCreate(ContainerDetails container) {
		String differences = new TrialCreate(this.target, this.journal.id()).run(container,
				prepare(container).record());
		// if differences are accepted, the real create warns of them
		SpecDiff.judge(container.name(), this.acceptsDifferences ? "" : differences, false, this.status::warn);
	}

	/**
	 * Brings the container's exact image to the target, and returns its name there. A
	 * move must not update a container, because a newer version may fail to open the old
	 * data.
	 */
	private String supply(String name, String image) {
		String id = this.source.client().image(image).id();
		if (has(this.source, name, id) && !has(this.target, name, id)) {
			String copy = copy(name);
			if (!copy.equals(name)) {
				return copy;
			}
		}
		if (has(this.target, name, id)) {
			return name;
		}
		return copy(id);
	}

	private String copy(String image) {
		RequestContext context = this.journal.context();
		try (ImageCopier.Watch _ = this.images.watch(context.id(), this.status::waitFor)) {
			return this.images.bring(image, this.source.name(), this.target.name(), context);
		}
		finally {
			this.status.endWait();
		}
	}

	private static boolean has(DataHost host, String name, String id) {
		return host.client().findImage(name).hasId(id);
	}

	/** Creates the volumes and the containers, and gives the volumes their data. */
	void build(List<VolumeDetails> volumes, List<PreparedContainer> preparedContainers,
			List<MoveJournal.Member> members) {
		HostVolumes here = new HostVolumes(this.target, this.journal.id());
		Concurrently.forEach(volumes, (volume) -> here.createLike(volume, this.plan.home()));
		Map<PreparedContainer, String> created = new ConcurrentHashMap<>();
		for (List<MoveJournal.Member> level : MoveJournal.levels(members)) {
			Concurrently.forEach(preparedContainers.stream().filter((prepared) -> prepared.isIn(level)).toList(),
					(prepared) -> created.put(prepared, create(prepared, created)));
		}
		if (!this.journal.volumes().isEmpty()) {
			here.moveDataInto(this.journal.volumes(), (name) -> HostVolumes.folder(here.stagingName(name)));
		}
		Concurrently.forEach(List.copyOf(created.entrySet()), (copy) -> copyFiles(copy.getKey(), copy.getValue()));
		if (new TargetCopy(this.target, this.journal).hasRun()) {
			throw DataHost.refusal("Somebody started a container on " + this.target.name()
					+ " before it had its data: move it again, and wait for the end");
		}
	}

	private String create(PreparedContainer prepared, Map<PreparedContainer, String> created) {
		ObjectNode spec = prepared.record().spec().deepCopy();
		ObjectNode hostConfig = spec.withObjectProperty("HostConfig");
		for (String mode : Sharing.MODES) {
			created.forEach((other, id) -> {
				if (Sharing.means(hostConfig.path(mode).asString(""), other.container())) {
					hostConfig.put(mode, Sharing.OF_CONTAINER + id);
				}
			});
		}
		String name = prepared.container().name();
		followVolumesFrom(name, hostConfig, created);
		String id = new ContainerBuilder(this.target.client()).create(name, prepared.record().withSpec(spec));
		SpecDiff.judge(name, new SpecDiff(prepared.container(), prepared.record().spec()).allow(spec)
			.find(this.target.client().inspect(id)), this.acceptsDifferences, this.status::warn);
		return id;
	}

	/**
	 * Points {@code VolumesFrom} at the copies, and drops the containers that do not
	 * move. The copy loses no data by this, because its spec also lists each mount.
	 */
	private void followVolumesFrom(String name, ObjectNode hostConfig, Map<PreparedContainer, String> created) {
		List<String> before = hostConfig.path("VolumesFrom").valueStream().map(JsonNode::asString).toList();
		hostConfig.remove("VolumesFrom");
		for (String from : before) {
			String[] parts = from.split(":", 2);
			created.entrySet()
				.stream()
				.filter((other) -> Sharing.takesVolumes(from, other.getKey().container()))
				.findFirst()
				.ifPresentOrElse(
						(other) -> hostConfig.withArrayProperty("VolumesFrom")
							.add(DockerFormat.isIdOrBeginning(parts[0])
									? other.getValue() + from.substring(parts[0].length()) : from),
						() -> this.status.warn(name + " keeps the mounts of " + parts[0]
								+ ", but no longer names that container in VolumesFrom, because it does not move."));
		}
	}

	/**
	 * Copies the files that lie in the container itself. The daemon mounts the volumes
	 * for this, so they must have their data already.
	 */
	private void copyFiles(PreparedContainer prepared, String id) {
		CreateRecord record = prepared.record();
		WrittenFiles.copy(this.source, prepared.container(), this.target, id);
		if (new ContainerBuilder(this.target.client()).complete(id, record, prepared.copiedFiles())) {
			return;
		}
		if (!prepared.copiedFiles().archives().isEmpty()) {
			// without a record, an update finds these files by their times
			prepared.copiedFiles()
				.readAgain(prepared.container(), this.source.client())
				.write(id, this.target.client());
		}
		if (record.hasOtherImageName()) {
			this.status.warn("The name " + record.image() + " now means another image, and " + this.target.name()
					+ " keeps no records of containers, so " + prepared.container().name()
					+ " names its image by its id. To update it, name the image, or run docker compose up -d.");
		}
	}

	/**
	 * Everything for the copy of one container.
	 *
	 * @param container the container, as it was before its stop
	 * @param record the create record of the copy
	 * @param copiedFiles the files that its client once copied in
	 */
	record PreparedContainer(ContainerDetails container, CreateRecord record, CopiedFiles copiedFiles) {

		private boolean isIn(List<MoveJournal.Member> level) {
			return level.stream().anyMatch((member) -> member.id().equals(this.container.id()));
		}

	}

}
