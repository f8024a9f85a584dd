package com.deblox.dockermod.features.deploys.purge;

import java.util.Comparator;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import org.jspecify.annotations.Nullable;

/**
 * Finds the volumes of a project, and decides which of them stay.
 *
 * @param owners the owners of the project's objects
 * @param anonymous the anonymous volumes that its history names
 * @param external returns the volumes that its files call external, even if an earlier
 * version has created them
 * @param removes whether the client wants to remove volumes
 * @param isForgotten whether the project has neither containers nor stored files
 */
record PurgedVolumes(String project, Set<String> owners, Set<String> anonymous, Supplier<Set<String>> external,
		OtherUsers others, boolean removes, boolean isForgotten) {

	/**
	 * Lists the volumes of a host.
	 * @param isAtHome whether a volume of the project's name belongs to its home
	 */
	Stream<PurgePlan.Item> on(HostObjects host, Predicate<VolumeDetails> isAtHome) {
		Set<String> mounted = host.own().stream().flatMap(ContainerSummary::volumes).collect(Collectors.toSet());
		Predicate<VolumeDetails> isOwn = (volume) -> isAnonymous(volume)
				? mounted.contains(volume.name()) || this.anonymous.contains(volume.name())
				: isLabelled(volume) && isAtHome.test(volume);
		// the volume with the stored files goes with the containers
		return host.volumes()
			.stream()
			.filter((volume) -> !FileVolume.isName(volume.name())
					&& (isOwn.test(volume) || mounted.contains(volume.name())))
			.sorted(Comparator.comparing(VolumeDetails::name))
			.flatMap((volume) -> describe(volume, host,
					isOwn.test(volume) ? findReasonToKeep(volume, host) : "the project has not created it"));
	}

	private static boolean isAnonymous(VolumeDetails volume) {
		return DockerFormat.isId(volume.name()) && !volume.hasLabel(Labels.PROJECT);
	}

	private boolean isLabelled(VolumeDetails volume) {
		return volume.hasLabel(Labels.MOVED)
				? volume.label(Labels.MOVED).equals(this.project)
						&& this.owners.contains(volume.label(Labels.MOVED_OWNER))
				: volume.label(Labels.PROJECT).equals(this.project) && this.owners.contains(volume.owner());
	}

	private @Nullable String findReasonToKeep(VolumeDetails volume, HostObjects host) {
		// its label does not tell a project from a container of that name
		if (volume.hasLabel(Labels.MOVED)) {
			return "it has the data from before a move or a restore";
		}
		String user = this.others.ofVolume(volume, host);
		if (user != null || !this.removes) {
			return Objects.requireNonNullElse(user, "you have not asked to remove volumes");
		}
		// an earlier purge can have kept it as external
		if (this.isForgotten && !isAnonymous(volume) && !volume.name().startsWith(this.project + "_")) {
			return "it has a name of its own, and no file tells whether it is external";
		}
		return this.external.get().contains(volume.name()) ? "it is external" : null;
	}

	private static Stream<PurgePlan.Item> describe(VolumeDetails volume, HostObjects host, @Nullable String stays) {
		PurgePlan.Item item = new PurgePlan.Item(PurgePlan.Kind.VOLUME, volume.name(), host.node().value(), stays);
		boolean leavesData = stays == null && volume.driver().equals("local") && volume.option("device").contains("/");
		return !leavesData ? Stream.of(item) : Stream.of(item, new PurgePlan.Item(PurgePlan.Kind.FOLDER,
				volume.option("device"), item.node(), "Docker does not delete what " + volume.name() + " mounts"));
	}

}
