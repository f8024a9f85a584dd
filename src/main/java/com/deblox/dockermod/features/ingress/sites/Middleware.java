package com.deblox.dockermod.features.ingress.sites;

import java.util.List;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An administrator's middleware for Traefik. Other versions read the names of the
 * components.
 *
 * @param definition its JSON, as in Traefik's file
 */
public record Middleware(String name, String definition) {

	public static final String NAMES = "up to 63 lower-case letters, digits and hyphens";

	private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,62}");

	public static boolean isName(String text) {
		return NAME.matcher(text).matches();
	}

	/**
	 * Whether a middleware keeps strangers out. One that is missing or unusable closes
	 * its site.
	 */
	public static boolean protects(@Nullable Middleware middleware) {
		return middleware == null || middleware.flaw() != null
				|| List.of("basicAuth", "ipAllowList").contains(middleware.type());
	}

	public JsonNode json() {
		return JsonMapper.shared().readTree(this.definition);
	}

	public String type() {
		return String.join(",", json().propertyNames());
	}

	/**
	 * Says why this node gives it to no proxy, as when a later version has stored it.
	 */
	public @Nullable String flaw() {
		return MiddlewareTypes.findFlaw(json());
	}

	/** Never shows the definition, which can have the hashes of passwords. */
	@Override
	public String toString() {
		return "Middleware[" + this.name + "]";
	}
}
