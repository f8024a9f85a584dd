package com.deblox.dockermod.features.backups;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.core.provisioning.ImageSupply;
import com.deblox.dockermod.core.provisioning.PullResponse;
import com.deblox.dockermod.core.provisioning.RegistryLogins;
import com.deblox.dockermod.features.helpers.DataHost;

/**
 * Records the images of a backup's containers, and fetches the same images for a restore,
 * because a newer version may not read the data. It never moves an existing tag, because
 * other projects may use it.
 */
record BackupImages(ImageSupply.Sources sources, RegistryLogins logins) {

	/**
	 * Describes containers for the manifest. It asks all hosts for the digests, because
	 * an image that was copied between hosts has none that a registry knows.
	 */
	List<SavedContainer> describe(List<ContainerDetails> containers) {
		Map<String, List<String>> digests = new HashMap<>();
		return containers.stream()
			.map((container) -> SavedContainer.of(container,
					digests.computeIfAbsent(container.imageId(),
							(id) -> find(id).stream().flatMap(ImageDetails::digests).distinct().toList())))
			.toList();
	}

	/**
	 * Provides the image of a container for this host.
	 * @param fail gets a message if no registry has the saved image
	 * @return its name, or its digest if the name means another image now
	 */
	String provide(SavedContainer container, DataHost self, Consumer<String> fail) {
		List<ImageDetails> named = find(container.image());
		if (!named.isEmpty() && named.stream().allMatch(container::hadImage)) {
			return container.image();
		}
		String digest = container.digests().stream().filter((each) -> pull(each, self.name())).findFirst().orElse(null);
		Optional<String> kept = (digest != null) ? Optional.empty()
				: find(container.imageId()).stream().flatMap((image) -> image.tags().stream()).findFirst();
		if (kept.isPresent()) {
			// as for an image that an earlier deploy has built
			return kept.get();
		}
		if (digest == null) {
			fail.accept("No registry has given the image " + container.image() + " that " + container.name()
					+ " had at the time of the backup ("
					+ container.digests().stream().findFirst().orElse(container.imageId())
					+ "), so it can have another version now: check that it reads its data.");
			return container.image();
		}
		if (!named.isEmpty() || ImageReference.toTag(container.image()) == null) {
			return digest;
		}
		ImageReference name = ImageReference.parse(container.image());
		self.client()
			.post(DockerPath.of("images", digest, "tag").with("repo", name.name()).with("tag", name.tag()), null);
		return container.image();
	}

	/** Asks all hosts for an image. */
	List<ImageDetails> find(String name) {
		EngineRequest inspect = EngineRequest.of("GET", DockerPath.of("images", name, "json"), RequestContext.ofNode(),
				this.sources.deadlines().quick());
		return this.sources.fanOut()
			.askNames(this.sources.nodes().up(), inspect)
			.stream()
			.flatMap((response) -> Stream.ofNullable(response.json()))
			.map(ImageDetails::new)
			.toList();
	}

	private boolean pull(String digest, NodeName node) {
		EngineRequest pull = EngineRequest.of("POST", DockerPath.of("images", "create").with("fromImage", digest),
				RequestContext.ofNode(), this.sources.deadlines().pull());
		String login = this.logins.find(digest);
		return PullResponse.failureOf(this.sources.fanOut()
			.askOne(node, (login != null) ? pull.withHeader(EngineRequest.REGISTRY_AUTH, login) : pull)) == null;
	}

}
