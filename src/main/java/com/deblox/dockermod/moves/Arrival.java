package com.deblox.dockermod.moves;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.engine.Labels;
import com.deblox.dockermod.engine.RequestId;
import com.deblox.dockermod.images.SpecImages;
import com.deblox.dockermod.provisioning.ImageCopier;
import com.deblox.dockermod.recreation.Containers;
import com.deblox.dockermod.recreation.CopiedFiles;
import com.deblox.dockermod.recreation.CreateSpec;
import com.deblox.dockermod.recreation.Endpoints;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds the copy at the target: first its images and networks, and when the source has
 * stopped, its volumes and containers.
 */
final class Arrival {

	private final Host source;

	private final Host target;

	private final Journal journal;

	private final ImageCopier images;

	private final MoveStatus status;

	/** The names of the images at the target, by their names and ids at the source. */
	private final Map<List<String>, String> names = new HashMap<>();

	/** The paths of the {@link CopiedFiles}, by the ids of their containers. */
	private final Map<String, List<String>> copiedFiles = new HashMap<>();

	Arrival(Host source, Host target, Journal journal, ImageCopier images, MoveStatus status) {
		this.source = source;
		this.target = target;
		this.journal = journal;
		this.images = images;
		this.status = status;
	}

	/**
	 * Brings the images of an inspected container to the target, and writes its spec. A
	 * second call is quick.
	 */
	Blueprint prepare(JsonNode container) {
		String id = container.path("Image").asString("");
		ObjectNode spec = CreateSpec.of(container, this.source.containers().image(id));
		String own = spec.path("Image").asString("");
		SpecImages.replace(spec, (name) -> this.names.computeIfAbsent(List.of(name, name.equals(own) ? id : name),
				(image) -> supply(image.getFirst(), image.getLast())));
		String mode = spec.path("HostConfig").path("NetworkMode").asString("");
		if (!mode.equals("host") && !mode.startsWith(StartOrder.OF_CONTAINER)) {
			// some servers name their files after it
			spec.set("Hostname", container.path("Config").path("Hostname"));
		}
		ObjectNode labels = spec.withObjectProperty("Labels").put(RequestId.LABEL, this.journal.request());
		labels.remove(Labels.REPLACES);
		if (!labels.path(Labels.PROJECT).asString("").isEmpty()) {
			labels.put(Labels.HOME, this.journal.subject().project().isEmpty()
					? labels.path(Labels.HOME).asString(this.source.name().value()) : this.journal.target());
		}
		return new Blueprint(container, spec, this.copiedFiles.computeIfAbsent(Containers.idOf(container),
				(key) -> new CopiedFiles(this.source.containers()).find(container)));
	}

	/** A move must not update a container: data of an older version may not open. */
	private String supply(String name, String image) {
		String id = Containers.idOf(this.source.containers().image(image));
		if (has(this.source, name, id) && !has(this.target, name, id)) {
			String copy = this.images.bring(name, this.source.name(), this.target.name(), this.journal.context());
			if (!copy.equals(name)) {
				return copy;
			}
		}
		if (has(this.target, name, id)) {
			return name;
		}
		this.status
			.warn("The name " + name + " now means another image, so the container names its own image by its id. "
					+ "To update it, name the image, or run docker compose up -d.");
		return this.images.bring(id, this.source.name(), this.target.name(), this.journal.context());
	}

	private static boolean has(Host host, String name, String id) {
		JsonNode image = host.find("images", name, "json");
		return image != null && Containers.idOf(image).equals(id);
	}

	/** Creates the volumes and the containers, and gives the volumes their data. */
	void build(List<JsonNode> volumes, List<Blueprint> blueprints, List<Journal.Member> members) {
		Volumes here = new Volumes(this.target, this.journal.id());
		Concurrently.forEach(volumes, here::createLike);
		Map<Blueprint, String> created = new ConcurrentHashMap<>();
		for (List<Journal.Member> level : Journal.levels(members)) {
			Concurrently.forEach(blueprints.stream().filter((blueprint) -> blueprint.isIn(level)).toList(),
					(blueprint) -> created.put(blueprint, create(blueprint, created)));
		}
		if (!this.journal.volumes().isEmpty()) {
			here.adopt(this.journal.volumes(), (name) -> Volumes.folder(here.stagingName(name)));
		}
		Concurrently.forEach(List.copyOf(created.entrySet()), (copy) -> copyFiles(copy.getKey(), copy.getValue()));
		if (new TargetCopy(this.target, this.journal).hasRun()) {
			throw Host.refusal("Somebody started a container on " + this.target.name()
					+ " before it had its data: move it again, and wait for the end");
		}
	}

	private String create(Blueprint blueprint, Map<Blueprint, String> created) {
		ObjectNode spec = blueprint.spec().deepCopy();
		ObjectNode hostConfig = spec.withObjectProperty("HostConfig");
		for (String mode : StartOrder.MODES) {
			created.forEach((other, id) -> {
				if (StartOrder.means(hostConfig.path(mode).asString(""), other.container())) {
					hostConfig.put(mode, StartOrder.OF_CONTAINER + id);
				}
			});
		}
		Endpoints endpoints = Endpoints.takeFrom(spec);
		String id = this.target.containers().create(Containers.nameOf(blueprint.container()), spec);
		endpoints.connectOthers(id, this.target.containers());
		return id;
	}

	/** The daemon mounts the volumes for this, so they need their data. */
	private void copyFiles(Blueprint blueprint, String id) {
		ChangedFiles.copy(this.source, blueprint.container(), this.target, id);
		new CopiedFiles(this.source.containers()).copy(Containers.idOf(blueprint.container()), blueprint.copiedFiles(),
				this.target.containers(), id);
	}

	/**
	 * Everything for the copy of one container.
	 *
	 * @param container the container, as it was before its stop
	 * @param spec the spec of the copy
	 * @param copiedFiles the paths of its {@link CopiedFiles}
	 */
	record Blueprint(JsonNode container, ObjectNode spec, List<String> copiedFiles) {

		private boolean isIn(List<Journal.Member> level) {
			return level.stream().anyMatch((member) -> member.id().equals(Containers.idOf(this.container)));
		}

	}

}
