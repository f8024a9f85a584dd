package com.deblox.dockermod.features.updates;

import java.util.List;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.recreation.ReplacesLabel;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds the values that a container has inherited from its image. The containerd store
 * shows no values for a pulled image if an earlier load brought one of its layers. Docker
 * still gives them to new containers, so this class reads them from a sample container
 * that it never starts.
 */
final class ImageDefaults {

	private static final String LABELS = "Labels";

	private ImageDefaults() {
	}

	/**
	 * Returns at least the {@code Config} of the image of a container, unless the host
	 * has lost the image.
	 */
	static ImageDetails of(ContainerDetails container, EngineClient client) {
		ImageDetails image = client.findImageOf(container);
		if (!image.json().has("RootFS") || !image.json().path("RootFS").isEmpty()) {
			return image;
		}
		String id = createSample(container, client);
		try {
			ContainerDetails sample = client.inspect(id);
			sample.config().withObjectProperty(LABELS).remove(List.of(Caller.OWNER, Labels.REPLACES));
			return new ImageDetails(sample.json());
		}
		finally {
			client.removeWithVolumes(id);
		}
	}

	/**
	 * Creates the sample with the name and label of an update's new container, so that
	 * {@link RecreationRecovery} removes it after a crash.
	 */
	private static String createSample(ContainerDetails container, EngineClient client) {
		ObjectNode spec = JsonNodeFactory.instance.objectNode().put("Image", container.imageId());
		JsonNode policy = container.restartPolicy();
		new ReplacesLabel(container.id(), container.name(), container.isRunning(), policy, policy, List.of())
			.write(spec);
		String owner = container.owner();
		if (!owner.isEmpty()) {
			Provenance.writeOwner(owner, spec);
		}
		String name = TemporaryName.NEW.of(container.name());
		try {
			return client.create(name, spec);
		}
		catch (DaemonError ex) {
			if (!ex.getMessage().contains("command specified")) {
				throw ex;
			}
			spec.putArray("Cmd").add(name);
			return client.create(name, spec);
		}
	}

}
