package com.deblox.dockermod.features.ingress;

import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;

/**
 * Adds a warning to the response to a create whose labels for a domain cannot work.
 * Clients print it.
 */
public final class LabelWarnings implements EngineFilter {

	/** Labels that people write by mistake. */
	public static final List<String> MISSPELLED = List.of("dockermod.domains", "dockermod.middleware");

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("POST /containers/create");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		return DockerFormat.withWarnings(next.execute(request),
				find(DockerObject.of(DockerFormat.readLeniently(request.body()))));
	}

	static List<String> find(DockerObject spec) {
		List<String> warnings = new ArrayList<>();
		MISSPELLED.stream()
			.filter(spec::hasLabel)
			.forEach((label) -> warnings.add("The label " + label + " has no effect: write " + Labels.DOMAIN
					+ " for domains, and " + Labels.MIDDLEWARES + " for middlewares."));
		try {
			if (!spec.label(Labels.DOMAIN).isBlank()) {
				DomainLabels.parseSites(spec.label(Labels.DOMAIN));
				DomainLabels.parseMiddlewares(spec.label(Labels.MIDDLEWARES));
				if (spec.hasLabel(Labels.PORT)) {
					DomainLabels.parsePort(spec.label(Labels.PORT));
				}
			}
		}
		catch (IngressException ex) {
			warnings.add("The container gets no requests, because " + ex.getMessage() + ".");
		}
		return warnings;
	}

}
