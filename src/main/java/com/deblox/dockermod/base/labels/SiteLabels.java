package com.deblox.dockermod.base.labels;

import java.util.List;

/**
 * The labels for domains. Each can end with the name of a route, as in
 * {@code dockermod.port.console}.
 */
public final class SiteLabels {

	public static final List<String> ALL = List.of(Labels.DOMAIN, Labels.PORT, Labels.MIDDLEWARES, Labels.SCHEME,
			Labels.STICKY);

	private SiteLabels() {
	}

	public static boolean includes(String label) {
		return ALL.contains(withoutRoute(label));
	}

	/** Removes the name of the route from one of these labels. */
	public static String withoutRoute(String label) {
		return ALL.stream().filter((plain) -> label.startsWith(plain + ".")).findFirst().orElse(label);
	}

}
