package com.deblox.dockermod.features.deploys;

import java.util.List;

import com.deblox.dockermod.core.networks.BrokenPaths;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;

/**
 * Tells of a service that can run only on a host whose containers do not reach the
 * others.
 */
record CutOffHostsCheck(ServicePlacement services, BrokenPaths paths) implements FeatureCheck {

	@Override
	public void checkPlan(Planned deploy) {
		if (this.paths.reports().isEmpty()) {
			return;
		}
		deploy.model()
			.allServices()
			.filter((service) -> service.replicas() > 0 && deploy.isNewVersion().test(service.name()))
			.forEach((service) -> this.services.findCutOff(service, deploy.model(), deploy.project())
				.forEach((host, reason) -> {
					// a fix must still reach a service that runs there already
					boolean runsAlready = !deploy.containers().getOrDefault(service.name(), List.of()).isEmpty();
					deploy.findings()
						.objectOrWarn(!runsAlready,
								"The service " + service.name() + " can run only on " + host + ", but " + reason + ".");
				}));
	}

	/** A restore brings data back, wherever it can run. */
	@Override
	public boolean checksRestores() {
		return false;
	}

}
