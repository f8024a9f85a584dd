package com.deblox.dockermod.features.ingress;

import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;

/**
 * What the labels of a container ask for.
 *
 * @param owner its verified owner
 * @param sites its addresses; none if its labels do not count
 * @param mistake what is wrong with the labels, if anything
 */
record DomainLabels(String owner, List<SiteAddress> sites, int port, List<String> middlewares,
		@Nullable IngressException mistake) {

	static final DomainLabels NONE = new DomainLabels("", List.of(), 0, List.of(), null);

	private static final int LAST_PORT = 65_535;

	private static final int MOST_MIDDLEWARES = 10;

	/**
	 * Reads the labels. They do not count for the containers of {@code compose run},
	 * which inherit them from their service.
	 * @param isRequested whether a label comes from the create request, and not from the
	 * image
	 */
	static DomainLabels of(ContainerDetails container, Predicate<String> isRequested) {
		if (container.label(Labels.ONE_OFF).equalsIgnoreCase("true") || container.label(Labels.DOMAIN).isBlank()
				|| !isRequested.test(Labels.DOMAIN)) {
			return NONE;
		}
		try {
			List<String> middlewares = parseMiddlewares(container.label(Labels.MIDDLEWARES));
			if (!middlewares.isEmpty() && !isRequested.test(Labels.MIDDLEWARES)) {
				// to ignore it could publish a site without its password
				throw new IngressException("its label " + Labels.MIDDLEWARES + " comes from its image",
						"set it for the container, also if it is empty");
			}
			return new DomainLabels(container.owner(), parseSites(container.label(Labels.DOMAIN)),
					parsePort((container.hasLabel(Labels.PORT) && isRequested.test(Labels.PORT))
							? container.label(Labels.PORT)
							: exposedPort(container.config().path("ExposedPorts").propertyNames())),
					middlewares, null);
		}
		catch (IngressException ex) {
			return new DomainLabels(container.owner(), List.of(), 0, List.of(), ex);
		}
	}

	static List<SiteAddress> parseSites(String label) {
		try {
			return SiteAddress.parseAll(label);
		}
		catch (IllegalArgumentException ex) {
			throw new IngressException("its label " + Labels.DOMAIN + " is wrong, because " + ex.getMessage(),
					"write it as in shop.example.com,example.com/shop, without https://, * or _, and put a port into the label "
							+ Labels.PORT);
		}
	}

	static List<String> parseMiddlewares(String label) {
		List<String> names = label.isBlank() ? List.of()
				: Stream.of(label.split(",", MOST_MIDDLEWARES + 1)).map(String::strip).toList();
		if (names.size() > MOST_MIDDLEWARES || !names.stream().allMatch(Middleware::isName)) {
			throw new IngressException("its label " + Labels.MIDDLEWARES + " is wrong",
					"write up to " + MOST_MIDDLEWARES + " names, as in office,password");
		}
		return names;
	}

	static String exposedPort(Collection<String> exposed) {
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

	static int parsePort(String label) {
		String text = label.strip().replaceFirst("/tcp$", "");
		if (!text.matches("[1-9][0-9]{0,4}") || Integer.parseInt(text) > LAST_PORT) {
			throw new IngressException("\"" + BadRequests.shown(text) + "\" is no port",
					"set the label " + Labels.PORT + " to a number from 1 to " + LAST_PORT);
		}
		return Integer.parseInt(text);
	}
}
