package com.deblox.dockermod.features.ingress.sites;

import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The right of a user or a group to a domain. Other versions read the names of the
 * components.
 *
 * @param name a domain, or {@code *.} and a domain for all names below it, at any depth
 * @param owner a user, or a group after {@code @}
 */
public record Grant(String name, String owner) {

	/** Without a limit, a user could fill the memory of all nodes with certificates. */
	public static final int MOST_DOMAINS = 100;

	public static boolean isName(String text) {
		return SiteAddress.isDomain(text.startsWith("*.") ? "a" + text.substring(1) : text);
	}

	/** Returns the names of all grants that would cover a domain, the closest first. */
	public static Stream<String> namesFor(String domain) {
		return Stream.concat(Stream.of(domain),
				IntStream.range(0, domain.length())
					.filter((i) -> domain.charAt(i) == '.')
					.mapToObj((i) -> "*" + domain.substring(i)));
	}
}
