package com.deblox.dockermod.features.deploys.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.containers.DeployImages;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.request.DeployRequest;
import com.deblox.dockermod.features.projectfiles.Origin;
import org.jspecify.annotations.Nullable;

/**
 * Finds the services that keep their image because they keep data. A new version can
 * change that data, and no rollback undoes this. So only their {@code image} line, their
 * {@code pull_policy}, an option or a build gives them another, whoever pulls their tag.
 *
 * @param last the last deploy that has succeeded
 */
record KeptImages(DeployRequest request, ComposeModel model, Map<String, List<ContainerSummary>> existing,
		@Nullable Deploy last, ProjectContainers containers, DeployImages images, RequestContext context) {

	/** Returns the image of each such service. */
	Map<String, Deploy.Image> find() {
		Map<String, Deploy.Image> kept = new TreeMap<>();
		if (this.request.images().replacesKept() || this.request.origin() == Origin.BACKUP) {
			return kept;
		}
		List<ComposeService> all = Stream
			.concat(this.model.allServices(),
					this.model.tasks().entrySet().stream().map((task) -> task.getValue().service(task.getKey())))
			.toList();
		all.stream()
			.filter((service) -> service.has("image"))
			.collect(Collectors.groupingBy((service) -> ImageReference.asListed(service.image())))
			.values()
			.forEach((sharing) -> addKept(sharing, kept));
		return kept;
	}

	/** Decides for the services that name the same image. */
	private void addKept(List<ComposeService> sharing, Map<String, Deploy.Image> kept) {
		String name = sharing.getFirst().image();
		if (name.contains("@") || sharing.stream().anyMatch((service) -> service.has("build"))) {
			return;
		}
		ImageDetails ofTag = this.images.find(name, this.context);
		List<ComposeService> lasting = sharing.stream().filter(this::isLasting).toList();
		// the worker of a site must run the site's version
		boolean isSite = lasting.stream().anyMatch((service) -> !service.label(Labels.DOMAIN).isBlank());
		Map<String, Deploy.Image> found = new TreeMap<>();
		for (ComposeService service : lasting.isEmpty() ? sharing : lasting) {
			findCurrent(service, ofTag, isSite).ifPresent((image) -> found.put(service.name(), image));
		}
		if (found.isEmpty() || this.images.isLocal(name, this.context)) {
			return;
		}
		// a migration, a job or a new service with data can work on the same data
		Deploy.Image common = found.values().iterator().next();
		for (ComposeService service : sharing) {
			if (mayKeep(service) && !lasting.isEmpty()
					&& (isLasting(service) ? isNewWithData(service, ofTag)
							: DeployImages.keepsData(service, ofTag, isSite)
									|| lasting.stream().allMatch((other) -> found.containsKey(other.name())))) {
				kept.put(service.name(), common);
			}
		}
		kept.putAll(found);
	}

	private boolean isLasting(ComposeService service) {
		return this.model.service(service.name()).exists() && service.replicas() > 0
				&& !this.model.isNeeded(service.name(), Dependency.COMPLETED);
	}

	/** Whether a service is new, and mounts a volume or a folder of another one. */
	private boolean isNewWithData(ComposeService service, ImageDetails ofTag) {
		return !this.existing.containsKey(service.name()) && DeployImages.keepsData(service, ofTag, false)
				&& service.mounts()
					.filter(ComposeMount::hasSource)
					.anyMatch((own) -> this.model.allServices()
						.filter((other) -> !other.name().equals(service.name()))
						.flatMap(ComposeService::mounts)
						.anyMatch((mount) -> mount.source().equals(own.source())));
	}

	private boolean mayKeep(ComposeService service) {
		return !this.request.images().pinned().containsKey(service.name())
				&& List.of("missing", "if_not_present", "never")
					.contains(service.json().path("pull_policy").asString("missing"));
	}

	/** Finds the image that a service with data has got from its present line. */
	private Optional<Deploy.Image> findCurrent(ComposeService service, ImageDetails ofTag, boolean isSite) {
		if (!mayKeep(service)) {
			return Optional.empty();
		}
		Optional<Deploy.Image> recorded = Optional.ofNullable(this.last)
			.map((deploy) -> deploy.images().get(service.name()))
			.filter((image) -> isNamed(service, image.name()));
		ContainerSummary row = this.existing.getOrDefault(service.name(), List.of())
			.stream()
			.filter((one) -> !TemporaryName.isRetired(one.name()))
			.max(Comparator.comparingLong(ContainerSummary::created))
			.orElse(null);
		if (row == null) {
			// a removal leaves the volumes
			return recorded.filter((image) -> {
				ImageDetails had = this.images.find(image.id(), this.context);
				return (!had.isMissing() || image.findDigest().isPresent())
						&& DeployImages.keepsData(service, had.isMissing() ? ofTag : had, isSite);
			});
		}
		ImageDetails image = ofTag;
		String named = row.imageName();
		// a list shows the id once the tag has moved
		if (!ofTag.id().equals(row.imageId()) || ofTag.layers().isEmpty()) {
			ProjectContainers.Inspected inspected = this.containers.inspect(row, this.context);
			named = inspected.container().imageName();
			// a container also has the values that its host does not show of its image
			image = inspected.image().layers().isEmpty() ? new ImageDetails(inspected.container().json())
					: inspected.image();
		}
		if (!DeployImages.keepsData(service, image, isSite)) {
			return Optional.empty();
		}
		boolean hasLine = isNamed(service, named);
		return recorded.filter((had) -> had.id().equals(row.imageId()))
			.or(() -> Optional.of(new Deploy.Image(service.image(), row.imageId(), List.of()))
				.filter((own) -> hasLine));
	}

	private static boolean isNamed(ComposeService service, String image) {
		return !image.isEmpty() && ImageReference.asListed(image).equals(ImageReference.asListed(service.image()));
	}

}
