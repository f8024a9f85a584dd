package com.deblox.dockermod.features.deploys.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.plan.DeployPlan;
import com.deblox.dockermod.features.deploys.request.DeployRequest;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.StoredProject;

/**
 * Finds the services that would start on a new, empty folder of the home where they had
 * their data. Only administrators may look at the folders of a host.
 */
record MissingData(ProjectFiles files, ProjectId project, DeployPlan plan) {

	void report(DeployRequest request, RequestContext context) {
		if (!context.caller().isAdmin() || !this.files.isHome(this.project)) {
			return;
		}
		String own = this.plan.layout().folder();
		reportUnsent(request, context);
		if (!request.origin().isApply()) {
			reportHidden();
		}
		DeployOptions options = request.options();
		List<Bind> binds = new ArrayList<>();
		this.plan.model()
			.allServices()
			.forEach((service) -> service.mounts()
				.filter((mount) -> mount.isBind() && !mount.isReadOnly())
				.forEach((mount) -> {
					String source = UnixPaths.clean(mount.source());
					boolean isInside = source.startsWith(own + "/");
					findSource(service.name(), mount.destination())
						.or(() -> Optional.of(source).filter((same) -> isInside && hasLostFolder()))
						.filter((former) -> isInside
								? Stream.of(this.plan.goal().files(), options.snapshots())
									.noneMatch((sent) -> sent.containsKey(source.substring(own.length() + 1)))
								: !former.equals(source))
						.ifPresent((former) -> binds.add(new Bind(service.name(), former, isInside ? own : source,
								isInside ? source.substring(own.length()) : "")));
				}));
		binds.stream().collect(Collectors.groupingBy(Bind::folder)).forEach((folder, inside) -> {
			List<String> missing = this.files.findMissing(folder, inside.stream().map(Bind::rest).toList(), context);
			inside.stream()
				.filter((bind) -> missing.contains(bind.rest()))
				.forEach((bind) -> this.plan.findings()
					.report(FindingKind.EMPTY_STORAGE, "The service " + bind.service() + " had its data in "
							+ bind.former() + ", and would start on an empty folder, because " + this.project.node()
							+ " has no " + folder + bind.rest() + ": move the data there, or correct the path."));
		});
	}

	/**
	 * Objects to the folders that have files on the client, that it takes for data, and
	 * that the host lacks.
	 */
	private void reportUnsent(DeployRequest request, RequestContext context) {
		List<String> names = request.extras()
			.data()
			.valueStream()
			.filter((name) -> request.origin().isRemote())
			.map((name) -> name.asString(""))
			.toList();
		String folder = this.plan.layout().folder();
		List<String> inside = names.stream().filter((name) -> !UnixPaths.isIn(name, List.of(".."))).toList();
		List<String> missing = new ArrayList<>(
				inside.isEmpty() ? inside : this.files.findMissing(folder, inside, context));
		names.stream().filter((name) -> !inside.contains(name)).filter((name) -> {
			String path = UnixPaths.resolve(folder, name);
			return !this.files
				.findMissing(UnixPaths.parent(path), List.of(path.substring(path.lastIndexOf('/') + 1)), context)
				.isEmpty();
		}).forEach(missing::add);
		if (!missing.isEmpty()) {
			this.plan.findings()
				.report(FindingKind.UNDELIVERED_FILE, "A service would get an empty folder in the place of your "
						+ String.join(", ", missing)
						+ ", because a folder that a service may write to is not sent: add :ro to its mounts, or copy it to "
						+ this.plan.layout().folder() + " on " + this.project.node() + ".");
		}
	}

	/**
	 * Objects if sent files would take the place of a path of the host to which a service
	 * could write.
	 */
	private void reportHidden() {
		this.plan.model()
			.allServices()
			.forEach((service) -> this.plan.containers()
				.getOrDefault(service.name(), List.of())
				.stream()
				.flatMap(ContainerSummary::mounts)
				.filter((had) -> had.isBind() && had.isWritable()
						&& service.mounts()
							.anyMatch((mount) -> mount.source().endsWith(FileVolume.KEY)
									&& mount.destination().equals(had.destination())))
				.forEach(
						(had) -> this.plan.findings()
							.report(FindingKind.EMPTY_STORAGE, "The service " + service.name()
									+ " would see your files in the place of " + had.source()
									+ ", where it could keep data: to keep that, mount it by this absolute path.")));
	}

	/** Finds the folder of the home that a service mounts at a path now. */
	private Optional<String> findSource(String service, String target) {
		return this.plan.containers()
			.getOrDefault(service, List.of())
			.stream()
			.filter((row) -> ProjectContainers.nodeOf(row).value().equals(this.project.node()))
			// a container that has never run has no data
			.filter((row) -> !row.status().equals("created"))
			.flatMap(ContainerSummary::mounts)
			.filter((mount) -> mount.isBind() && mount.destination().equals(target))
			.map(MountPoint::source)
			.findFirst();
	}

	/** Whether the compose files are gone from the folder of the last deploy. */
	private boolean hasLostFolder() {
		StoredProject stored = this.files.stored(this.project);
		return stored != null && stored.layout().hasFilesOnHost() && !this.plan.layout().hasFilesOnHost();
	}

	/** A mount whose new source is {@code folder + rest}. */
	private record Bind(String service, String former, String folder, String rest) {
	}

}
