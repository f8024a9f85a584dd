package com.deblox.dockermod.features.ingress.sites;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.SiteLabels;
import com.deblox.dockermod.base.settings.EditDistance;
import com.deblox.dockermod.server.web.BadRequests;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.JsonNode;

/**
 * Describes the labels that look like DockerMod's, and have no effect.
 *
 * @param whose follows the name of a label, as in " of the service web"
 */
public record IgnoredLabels(JsonNode labels, String whose) {

	private static final List<String> WRONG_NUMBER = List.of("dockermod.domains", "dockermod.middleware");

	private static final List<String> OF_USERS = Stream.concat(SiteLabels.ALL.stream(),
			Stream.of(Labels.UPDATE, Labels.FAILOVER_POLICY, Labels.PLACEMENT, Labels.BACKUP, Labels.BACKUP_LEAVE,
					Labels.TRY, Labels.DUMP, Labels.LOAD, Labels.DUMP_REPLACES, Caller.OWNER))
		.toList();

	private static final Set<String> KNOWN = Stream
		.concat(OF_USERS.stream(),
				Stream.of(Labels.class.getFields())
					.map((field) -> String.valueOf(ReflectionUtils.getField(field, null))))
		.collect(Collectors.toSet());

	private static final Map<String, String> SYNONYMS = Map.of("dockermod.host", Labels.DOMAIN, "dockermod.protocol",
			Labels.SCHEME);

	private static final int MOST_TYPOS = 2;

	private static final int LONGEST = 100;

	private static final int MOST = 20;

	/**
	 * Finds the two mistakes that are certain to cost a site its domain or its password.
	 */
	public Stream<String> findWrongNumber() {
		return WRONG_NUMBER.stream()
			.filter(this.labels::has)
			.map((label) -> describe(label,
					"write " + Labels.DOMAIN + " for domains, and " + Labels.MIDDLEWARES + " for middlewares."));
	}

	/** Finds the mistakes that leave a route without its domain or its middlewares. */
	public Stream<String> findIncomplete() {
		return Stream.concat(findWithoutDomain(), describeUnknown(this::meansMiddlewares, true));
	}

	private boolean meansMiddlewares(String label) {
		return hasValue(Labels.DOMAIN) && findNearest(label.toLowerCase(Locale.ROOT), true)
			.filter((right) -> right.startsWith(Labels.MIDDLEWARES))
			.isPresent();
	}

	private boolean hasValue(String label) {
		return !this.labels.path(label).asString("").isBlank();
	}

	private Stream<String> findWithoutDomain() {
		return this.labels.propertyNames()
			.stream()
			.filter((label) -> SiteLabels.includes(label) && !SiteLabels.ALL.contains(label))
			.flatMap((label) -> {
				String domain = Labels.DOMAIN + label.substring(SiteLabels.withoutRoute(label).length());
				if (!this.labels.has(domain)) {
					return Stream.of(describe(label, "add the label " + BadRequests.shown(domain) + "."));
				}
				if (label.startsWith(Labels.MIDDLEWARES) && hasValue(label) && hasValue(Labels.DOMAIN)
						&& !hasValue(domain)) {
					return Stream.of(describe(label, "give the label " + BadRequests.shown(domain) + " a value."));
				}
				return (label.equals(domain) && !hasValue(Labels.DOMAIN))
						? Stream
							.of(describe(label, "one route must have no name, so write " + Labels.DOMAIN + " for it."))
						: Stream.empty();
			})
			.limit(MOST);
	}

	/**
	 * Finds the other unknown labels, and names the nearest right ones.
	 * @param onlyTypos whether to skip those that are far from each right one, because a
	 * node of any version can have added them
	 */
	public Stream<String> findUnknown(boolean onlyTypos) {
		return describeUnknown((label) -> !meansMiddlewares(label), onlyTypos);
	}

	private Stream<String> describeUnknown(Predicate<String> selected, boolean onlyTypos) {
		return this.labels.propertyNames()
			.stream()
			.filter((label) -> label.regionMatches(true, 0, "doc", 0, 3) && label.length() < LONGEST)
			.filter((label) -> !KNOWN.contains(SiteLabels.withoutRoute(label)) && !WRONG_NUMBER.contains(label)
					&& !label.equals(RequestId.LABEL))
			.limit(MOST)
			.filter(selected)
			.flatMap((label) -> findNearest(label.toLowerCase(Locale.ROOT), onlyTypos)
				.map((right) -> describe(label, "did you mean " + right + "?"))
				.stream());
	}

	private static Optional<String> findNearest(String label, boolean onlyTypos) {
		String[] parts = label.split("\\.", 3);
		// Traefik's labels have the name in the middle
		if (parts.length == 3 && SiteLabels.ALL.contains(parts[0] + "." + parts[2])) {
			return Optional.of(parts[0] + "." + parts[2] + "." + parts[1]);
		}
		if (SYNONYMS.containsKey(label)) {
			return Optional.of(SYNONYMS.get(label));
		}
		Stream<String> named = (parts.length < 3) ? Stream.empty()
				: SiteLabels.ALL.stream().map((plain) -> plain + "." + parts[2]);
		return Stream.concat(OF_USERS.stream(), named)
			.min(Comparator.comparingInt((right) -> EditDistance.between(label, right)))
			.filter((right) -> (!onlyTypos && label.startsWith("dockermod."))
					|| EditDistance.between(label, right) <= MOST_TYPOS);
	}

	private String describe(String label, String fix) {
		return "The label " + BadRequests.shown(label) + this.whose + " has no effect: " + fix;
	}

}
