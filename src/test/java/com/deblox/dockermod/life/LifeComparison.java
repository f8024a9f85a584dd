package com.deblox.dockermod.life;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the two copies of a project after each step, and keeps the failures.
 */
final class LifeComparison {

	private static final String BROKEN = ": broken: ";

	/** The exit status of a command that names what it has left undone. */
	static final int INCOMPLETE = 4;

	/** An init service may not have ended yet, or a name may not be known yet. */
	private static final int LOOKS = 3;

	private static final LifeRow HOSTNAME = LifeRow.named("hostname");

	private final LifeProject project;

	private final List<LifeFailure> failures = new ArrayList<>();

	/** A difference that stays is the failure only of the step that has caused it. */
	private Set<String> earlier = Set.of();

	LifeComparison(LifeProject project) {
		this.project = project;
	}

	/**
	 * Compares the facts.
	 * @param status the exit status of the step
	 * @param said what it printed, with the placeholder for the project's name
	 */
	void compare(LifeStep step, int status, String said, Supplier<Set<String>> bare, Supplier<Set<String>> cluster) {
		List<String> all = List.of();
		List<String> faults = List.of();
		for (int i = 0; i < LOOKS; i++) {
			List<String> before = faults;
			all = differences(bare.get(), cluster.get());
			faults = all.stream()
				.filter((line) -> !this.earlier.contains(cause(line)))
				.filter((line) -> Stream.concat(this.project.rows().stream(), Stream.of(HOSTNAME))
					.noneMatch((row) -> row.expects(step, line)))
				.filter((line) -> status != INCOMPLETE || !said.contains(containerOf(line)))
				.toList();
			if (faults.equals(before)) {
				break;
			}
		}
		this.earlier = all.stream().map(LifeComparison::cause).collect(Collectors.toSet());
		if (!faults.isEmpty()) {
			this.failures.add(new LifeFailure(this.project, step, faults, "status " + status + "\n" + said));
		}
	}

	private static List<String> differences(Set<String> bare, Set<String> cluster) {
		return Stream
			.concat(onlyIn(bare, cluster).filter((fact) -> !fact.contains(BROKEN)).map("- "::concat),
					Stream.concat(onlyIn(cluster, bare), cluster.stream().filter((fact) -> fact.contains(BROKEN)))
						.map("+ "::concat))
			.distinct()
			.sorted(Comparator.comparing((line) -> line.substring(2)))
			.toList();
	}

	/** Of a container that runs only on one side, that fact is enough. */
	private static Stream<String> onlyIn(Set<String> these, Set<String> those) {
		return these.stream()
			.filter((fact) -> !those.contains(fact))
			.filter((fact) -> fact.endsWith(": runs") || those.contains(fact.split(":", 2)[0] + ": runs"));
	}

	/** Each container that stops is a new difference. */
	private static String cause(String difference) {
		return difference.endsWith(": runs") ? difference : LifeFailure.inAnyContainer(difference);
	}

	private static String containerOf(String difference) {
		return difference.substring(2, difference.indexOf(':'));
	}

	/** Records a step that has neither worked nor been refused. */
	void fail(LifeStep step, String what, String said) {
		this.failures.add(new LifeFailure(this.project, step, List.of("+ " + what), said));
	}

	List<LifeFailure> failures() {
		return this.failures;
	}

}
