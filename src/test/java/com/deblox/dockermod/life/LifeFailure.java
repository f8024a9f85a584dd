package com.deblox.dockermod.life;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A step after which a project in the cluster differs from that on a bare daemon.
 *
 * @param differences the facts, with {@code -} if only the bare daemon has them, and with
 * {@code +} if only the cluster does
 * @param said what the command printed
 */
record LifeFailure(LifeProject project, LifeStep step, List<String> differences, String said) {

	private static final int MOST_LINES = 24;

	/** One fault can show in any container, as in all that mount a volume. */
	static String inAnyContainer(String difference) {
		return difference.replaceAll("PROJECT-[\\w-]+", "CONTAINER");
	}

	/** Versions and counts depend on the steps before. */
	private static String kindOf(String difference) {
		return inAnyContainer(difference).replaceAll("\\b\\d\\b", "N");
	}

	boolean shows(LifeStep at, String difference) {
		return this.step == at
				&& this.differences.stream().map(LifeFailure::kindOf).anyMatch(kindOf(difference)::equals);
	}

	/**
	 * Leaves out what another failure explains. Many faults stop a container, so the
	 * other one explains that only if its rows are here too.
	 */
	LifeFailure without(LifeFailure other) {
		boolean hasItsRows = this.project.rows().containsAll(other.project.rows());
		List<String> rest = this.differences.stream()
			.filter((line) -> !other.shows(this.step, line) || (line.endsWith(": runs") && !hasItsRows))
			.toList();
		return new LifeFailure(this.project, this.step, rest, this.said);
	}

	/** Names each kind of difference once. */
	String summary() {
		Map<String, String> kinds = new LinkedHashMap<>();
		this.differences.forEach((line) -> kinds.putIfAbsent(kindOf(line), line));
		List<String> shown = kinds.values().stream().limit(MOST_LINES).toList();
		int more = this.differences.size() - shown.size();
		return "After the step " + this.step + " of " + this.project + "\n" + String.join("\n", shown).indent(4)
				+ ((more > 0) ? "    and " + more + " more\n" : "");
	}

	@Override
	public String toString() {
		return summary() + "  The command said:\n" + this.said.indent(4) + "  compose.yaml:\n"
				+ this.project.compose().indent(4);
	}

}
