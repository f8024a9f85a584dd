package com.deblox.dockermod.features.moves;

import java.util.List;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.HostConfig;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.Sharing;
import com.deblox.dockermod.core.recreation.ContainerBuilder;
import com.deblox.dockermod.core.recreation.CreateRecord;
import com.deblox.dockermod.core.recreation.SpecDiff;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperContainer;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates a trial container at the target, compares it with the original, and removes it.
 * The move thus finds a refused or dropped setting before it stops the source. The trial
 * never runs, and has no labels, mounts or networks that would touch other objects.
 *
 * @param work the id of the move
 */
record TrialCreate(DataHost target, String work) {

	private static final List<String> OF_OTHERS = List.of("Binds", "Mounts", "VolumesFrom", "Links", "ContainerIDFile",
			"RestartPolicy");

	/**
	 * Creates, compares and removes one container.
	 * @param container the inspected container of the source
	 * @param record its description, with the names that the target has for its images
	 * @return the differences, or an empty string
	 */
	String run(ContainerDetails container, CreateRecord record) {
		ObjectNode spec = record.spec().deepCopy().remove(List.of("NetworkingConfig", "MacAddress", "Volumes"));
		spec.putObject("Labels").put(Labels.HELPER, this.work).put(Caller.OWNER, "");
		ObjectNode hostConfig = spec.withObjectProperty("HostConfig").remove(OF_OTHERS);
		Sharing.MODES.stream()
			.filter((mode) -> hostConfig.path(mode).asString("").startsWith(Sharing.OF_CONTAINER))
			.forEach(hostConfig::remove);
		if (!new HostConfig(hostConfig).networkMode().equals("host")) {
			hostConfig.put("NetworkMode", "none");
		}
		// Mount a tmpfs at each path, or Docker would fill the image's volumes.
		container.mounts()
			.map(MountPoint::destination)
			.forEach((path) -> hostConfig.withArrayProperty("Mounts")
				.addObject()
				.put("Type", "tmpfs")
				.put("Target", path));
		HelperContainer helper = HelperContainer.of(this.target, this.work,
				"trial-" + container.id().substring(0, DockerFormat.SHORT_ID));
		try (helper) {
			String id = new ContainerBuilder(this.target.client()).create(helper.name(), record.withSpec(spec));
			return new SpecDiff(container, record.spec()).allow(spec)
				.allowAll("Labels", "Mounts", "Networks", "Volumes")
				.find(this.target.client().inspect(id));
		}
		catch (DaemonError ex) {
			throw new DaemonError(ex.status(),
					this.target.name() + " cannot create " + container.name() + ": " + ex.getMessage());
		}
	}

}
