package com.deblox.dockermod.features.backups.images;

import java.io.InputStream;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.SavedContainer;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.core.provisioning.ImageSupply;
import com.deblox.dockermod.core.provisioning.PullResponse;
import com.deblox.dockermod.core.provisioning.RegistryLogins;
import com.deblox.dockermod.core.rights.ImageResolver;
import com.deblox.dockermod.features.backups.unpacked.RestoreRun;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.ProjectStarts;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.updates.Registries;
import org.jspecify.annotations.Nullable;

/**
 * Records the images of a backup's containers, and fetches the same images for a restore,
 * because a newer version may not read the data. It never moves an existing tag, because
 * other projects may use it.
 */
public record BackupImages(ImageSupply.Sources sources, RegistryLogins logins, Registries registries,
		ImageResolver names, DataHosts hosts) {

	/**
	 * Describes containers for the manifest. It asks all hosts for the digests, because
	 * an image that was copied between hosts has none that a registry knows.
	 */
	public List<SavedContainer> describe(List<ContainerDetails> containers) {
		Map<String, List<String>> digests = new HashMap<>();
		return containers.stream()
			.map((container) -> describeOne(container,
					digests.computeIfAbsent(container.imageId(),
							(id) -> find(id).stream().flatMap(ImageDetails::digests).distinct().toList())))
			.toList();
	}

	/**
	 * Returns the files of the images that came from no registry, and lists them in a
	 * manifest.
	 */
	public InputStream save(List<SavedContainer> containers, BackupManifest manifest, Consumer<String> errors) {
		Map<String, DataHost> images = new TreeMap<>();
		Set<String> seen = new HashSet<>();
		for (SavedContainer container : containers) {
			if (!container.service().isEmpty() && !container.imageId().isEmpty() && seen.add(container.imageId())
					&& isLocal(container)) {
				findHolder(container.imageId()).ifPresentOrElse((host) -> images.put(container.imageId(), host),
						() -> errors.accept("The backup lacks the image of " + container.name()
								+ ", because no host has all of it any more: deploy the project again, or leave the images out (--no-images)."));
			}
		}
		manifest.addImages(images.keySet());
		return new ImageFiles(images);
	}

	/**
	 * The containerd store also gives a built image a digest. In doubt, the image is
	 * saved.
	 */
	private boolean isLocal(SavedContainer container) {
		String tag = ImageReference.toTag(container.image());
		try {
			return container.digests().isEmpty() || ((tag != null)
					? this.registries.isLocal(tag, RequestContext.ofNode()) : !container.image().contains("@"));
		}
		catch (EngineException ex) {
			return true;
		}
	}

	private Optional<DataHost> findHolder(String id) {
		return inspect(id).stream()
			.filter((response) -> Stream.ofNullable(response.json())
				.anyMatch((json) -> !new ImageDetails(json).isPartial()))
			.flatMap((response) -> Stream.ofNullable(response.node()))
			.max(Comparator.comparing(this.sources.nodes().self()::equals))
			.map((node) -> this.hosts.open(node, RequestContext.ofNode()));
	}

	/** Reports the images that a restore could get nowhere, without a pull. */
	public void preview(RestoreRun run) {
		List<String> hollow = run.manifest()
			.images()
			.stream()
			.filter((id) -> !ImageFiles.isWhole(id, run.unpacked()))
			.toList();
		run.request()
			.containers()
			.stream()
			.filter((one) -> !one.imageId().isEmpty()
					&& (isSaved(one, run) ? hollow.contains(one.imageId()) : one.digests().isEmpty())
					&& find(one.imageId()).isEmpty())
			.forEach((one) -> run.report().fail(lost(one)));
	}

	private static boolean isSaved(SavedContainer container, RestoreRun run) {
		return run.manifest().images().contains(container.imageId());
	}

	private static String lost(SavedContainer container) {
		return "Neither the archive, a host nor a registry has the image " + container.image() + " that "
				+ container.name() + " had at the time of the backup ("
				+ container.digests().stream().findFirst().orElse(container.imageId())
				+ "), so it can have another version now: check that it reads its data. If the service "
				+ container.service() + " does not start, build or load " + container.image()
				+ ", and deploy the project.";
	}

	/**
	 * Provides the images of a backup, and returns a name for that of each service,
	 * unless it is lost.
	 */
	public Map<String, String> provide(RestoreRun run, ComposeModel model, Caller owner) {
		Map<String, String> images = new HashMap<>();
		Set<String> services = new HashSet<>(model.services().keySet());
		services.addAll(model.tasks().keySet());
		for (SavedContainer container : run.request().containers()) {
			if (container.imageId().isEmpty() || !services.remove(container.service())) {
				continue;
			}
			String image = provide(container, run);
			String inFile = model.tasks().getOrDefault(container.service(), model).imageOf(container.service());
			if (image == null) {
				run.report().fail(lost(container));
				continue;
			}
			images.put(container.service(), image.equals(this.names.find(inFile, owner)) ? inFile : image);
			if (!image.equals(container.image())) {
				run.report()
					.warn(container.image() + " is another image now than in the backup, so the service "
							+ container.service() + " gets " + image + ", until you apply the project again.");
			}
		}
		return images;
	}

	private @Nullable String provide(SavedContainer container, RestoreRun run) {
		List<ImageDetails> named = find(container.image());
		if (!named.isEmpty() && named.stream().allMatch(container::hadImage)) {
			return container.image();
		}
		DataHost self = run.unpacked().host();
		boolean isSaved = isSaved(container, run);
		String image = isSaved ? load(container, run)
				: container.digests().stream().filter((each) -> pull(each, self.name())).findFirst().orElse(null);
		if (image == null) {
			// as for an image that an earlier deploy has built
			return find(container.imageId()).stream()
				.map((kept) -> kept.tags().stream().findFirst().orElse(kept.id()))
				.findFirst()
				.orElse(null);
		}
		if (ImageReference.toTag(container.image()) == null || (!named.isEmpty() && !isSaved)) {
			return image;
		}
		if (!named.isEmpty() && named.stream().allMatch((one) -> one.id().equals(image))) {
			return container.image();
		}
		ImageReference name = ImageReference.parse(container.image());
		String tag = named.isEmpty() ? name.tag() : ProjectStarts.keptTag(self.client().image(image).id());
		self.client().post(DockerPath.of("images", image, "tag").with("repo", name.name()).with("tag", tag), null);
		return named.isEmpty() ? container.image() : name.name() + ":" + tag;
	}

	/** One image must not keep the data of the other services from coming back. */
	private static @Nullable String load(SavedContainer container, RestoreRun run) {
		try {
			return ImageFiles.load(container.imageId(), run.unpacked());
		}
		catch (DaemonError ex) {
			run.report()
				.warn(run.unpacked().host().name() + " cannot load the archive's image " + container.image() + ": "
						+ ex.getMessage());
			return null;
		}
	}

	/** Asks all hosts for an image. */
	public List<ImageDetails> find(String name) {
		return inspect(name).stream()
			.flatMap((response) -> Stream.ofNullable(response.json()))
			.map(ImageDetails::new)
			.toList();
	}

	private List<NodeResponse> inspect(String name) {
		EngineRequest inspect = EngineRequest.of("GET", ImageDetails.withManifests(name), RequestContext.ofNode(),
				this.sources.deadlines().quick());
		return this.sources.fanOut().askNames(this.sources.nodes().up(), inspect);
	}

	private boolean pull(String digest, NodeName node) {
		EngineRequest pull = EngineRequest.of("POST", DockerPath.of("images", "create").with("fromImage", digest),
				RequestContext.ofNode(), this.sources.deadlines().pull());
		String login = this.logins.find(digest);
		return PullResponse.failureOf(this.sources.fanOut()
			.askOne(node, (login != null) ? pull.withHeader(EngineRequest.REGISTRY_AUTH, login) : pull)) == null;
	}

	private static SavedContainer describeOne(ContainerDetails container, List<String> digests) {
		return new SavedContainer(container.name(), Project.isOneOff(container) ? "" : container.label(Labels.SERVICE),
				container.label(Labels.NUMBER), container.isRunningOrRestarting(), container.imageName(),
				container.imageId(), digests,
				container.mounts()
					.filter((mount) -> mount.isVolume() && DockerFormat.isId(mount.name()))
					.collect(Collectors.toMap(MountPoint::destination, MountPoint::name)));
	}

}
