package com.deblox.dockermod.features.deploys.plan;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.deploys.history.Deploy;
import tools.jackson.databind.node.ObjectNode;

/** Keeps the data that replicas have in volumes without a name in the compose file. */
public final class AnonymousVolumes {

	private AnonymousVolumes() {
	}

	/** Returns the volumes of some replicas, by their numbers and by their paths. */
	static Map<String, Map<String, String>> of(Stream<ContainerSummary> replicas) {
		Map<String, Map<String, String>> volumes = new TreeMap<>();
		replicas.forEach((row) -> row.mounts()
			.filter((mount) -> mount.isVolume() && DockerFormat.isId(mount.name()))
			.forEach((mount) -> volumes.computeIfAbsent(row.label(Labels.NUMBER), (number) -> new TreeMap<>())
				.put(mount.destination(), mount.name())));
		return volumes;
	}

	/**
	 * Finds the volumes of an earlier deploy at whose paths the replicas now have no
	 * anonymous one, and objects to those that are gone.
	 * @return the volumes by service and number, as in {@code db/1}, and by their paths
	 */
	public static Map<String, Map<String, String>> findFormer(Deploy earlier, DeployPlan plan,
			Predicate<String> exists) {
		Map<String, Map<String, String>> found = new HashMap<>();
		earlier.described()
			.services()
			.forEach((name, service) -> service.volumes().forEach((number, paths) -> paths.forEach((path, volume) -> {
				Optional<MountPoint> now = plan.containers()
					.getOrDefault(name, List.of())
					.stream()
					.filter((row) -> row.label(Labels.NUMBER).equals(number))
					.flatMap(ContainerView::mounts)
					.filter((mount) -> mount.isVolume() && mount.destination().equals(path))
					.findFirst();
				if (now.filter((mount) -> DockerFormat.isId(mount.name())).isPresent()) {
					if (!now.get().name().equals(volume) && exists.test(volume)) {
						plan.findings()
							.report(FindingKind.FORMER_VOLUME, "The service " + name + " keeps its current " + path
									+ ". Its data of deploy " + earlier.number() + " is in the volume " + volume + ".");
					}
				}
				else if (exists.test(volume)) {
					now.ifPresent((named) -> plan.findings()
						.report(FindingKind.EMPTY_STORAGE, "The service " + name + " would get its anonymous volume "
								+ volume + " at " + path + " again, and no longer see what " + named.name() + " has."));
					found.computeIfAbsent(name + "/" + number, (key) -> new HashMap<>()).put(path, volume);
				}
				else {
					plan.findings()
						.report(FindingKind.EMPTY_STORAGE,
								"The service " + name + " would start with an empty " + path
										+ ", because its anonymous volume " + volume
										+ " is gone or out of your reach: ask an administrator for its data.");
				}
			})));
		return found;
	}

	/**
	 * Returns the volumes that a step leaves without a container: those of surplus
	 * replicas, and those in whose place the file now mounts something.
	 */
	static List<String> leftBy(DeployStep step, ComposeService service, Stream<ContainerSummary> replicas) {
		List<String> taken = service.mounts().filter(ComposeMount::hasSource).map(ComposeMount::destination).toList();
		List<ContainerSummary> sorted = replicas
			.sorted(Comparator.comparingInt((row) -> row.labels().path(Labels.NUMBER).asInt(0)))
			.toList();
		return sorted.stream()
			.flatMap((row) -> row.mounts()
				.filter((mount) -> mount.isVolume() && DockerFormat.isId(mount.name()))
				.filter((mount) -> sorted.indexOf(row) >= step.containers()
						|| (step.is(DeployStep.Action.RECREATE) && taken.contains(mount.destination())))
				.map(MountPoint::name))
			.toList();
	}

	/** Gives a new replica its volumes among those of {@link #findFormer}. */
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
