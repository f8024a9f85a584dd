package com.deblox.dockermod.base.labels;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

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

	/** Finds a label that nodes without named routes ignore. */
	public static Optional<String> findOption(Collection<String> labels) {
		return labels.stream()
			.filter((label) -> includes(label)
					&& !List.of(Labels.DOMAIN, Labels.PORT, Labels.MIDDLEWARES).contains(label))
			.findFirst();
	}

}
