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
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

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
				findWeakerRoutes(spec.labels(), stored).forEach(warnings::add);
				new LostProtections(stored).findBypasses(spec.labels()).forEach(warnings::add);
				ForeignLabels.findLostProtection(spec.labels(), stored)
					.ifPresent((lost) -> warnings.add("The container has a domain, and " + lost.getMessage() + "."));
			}
		}
		catch (IngressException ex) {
			warnings.add("The container gets no requests, because " + ex.getMessage() + ".");
		}
		return warnings;
	}

	/**
	 * Finds the named routes that lose a password or an allow list, and get no other one.
	 * A route without middlewares is open on purpose.
	 */
	static Stream<String> findWeakerRoutes(JsonNode labels, Function<String, @Nullable Middleware> stored) {
		List<DomainLabels.Route> routes = DomainLabels.routesIn(labels);
		Function<DomainLabels.Route, Stream<Middleware>> protections = (route) -> route.middlewares()
			.stream()
			.flatMap((name) -> Stream.ofNullable(stored.apply(name)))
			.filter(Middleware::protects);
		return routes.stream()
			.filter((route) -> !route.middlewares().isEmpty())
			.flatMap((route) -> protections.apply(routes.getFirst())
				.filter((lost) -> protections.apply(route).noneMatch((own) -> own.type().equals(lost.type())))
				.map((lost) -> route.site() + " is not behind " + lost.name()
						+ ", because the middlewares of a named route replace the others: to keep it, write "
						+ lost.name() + "," + String.join(",", route.middlewares()) + "."));
	}

}
