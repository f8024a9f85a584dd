package com.deblox.dockermod.features.ingress.checks;

import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.deploys.extensions.OpenPort;
import com.deblox.dockermod.features.ingress.sites.DomainLabels;
import com.deblox.dockermod.features.ingress.sites.Middleware;
import com.deblox.dockermod.features.ingress.store.IngressStore;

/**
 * Finds the sites behind a password or an allow list that also publish a port on all
 * addresses, where no proxy protects them.
 */
public record OpenSiteCheck(IngressStore store) implements FeatureCheck {

	@Override
	public void checkPlan(Planned deploy) {
		deploy.model()
			.allServices()
			.filter((service) -> service.replicas() > 0 && !service.label(Labels.DOMAIN).isBlank())
			.filter(this::isProtected)
			.flatMap(OpenPort::allOf)
			.forEach((port) -> port.report(deploy.findings(),
					"everybody can reach it without the password or the allow list of its site"));
	}

	private boolean isProtected(ComposeService service) {
		return DomainLabels.routesIn(service.json().path("labels"))
			.stream()
			.flatMap((route) -> route.middlewares().stream())
			.anyMatch((name) -> Middleware.protects(this.store.middleware(name)));
	}

}
