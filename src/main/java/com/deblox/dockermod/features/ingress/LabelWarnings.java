package com.deblox.dockermod.features.ingress;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.ingress.checks.LostProtections;
import com.deblox.dockermod.features.ingress.sites.DomainLabels;
import com.deblox.dockermod.features.ingress.sites.ForeignLabels;
import com.deblox.dockermod.features.ingress.sites.IgnoredLabels;
import com.deblox.dockermod.features.ingress.sites.IngressException;
import com.deblox.dockermod.features.ingress.sites.Middleware;
import com.deblox.dockermod.features.ingress.store.IngressStore;
import org.jspecify.annotations.Nullable;

/**
 * Adds a warning to the response to a create whose labels for a domain cannot work.
 * Clients print it.
 */
public final class LabelWarnings implements EngineFilter {

	private final IngressStore store;

	LabelWarnings(IngressStore store) {
		this.store = store;
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("POST /containers/create");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		return DockerFormat.withWarnings(next.execute(request),
				find(DockerObject.of(DockerFormat.readLeniently(request.body())), this.store::middleware));
	}

	static List<String> find(DockerObject spec, Function<String, @Nullable Middleware> stored) {
		List<String> warnings = new ArrayList<>();
		IgnoredLabels ignored = new IgnoredLabels(spec.labels(), "");
		Stream.of(ignored.findWrongNumber(), ignored.findIncomplete(), ignored.findUnknown(true))
			.flatMap(Function.identity())
			.forEach(warnings::add);
		try {
			if (!spec.label(Labels.DOMAIN).isBlank()) {
				DomainLabels.parse(DomainLabels.select(spec.labels()), null);
				LostProtections protections = new LostProtections(stored);
				protections.findWeakerRoutes(spec.labels()).forEach(warnings::add);
				protections.findBypasses(spec.labels()).forEach(warnings::add);
				ForeignLabels.findLostProtection(spec.labels(), stored)
					.ifPresent((lost) -> warnings.add("The container has a domain, and " + lost.getMessage() + "."));
			}
		}
		catch (IngressException ex) {
			warnings.add("The container gets no requests, because " + ex.getMessage() + ".");
		}
		return warnings;
	}

}
