package com.deblox.dockermod.features.deploys.purge;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.TaskNeeds;
import com.deblox.dockermod.features.deploys.containers.ImageRemoval;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import org.jspecify.annotations.Nullable;

/**
 * Says why something of a project must stay for others. It names only what the client may
 * see, and returns {@code null} if nobody else needs it.
 *
 * @param projects the stored files of the other projects that could use it
 * @param tasks those of all other projects
 */
record OtherUsers(List<HostObjects> hosts, List<StoredProject> projects, List<TaskNeeds> tasks, Caller caller) {

	@Nullable String ofVolume(VolumeDetails volume, HostObjects host) {
		return findContainer(HostVolumes.isShared(volume) ? this.hosts : List.of(host),
				(row) -> row.volumes().anyMatch(volume.name()::equals))
			.or(() -> findTask((task) -> task.needsVolume(volume.name(), volume.owner())))
			.or(() -> findInFiles(volume.name()))
			.orElse(null);
	}

	/** The proxy of an ingress host leaves a network by itself. */
	@Nullable String ofNetwork(NetworkDetails network) {
		String name = network.name();
		return findContainer(this.hosts,
				(row) -> !row.hasLabel(Labels.INGRESS) && row.networks().anyMatch(name::equals))
			.or(() -> findTask((task) -> task.needsNetwork(name, network.owner())))
			.or(() -> findInFiles(name))
			.orElse(null);
	}

	@Nullable String ofImage(Deploy.Image image, ImageRemoval removal) {
		Set<String> names = image.exactNames()
			.map((name) -> name.substring(name.indexOf('@') + 1))
			.collect(Collectors.toSet());
		return findContainer(this.hosts, (row) -> names.contains(row.imageId()))
			.or(() -> removal.usersOf(image).findFirst().map((deploy) -> title(deploy.project()) + " uses it"))
			.orElse(null);
	}

	private Optional<String> findContainer(List<HostObjects> hosts, Predicate<ContainerSummary> uses) {
		return hosts.stream()
			.flatMap((host) -> host.others().stream())
			.filter(uses)
			.findFirst()
			.map((row) -> (this.caller.owns(row.label(Caller.OWNER)) ? "the container " + row.name()
					: "another container") + " uses it");
	}

	private Optional<String> findTask(Predicate<TaskNeeds> needs) {
		return this.tasks.stream().filter(needs).findFirst().map((task) -> task.explain(this.caller));
	}

	/**
	 * A project without containers can need it at its next deploy. Any mention counts,
	 * because compose cannot read all files without their hosts.
	 */
	private Optional<String> findInFiles(String name) {
		Predicate<String> mentions = Pattern.compile("(?<![\\w./])(?<!\\w-)" + Pattern.quote(name) + "(?![\\w./-])")
			.asPredicate();
		return this.projects.stream()
			.filter((stored) -> stored.files().values().stream().anyMatch(mentions))
			.findFirst()
			.map((stored) -> "the files of " + title(stored.project()) + " name it");
	}

	private String title(ProjectId project) {
		return this.caller.owns(project.owner()) ? "the project " + project.name() : "another project";
	}

}
