package com.deblox.dockermod.features.ingress.sites;

import java.net.IDN;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.server.web.BadRequests;
import com.fasterxml.jackson.annotation.JsonIgnore;

/**
 * A domain with a path prefix. Neither can have a character that means something in a
 * rule of Traefik.
 *
 * @param domain a name, or a wildcard, whose {@code *} stands for one label
 * @param path the prefix without a slash at its end, or an empty string
 */
public record SiteAddress(String domain, String path) {

	public static final int MOST = 100;

	private static final int LONGEST = 253;

	private static final Pattern DOMAIN = Pattern
		.compile("([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\\.)+[a-z]([a-z0-9-]{0,61}[a-z0-9])?");

	private static final Pattern PATH = Pattern.compile("(/(?!\\.{1,2}(/|$))[A-Za-z0-9._~@-]+)*");

	/** The sharp s, the final sigma, and the two joiners without a width. */
	private static final Set<Integer> DEVIATIONS = Set.of(0xdf, 0x3c2, 0x200c, 0x200d);

	public SiteAddress {
		if (!isDomainOrWildcard(domain) || path.length() > LONGEST || !PATH.matcher(path).matches()) {
			throw new IllegalArgumentException("\"" + BadRequests.shown(domain + path) + "\" is no domain");
		}
	}

	static boolean isDomain(String text) {
		return text.length() <= LONGEST && DOMAIN.matcher(text).matches();
	}

	public static boolean isDomainOrWildcard(String text) {
		return text.length() <= LONGEST && isDomain(isWildcard(text) ? text.substring(2) : text);
	}

	static boolean isWildcard(String domain) {
		return domain.startsWith("*.");
	}

	/**
	 * Returns the only wildcard that matches a domain. For a wildcard, that is itself.
	 */
	public static String wildcardOver(String domain) {
		return "*" + domain.substring(domain.indexOf('.'));
	}

	/** Writes a domain for a command line, where a shell would expand a wildcard. */
	public static String quoted(String domain) {
		return isWildcard(domain) ? '"' + domain + '"' : domain;
	}

	/**
	 * Reads the value of {@link Labels#DOMAIN}.
	 * @throws IllegalArgumentException with the reason, if any part of it is wrong
	 */
	public static List<SiteAddress> parseAll(String label) {
		String[] parts = label.strip().split("[,\\s]+", MOST + 2);
		List<String> names = Stream.of(parts).filter((part) -> !part.isEmpty()).toList();
		if (names.size() > MOST) {
			throw new IllegalArgumentException("it has more than " + MOST + " domains");
		}
		return (names.isEmpty() ? Stream.of(label) : names.stream()).map(SiteAddress::parse).distinct().toList();
	}

	/** Reads those parts of a label that are right. */
	static Stream<SiteAddress> readableIn(String label) {
		return Stream.of(label.strip().split("[,\\s]+", MOST + 1)).limit(MOST).flatMap((part) -> {
			try {
				return Stream.of(parse(part));
			}
			catch (IllegalArgumentException ex) {
				return Stream.empty();
			}
		});
	}

	private static SiteAddress parse(String text) {
		int slash = (text + "/").indexOf('/');
		return new SiteAddress(toAscii(text.substring(0, slash).toLowerCase(Locale.ROOT)).replaceFirst("\\.$", ""),
				text.substring(slash).replaceFirst("/$", ""));
	}

	/** Java and browsers encode four characters differently, so those stay wrong. */
	private static String toAscii(String domain) {
		try {
			return domain.chars().anyMatch(DEVIATIONS::contains) ? domain : IDN.toASCII(domain);
		}
		catch (IllegalArgumentException ex) {
			return domain;
		}
	}

	@JsonIgnore
	public boolean isWildcard() {
		return isWildcard(this.domain);
	}

	/** Returns a name for a connection to its replicas, which cannot be a wildcard. */
	public String serverName() {
		return isWildcard() ? this.domain.substring(2) : this.domain;
	}

	/**
	 * Whether this site would get the requests of another one of its domain, if that did
	 * not exist.
	 */
	public boolean covers(SiteAddress other) {
		return this.domain.equals(other.domain) && (other.path + "/").startsWith(this.path + "/");
	}

	@Override
	public String toString() {
		return this.domain + this.path;
	}
}
