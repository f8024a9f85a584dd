package com.deblox.dockermod.features.ingress.sites;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Finds the labels with which the owner of a site has asked another proxy to protect it.
 * Our proxy reads no labels, so the site would be open.
 */
public final class ForeignLabels {

	private static final Pattern PROTECTION = Pattern.compile(
			"traefik\\.(.+\\.)?(basicauth|digestauth|forwardauth|ipallowlist|ipwhitelist)\\.(users|usersfile|address|sourcerange).*"
					+ "|traefik\\.(.+\\.)?frontend\\.(auth|whitelist).*"
					+ "|caddy(_\\d+)?\\.(.+[._])?(basic_?auth|forward_auth).*");

	private static final Pattern ROUTER = Pattern.compile("traefik\\.(http|tcp)\\.routers\\.[^.]+\\.middlewares.*");

	/** The definition of a middleware that admits everybody. */
	private static final Pattern HARMLESS = Pattern.compile("traefik\\.http\\.middlewares\\.([^.]+)\\."
			+ "(addprefix|buffering|circuitbreaker|compress|contenttype|errors|grpcweb|headers|inflightreq|ratelimit|redirect|replacepath|retry|stripprefix).*");

	private ForeignLabels() {
	}

	/**
	 * Describes such a label, unless our middlewares protect each of the routes.
	 * @param labels the labels of a container or a service with a domain
	 * @param stored finds a middleware of the cluster by its name
	 */
	public static Optional<IngressException> findLostProtection(JsonNode labels,
			Function<String, @Nullable Middleware> stored) {
		if (protectsEachRoute(labels, stored)) {
			return Optional.empty();
		}
		Set<String> harmless = labels.propertyNames()
			.stream()
			.map((label) -> HARMLESS.matcher(lower(label)))
			.filter(Matcher::matches)
			.flatMap((definition) -> Stream.of(definition.group(1), definition.group(1) + "@docker"))
			.collect(Collectors.toSet());
		// a middleware that is defined elsewhere can be a password, too
		return labels.propertyNames()
			.stream()
			.filter((label) -> PROTECTION.matcher(lower(label)).matches() || (ROUTER.matcher(lower(label)).matches()
					&& !namesIn(labels.path(label)).allMatch(harmless::contains)))
			.min(Comparator.naturalOrder())
			.map((label) -> new IngressException(
					"its site is open to everybody, because the ingress hosts do not read its label "
							+ BadRequests.shown(label),
					"store the password or the allow list with 'dockermod ingress add-middleware', and name it in the label "
							+ Labels.MIDDLEWARES
							+ ". If the site or a part of it is public, remove the other proxy's labels"));
	}

	/** An empty label opens a named route on purpose. */
	private static boolean protectsEachRoute(JsonNode labels, Function<String, @Nullable Middleware> stored) {
		Stream<String> named = labels.propertyNames()
			.stream()
			.filter((label) -> label.startsWith(Labels.MIDDLEWARES + ".")
					&& !labels.path(label).asString("").isBlank());
		return Stream.concat(Stream.of(Labels.MIDDLEWARES), named)
			.allMatch(
					(label) -> namesIn(labels.path(label)).anyMatch((name) -> Middleware.protects(stored.apply(name))));
	}

	private static Stream<String> namesIn(JsonNode label) {
		return Stream.of(lower(label.asString("")).split(",", -1)).map(String::strip).filter((name) -> !name.isEmpty());
	}

	private static String lower(String text) {
		return text.toLowerCase(Locale.ROOT);
	}

}
