package com.deblox.dockermod.features.ingress.sites;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.SiteLabels;
import com.deblox.dockermod.features.ingress.probes.ProtocolProbe;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * What the labels of a container ask for.
 *
 * @param owner its verified owner
 * @param routes one for each address; none if its labels do not count
 * @param mistake what is wrong with the labels, if anything
 * @param named the addresses that can be read, also if there is a mistake
 */
public record DomainLabels(String owner, List<Route> routes, @Nullable IngressException mistake,
		List<SiteAddress> named) {

	public static final DomainLabels NONE = new DomainLabels("", List.of(), null, List.of());

	private static final int LAST_PORT = 65_535;

	private static final int MOST_MIDDLEWARES = 10;

	/** Each can take one of the route ports of its host. */
	private static final int MOST_NAMES = 10;

	/**
	 * Reads the labels. They do not count for the containers of {@code compose run},
	 * which inherit them from their service.
	 * @param isRequested whether a label comes from the create request, and not from the
	 * image
	 */
	public static DomainLabels of(ContainerDetails container, Predicate<String> isRequested) {
		if (container.label(Labels.ONE_OFF).equalsIgnoreCase("true") || container.label(Labels.DOMAIN).isBlank()
				|| !isRequested.test(Labels.DOMAIN)) {
			return NONE;
		}
		try {
			Map<String, String> labels = select(container.labels());
			for (String label : List.copyOf(labels.keySet())) {
				if (!isRequested.test(label)) {
					labels.remove(label);
					if (label.startsWith(Labels.MIDDLEWARES) && !container.label(label).isBlank()) {
						// to ignore it could publish a site without its password
						throw new IngressException("its label " + BadRequests.shown(label) + " comes from its image",
								"set it for the container, also if it is empty");
					}
				}
			}
			List<Route> routes = parse(labels, container.config().path("ExposedPorts").propertyNames());
			return new DomainLabels(container.owner(), routes, null, routes.stream().map(Route::site).toList());
		}
		catch (IngressException ex) {
			return new DomainLabels(container.owner(), List.of(), ex, readableSites(container, isRequested));
		}
	}

	private static List<SiteAddress> readableSites(ContainerDetails container, Predicate<String> isRequested) {
		return container.labels()
			.propertyNames()
			.stream()
			.filter((label) -> SiteLabels.includes(label) && label.startsWith(Labels.DOMAIN))
			.limit(MOST_NAMES + 1)
			.filter(isRequested)
			.flatMap((label) -> SiteAddress.readableIn(container.label(label)))
			.distinct()
			.limit(SiteAddress.MOST)
			.toList();
	}

	public List<SiteAddress> sites() {
		return this.routes.stream().map(Route::site).toList();
	}

	/** Returns the labels for domains among those of a container or a service. */
	public static Map<String, String> select(JsonNode labels) {
		Map<String, String> selected = new TreeMap<>();
		labels.propertyNames()
			.stream()
			.filter(SiteLabels::includes)
			.forEach((label) -> selected.put(label, labels.path(label).asString("")));
		if (selected.size() > (MOST_NAMES + 1) * SiteLabels.ALL.size()
				|| suffixesIn(selected).size() > MOST_NAMES + 1) {
			throw new IngressException("it has more than " + MOST_NAMES + " named routes",
					"give one route several domains");
		}
		return selected;
	}

	private static List<String> suffixesIn(Map<String, String> labels) {
		return labels.entrySet()
			.stream()
			.filter((label) -> label.getKey().startsWith(Labels.DOMAIN) && !label.getValue().isBlank())
			.map((label) -> label.getKey().substring(Labels.DOMAIN.length()))
			.toList();
	}

	/** Returns the addresses that an empty label of middlewares opens on purpose. */
	public static List<SiteAddress> openedIn(JsonNode labels) {
		Map<String, String> own = routesIn(labels).isEmpty() ? Map.of() : select(labels);
		List<SiteAddress> opened = new ArrayList<>();
		for (String suffix : own.isEmpty() ? List.<String>of() : suffixesIn(own)) {
			String middlewares = own.getOrDefault(Labels.MIDDLEWARES + suffix, own.get(Labels.MIDDLEWARES));
			if (middlewares != null && middlewares.isBlank()) {
				opened.addAll(parseSites(Label.find(own, Labels.DOMAIN, suffix)));
			}
		}
		return opened;
	}

	/** Returns the routes without their default ports, or none if a label is wrong. */
	public static List<Route> routesIn(JsonNode labels) {
		try {
			return parse(select(labels), null);
		}
		catch (IngressException ex) {
			return List.of();
		}
	}

	/**
	 * Reads selected labels. A named route takes what it lacks from the labels without a
	 * name.
	 * @param exposed the exposed ports. If they are not known, the default port is 0
	 */
	public static List<Route> parse(Map<String, String> labels, @Nullable Collection<String> exposed) {
		Map<SiteAddress, Route> routes = new LinkedHashMap<>();
		for (String suffix : suffixesIn(labels)) {
			Function<String, Label> label = (plain) -> Label.find(labels, plain, suffix);
			List<SiteAddress> sites = parseSites(label.apply(Labels.DOMAIN));
			List<String> middlewares = parseMiddlewares(label.apply(Labels.MIDDLEWARES));
			int port = parsePort(label.apply(Labels.PORT), exposed);
			Replica.Options options = new Replica.Options(label.apply(Labels.SCHEME).oneOf(ProtocolProbe.SCHEMES),
					Boolean.parseBoolean(label.apply(Labels.STICKY).oneOf(List.of("false", "true"))));
			for (SiteAddress site : sites) {
				if (routes.put(site, new Route(site, port, middlewares, options)) != null) {
					throw new IngressException("two of its labels name " + site, "keep it in one");
				}
			}
		}
		if (routes.size() > SiteAddress.MOST) {
			throw new IngressException("it has more than " + SiteAddress.MOST + " domains", "remove some");
		}
		return List.copyOf(routes.values());
	}

	private static List<SiteAddress> parseSites(Label label) {
		try {
			return SiteAddress.parseAll(label.value());
		}
		catch (IllegalArgumentException ex) {
			throw new IngressException("its label " + label.name() + " is wrong, because " + ex.getMessage(),
					"write it as in shop.example.com,example.com/shop,*.shop.example.com, without https:// or _, and put a port into the label "
							+ Labels.PORT + ". For a second port, add " + Labels.DOMAIN + ".NAME and " + Labels.PORT
							+ ".NAME");
		}
	}

	private static List<String> parseMiddlewares(Label label) {
		List<String> names = label.value().isEmpty() ? List.of()
				: Stream.of(label.value().split(",", MOST_MIDDLEWARES + 1)).map(String::strip).toList();
		if (names.size() > MOST_MIDDLEWARES || !names.stream().allMatch(Middleware::isName)) {
			throw new IngressException("its label " + label.name() + " is wrong",
					"write up to " + MOST_MIDDLEWARES + " names, as in office,password");
		}
		return names;
	}

	private static String exposedPort(Collection<String> exposed) {
		List<String> ports = exposed.stream()
			.map((port) -> port.replace("/tcp", ""))
			.filter((port) -> !port.contains("/"))
			.distinct()
			.toList();
		if (ports.size() != 1) {
			throw new IngressException("it exposes " + (ports.isEmpty() ? "no port" : "several ports"),
					"name its HTTP port in the label " + Labels.PORT);
		}
		return ports.getFirst();
	}

	private static int parsePort(Label label, @Nullable Collection<String> exposed) {
		if (label.value().isEmpty()) {
			return (exposed != null) ? parsePort(new Label(label.name(), exposedPort(exposed)), List.of()) : 0;
		}
		String text = label.value().replaceFirst("/tcp$", "");
		if (!text.matches("[1-9][0-9]{0,4}") || Integer.parseInt(text) > LAST_PORT) {
			throw new IngressException("\"" + BadRequests.shown(text) + "\" is no port",
					"set the label " + label.name() + " to a number from 1 to " + LAST_PORT);
		}
		return Integer.parseInt(text);
	}

	/** How the requests for one address reach a container. */
	public record Route(SiteAddress site, int port, List<String> middlewares, Replica.Options options) {
	}

	private record Label(String name, String value) {

		static Label find(Map<String, String> labels, String plain, String suffix) {
			String name = labels.containsKey(plain + suffix) ? plain + suffix : plain;
			return new Label(BadRequests.shown(name), labels.getOrDefault(name, "").strip());
		}

		/** The first value is the default. */
		String oneOf(List<String> values) {
			String chosen = this.value.isEmpty() ? values.getFirst() : this.value.toLowerCase(Locale.ROOT);
			if (!values.contains(chosen)) {
				throw new IngressException("its label " + this.name + " is wrong",
						"write " + String.join(" or ", values)
								+ (chosen.equals("grpc") ? ", which is for gRPC without TLS" : ""));
			}
			return chosen;
		}

	}
}
