package com.deblox.dockermod.features.deploys.oneoffs;

import java.util.List;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.extensions.DatabaseMounts;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;

/**
 * Refuses a deploy that would start a database while a one-off container can write to its
 * files. The {@link DatabaseGuard} leaves that access to a repair, and to a container
 * that has started before the database had one.
 */
record WriterCheck(DatabaseGuard guard, DatabaseMounts mounts) implements FeatureCheck {

	@Override
	public void checkPlan(Planned deploy) {
		for (ContainerDetails oneOff : this.guard.findOneOffs(deploy.project())) {
			deploy.model()
				.allServices()
				.filter((service) -> starts(service, deploy) && canWrite(oneOff, service, deploy))
				.findFirst()
				.ifPresent((database) -> {
					throw new EngineException(ErrorCode.CONFLICT, null, "The one-off container " + oneOff.name()
							+ " can write to the files of " + database.name()
							+ ", and a second server there can destroy a database: wait for its end, or run 'docker stop "
							+ oneOff.name() + "'");
				});
		}
	}

	private static boolean starts(ComposeService service, Planned deploy) {
		return service.replicas() > 0 && deploy.containers()
			.getOrDefault(service.name(), List.of())
			.stream()
			.noneMatch((replica) -> replica.status().equals("running"));
	}

	private boolean canWrite(ContainerDetails oneOff, ComposeService service, Planned deploy) {
		ReadOnlyMounts access = new ReadOnlyMounts(oneOff.hostConfig().asObject());
		return this.mounts
			.find(service, deploy.images().apply(deploy.model().imageOf(service.name())),
					oneOff.label(Labels.SERVICE).equals(service.name()))
			.anyMatch((mount) -> access.reaches(placeOf(mount, deploy.model())));
	}

	private static String placeOf(ComposeMount mount, ComposeModel model) {
		return UnixPaths
			.clean(mount.isBind() ? mount.source() : model.volume(mount.source()).name() + "/" + mount.subpath());
	}

}
