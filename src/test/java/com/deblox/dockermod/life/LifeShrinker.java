package com.deblox.dockermod.life;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the fewest rows and steps that still show a failure, and tells failures apart: a
 * small project explains the same difference in all others.
 */
final class LifeShrinker {

	private static final Pattern WORD = Pattern.compile("[\\w-]{2,}");

	private final Function<LifeProject, List<LifeFailure>> life;

	private final BooleanSupplier hasTime;

	private final Map<LifeProject, List<LifeFailure>> tried = new HashMap<>();

	/**
	 * Creates a shrinker.
	 * @param life runs a project
	 * @param hasTime whether another project may begin
	 */
	LifeShrinker(Function<LifeProject, List<LifeFailure>> life, BooleanSupplier hasTime) {
		this.life = life;
		this.hasTime = hasTime;
	}

	/** Returns the distinct failures, as small as the time allows. */
	List<LifeFailure> shrink(List<LifeFailure> failures) {
		List<LifeFailure> distinct = new ArrayList<>();
		List<LifeFailure> open = failures;
		while (!open.isEmpty()) {
			LifeFailure small = shrink(open.getFirst());
			distinct.add(small);
			open = open.stream()
				.map((other) -> other.without(small))
				.filter((rest) -> !rest.differences().isEmpty())
				.toList();
		}
		return distinct;
	}

	private LifeFailure shrink(LifeFailure failure) {
		String difference = failure.differences().getFirst();
		LifeFailure smallest = failure;
		while (true) {
			Optional<LifeFailure> smaller = Optional.empty();
			for (LifeProject candidate : candidates(smallest, difference)) {
				if (smaller.isEmpty()) {
					smaller = failuresOf(candidate).stream()
						.filter((one) -> one.shows(failure.step(), difference))
						.findFirst();
				}
			}
			if (smaller.isEmpty()) {
				return smallest;
			}
			smallest = smaller.get();
		}
	}

	private List<LifeFailure> failuresOf(LifeProject project) {
		if (!this.tried.containsKey(project) && this.hasTime.getAsBoolean()) {
			this.tried.put(project, this.life.apply(project));
		}
		return this.tried.getOrDefault(project, List.of());
	}

	/** Each try takes many seconds, so the likeliest and smallest come first. */
	private static List<LifeProject> candidates(LifeFailure failure, String difference) {
		LifeProject project = failure.project();
		List<LifeRow> rows = project.rows();
		List<LifeStep> steps = project.steps().stream().filter((step) -> step.compareTo(failure.step()) <= 0).toList();
		List<LifeStep> last = steps.stream().filter(failure.step()::equals).toList();
		List<LifeRow> suspect = suspect(rows, difference);
		List<LifeProject> candidates = new ArrayList<>(List.of(new LifeProject(suspect, last),
				new LifeProject(List.of(), last), new LifeProject(suspect, steps), new LifeProject(rows, last)));
		LifeSeries.withoutParts(rows).forEach((rest) -> candidates.add(new LifeProject(rest, steps)));
		for (LifeStep step : steps) {
			if (step != failure.step()) {
				candidates.add(new LifeProject(rows, steps.stream().filter((other) -> other != step).toList()));
			}
		}
		return candidates.stream().filter((candidate) -> !candidate.equals(project)).distinct().toList();
	}

	/** Returns the row that has the most words of a difference, if any has one. */
	private static List<LifeRow> suspect(List<LifeRow> rows, String difference) {
		List<String> words = words(difference.replaceAll("PROJECT-([\\w-]+?)(-\\d+)?\\b(?!-)", "$1"));
		Map<LifeRow, Long> scores = rows.stream()
			.collect(Collectors.toMap(Function.identity(),
					(row) -> words(row.fields().toString()).stream()
						.filter((word) -> !List.of("app", "data").contains(word) && words.contains(word))
						.count()));
		return rows.stream()
			.filter((row) -> scores.getOrDefault(row, 0L) > 0)
			.max(Comparator.comparing((row) -> scores.getOrDefault(row, 0L)))
			.stream()
			.toList();
	}

	private static List<String> words(String text) {
		return WORD.matcher(text).results().map((word) -> word.group()).distinct().toList();
	}

}
