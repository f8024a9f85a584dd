package com.deblox.dockermod.features.ingress.proxy;

import java.util.stream.Collectors;

import com.deblox.dockermod.features.ingress.sites.SiteAddress;

/**
 * Regular expressions for the paths that an application can read differently than
 * Traefik. For Traefik, {@code /admin%2Fusers} is not below {@code /admin}, but nginx
 * decodes the slash, Tomcat drops what follows a semicolon, and Express ignores the case.
 */
final class PathSpellings {

	private static final String SLASH = anyOf("/\\");

	/** One or more slashes, and the parameters of the segments before them. */
	private static final String SEPARATOR = "(?:(?:" + anyOf(";") + "[^/]*)?" + SLASH + ")+";

	private static final String END = "(?:$|" + anyOf("/\\;?#\0") + ")";

	/** Matches a segment {@code .} or {@code ..} that Traefik has not resolved. */
	static final String DOT_SEGMENT = "(?i)" + SLASH + anyOf(".") + "{1,2}" + END;

	private PathSpellings() {
	}

	/** Matches each spelling of the path of a site, and of the paths below it. */
	static String of(SiteAddress site) {
		return site.path()
			.chars()
			.mapToObj((character) -> (character == '/') ? SEPARATOR : anyOf(Character.toString(character)))
			.collect(Collectors.joining("", "(?i)^", END));
	}

	/** Matches one of some characters, also if it is encoded once or several times. */
	private static String anyOf(String characters) {
		return characters.chars()
			.mapToObj((character) -> "\\x%1$02x|%%(?:25)*%1$02x".formatted(character))
			.collect(Collectors.joining("|", "(?:", ")"));
	}

}
