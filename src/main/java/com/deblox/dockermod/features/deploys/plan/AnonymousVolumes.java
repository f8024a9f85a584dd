package com.deblox.dockermod.features.deploys.plan;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import tools.jackson.databind.node.ObjectNode;

/** Keeps the data that replicas have in volumes without a name in the compose file. */
public final class AnonymousVolumes {

	private AnonymousVolumes() {
	}

	/**
	 * Returns the volumes of some replicas, by their numbers and by their paths. A
	 * replica can have inherited a named one that the file no longer mounts.
	 */
	static Map<String, Map<String, String>> of(ComposeService service, Stream<ContainerSummary> replicas) {
		List<String> named = service.mounts().filter(ComposeMount::hasSource).map(ComposeMount::destination).toList();
		Map<String, Map<String, String>> volumes = new TreeMap<>();
		replicas.forEach((row) -> row.mounts()
			.filter((mount) -> mount.isVolume() && !FileVolume.isName(mount.name()))
			.filter((mount) -> DockerFormat.isId(mount.name())
					|| !(service.has("volumes_from") || named.contains(mount.destination())))
			.forEach((mount) -> volumes.computeIfAbsent(row.label(Labels.NUMBER), (number) -> new TreeMap<>())
				.put(mount.destination(), mount.name())));
		return volumes;
	}

	/** Returns the volumes of the replicas that a step removes. */
	static List<String> leftBy(DeployStep step, Stream<ContainerSummary> replicas) {
		return replicas.sorted(Comparator.comparingInt((row) -> row.labels().path(Labels.NUMBER).asInt(0)))
			.skip(step.containers())
			.flatMap(ContainerSummary::volumes)
			.filter(DockerFormat::isId)
			.toList();
	}

	/** Gives a new replica its volumes among those that a deploy takes along. */
	public static void restore(Map<String, Map<String, String>> former, ObjectNode spec) {
		CreateRequest request = new CreateRequest(spec);
		Map<String, String> volumes = former.get(request.label(Labels.SERVICE) + "/" + request.label(Labels.NUMBER));
		if (volumes != null) {
			mount(volumes, volumes.keySet(), spec);
		}
	}

	/** Gives a new replica the volumes of the old one, as compose's own recreate does. */
	public static void inherit(ContainerDetails old, ImageDetails image, ObjectNode spec) {
		mount(old.mounts()
			.filter((one) -> one.isVolume() && !FileVolume.isName(one.name()))
			.collect(Collectors.toMap(MountPoint::destination, MountPoint::name, (one, other) -> one)),
				image.volumePaths(), spec);
	}

	private static void mount(Map<String, String> volumes, Collection<String> ofImage, ObjectNode spec) {
		ObjectNode hostConfig = spec.withObjectProperty("HostConfig");
		CreateRequest request = new CreateRequest(spec);
		Set<String> open = Stream.concat(ofImage.stream(), request.volumePaths().stream())
			.map(UnixPaths::clean)
			.collect(Collectors.toSet());
		request.settings().tmpfsPaths().forEach((path) -> open.remove(UnixPaths.clean(path)));
		request.settings().binds().forEach((bind) -> open.remove(UnixPaths.clean((bind + ":").split(":", -1)[1])));
		Map<String, ObjectNode> mounts = new LinkedHashMap<>();
		request.settings()
			.mounts()
			.forEach((mount) -> mounts.put(UnixPaths.clean(mount.target()), (ObjectNode) mount.json()));
		for (Map.Entry<String, String> had : volumes.entrySet()) {
			if (open.contains(had.getKey())) {
				mounts.putIfAbsent(had.getKey(), spec.objectNode().put("Type", "volume").put("Target", had.getKey()));
			}
			ObjectNode mount = mounts.get(had.getKey());
			if (mount != null && new MountRequest(mount).isAnonymousVolume()) {
				mount.put("Source", had.getValue());
			}
		}
		hostConfig.putArray("Mounts").addAll(mounts.values());
	}

}
