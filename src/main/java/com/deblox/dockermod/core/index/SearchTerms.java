package com.deblox.dockermod.core.index;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.labels.Labels;
import org.jspecify.annotations.Nullable;

/**
 * A search for containers as people type it: {@code state:running project:shop -web}. All
 * its terms must match, and case does not matter. A term is a word or a qualifier with a
 * value, with a minus before it to exclude its containers. Commas separate alternatives.
 */
public final class SearchTerms implements Predicate<ContainerEntry> {

	/** The states, as Docker names them. */
	public static final Set<String> STATES = Set.of("created", "running", "paused", "restarting", "removing", "exited",
			"dead");

	private static final int MAX_LENGTH = 1024;

	private static final int MAX_SHOWN = 60;

	/** A shorter word would match the ids of unrelated containers by chance. */
	private static final int MIN_ID = 4;

	/** Stands for containers without a health check, as in Docker's own filter. */
	private static final String NO_CHECK = "none";

	private static final Pattern TERM = Pattern.compile("(-?)(?:([^:]*):)?(.*)");

	/** Each word is compared with each container. */
	private static final int MAX_WORDS = 32;

	private static final Map<String, Qualifier> QUALIFIERS = new TreeMap<>(Map.of("node",
			new Qualifier(Set.of(), (container, value) -> container.node().value().equalsIgnoreCase(value)), "state",
			new Qualifier(STATES, (container, value) -> container.state().equalsIgnoreCase(value)), "health",
			new Qualifier(Set.of("starting", "healthy", "unhealthy", NO_CHECK),
					(container, value) -> value
						.equalsIgnoreCase((container.health() != null) ? container.health() : NO_CHECK)),
			"image", new Qualifier(Set.of(), (container, value) -> contains(container.image(), value)), "project",
			new Qualifier(Set.of(), (container, value) -> projectOf(container).equalsIgnoreCase(value)), "owner",
			new Qualifier(Set.of(), (container, value) -> value.equalsIgnoreCase(container.owner()))));

	private final List<Predicate<ContainerEntry>> terms;

	private SearchTerms(List<Predicate<ContainerEntry>> terms) {
		this.terms = terms;
	}

	/**
	 * Reads a search.
	 * @param text the text; an empty one finds all containers
	 * @throws EngineException if a qualifier or its value is unknown
	 */
	public static SearchTerms parse(String text) {
		if (text.length() > MAX_LENGTH) {
			throw wrong("The search is " + text.length() + " characters long: use at most " + MAX_LENGTH);
		}
		if (text.split("[\\s,]+", -1).length > MAX_WORDS) {
			throw wrong("The search has too many words: use at most " + MAX_WORDS);
		}
		List<Predicate<ContainerEntry>> terms = new ArrayList<>();
		for (String term : text.strip().split("\\s+", -1)) {
			Matcher matcher = TERM.matcher(term);
			if (matcher.matches() && !term.isEmpty() && !term.equals("-")) {
				Predicate<ContainerEntry> matching = term(matcher.group(2), matcher.group(3));
				terms.add(matcher.group(1).isEmpty() ? matching : matching.negate());
			}
		}
		return new SearchTerms(List.copyOf(terms));
	}

	private static Predicate<ContainerEntry> term(@Nullable String key, String text) {
		List<String> values = Pattern.compile(",").splitAsStream(text).filter((value) -> !value.isEmpty()).toList();
		if (key == null) {
			return (container) -> values.stream().anyMatch((word) -> hasWord(container, word));
		}
		Qualifier qualifier = QUALIFIERS.get(key.toLowerCase(Locale.ROOT));
		if (qualifier == null) {
			throw wrong("The search cannot narrow by \"" + shown(key) + ":\": it knows "
					+ String.join(":, ", QUALIFIERS.keySet()) + ":. For an image with a tag, write image:"
					+ shown(key + ":" + text));
		}
		for (String value : values.isEmpty() ? List.of("") : values) {
			qualifier.check(key, value);
		}
		return (container) -> values.stream().anyMatch((value) -> qualifier.test().test(container, value));
	}

	@Override
	public boolean test(ContainerEntry container) {
		for (Predicate<ContainerEntry> term : this.terms) {
			if (!term.test(container)) {
				return false;
			}
		}
		return true;
	}

	private static boolean hasWord(ContainerEntry container, String word) {
		for (String name : container.names()) {
			if (contains(name, word)) {
				return true;
			}
		}
		return contains(container.image(), word) || contains(projectOf(container), word)
				|| (word.length() >= MIN_ID && container.id().regionMatches(true, 0, word, 0, word.length()));
	}

	/** Returns the project's name without its owner. */
	private static String projectOf(ContainerEntry container) {
		return container.labels().getOrDefault(Labels.PROJECT, "");
	}

	private static boolean contains(String text, String part) {
		for (int i = 0; i <= text.length() - part.length(); i++) {
			if (text.regionMatches(true, i, part, 0, part.length())) {
				return true;
			}
		}
		return false;
	}

	private static EngineException wrong(String sentence) {
		return new EngineException(ErrorCode.BAD_REQUEST, null, sentence);
	}

	private static String shown(String text) {
		String shown = (text.length() > MAX_SHOWN) ? text.substring(0, MAX_SHOWN) + "…" : text;
		return shown.replaceAll("\\p{Cc}", "\uFFFD");
	}

	/**
	 * A property of containers that a search can name.
	 *
	 * @param values the allowed values, or an empty set for any
	 * @param test whether a container has a value
	 */
	private record Qualifier(Set<String> values, BiPredicate<ContainerEntry, String> test) {

		void check(String key, String value) {
			if (value.isEmpty()) {
				throw wrong("The search has no value after \"" + key + ":\": write "
						+ (this.values.isEmpty() ? "one, as in " + key + ":web" : "one of " + sorted()));
			}
			if (!this.values.isEmpty() && !this.values.contains(value.toLowerCase(Locale.ROOT))) {
				throw wrong(
						"The search has \"" + key + ":" + shown(value) + "\": the value must be one of " + sorted());
			}
		}

		private String sorted() {
			return String.join(", ", this.values.stream().sorted().toList());
		}

	}

}
