package com.deblox.dockermod.features.deploys;

import com.deblox.dockermod.base.findings.FindingKind;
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
			.filter((service) -> service.replicas() > 0)
			.forEach((service) -> this.services.findCutOff(service, deploy.model(), deploy.project())
				.forEach((host, reason) -> deploy.findings()
					.report(FindingKind.CUT_OFF_HOST,
							"The service " + service.name() + " can run only on " + host + ", but " + reason + ".")));
	}

	/** A restore brings data back, wherever it can run. */
	@Override
	public boolean checksRestores() {
		return false;
	}

}
