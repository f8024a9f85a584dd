package com.deblox.dockermod.scale;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Runs the parts that the arguments name. {@code script/bench} describes the variables.
 */
final class Scale {

	/** Checks the arguments and measures nothing, so that a mistake costs no time. */
	private static final String CHECK = "--check";

	private static final String FAULTS = "faults";

	private static final String SEPARATE = "scale.separate";

	private static final String TABLE = "scale.table";

	/** The upgrade comes last, because it leaves the shared processes with full heaps. */
	private static final List<String> PARTS = List.of(TABLE, "scale.lists", "scale.burst", "scale.hang", "scale.split",
			"scale.upgrade");

	/** With 47 stand-ins, this makes 100,000. */
	private static final int CONTAINERS = 2128;

	private Scale() {
	}

	static void main(String[] arguments) {
		List<String> names = Arrays.stream(arguments).filter((argument) -> !argument.equals(CHECK)).toList();
		Callable<Boolean> run;
		try {
			run = switch (String.join(" ", names)) {
				case FAULTS -> faults();
				case SEPARATE -> separate();
				default -> scale(names);
			};
		}
		catch (IllegalArgumentException ex) {
			Out.line(String.valueOf(ex.getMessage()));
			System.exit(2);
			return;
		}
		try {
			System.exit((names.size() < arguments.length || run.call()) ? 0 : 1);
		}
		catch (Exception ex) {
			Out.line("The run has ended early: " + ex);
			System.exit(1);
		}
	}

	private static Callable<Boolean> faults() {
		int size = fewNodes();
		int containers = number("DOCKERMOD_CONTAINERS", 200, 20);
		int seconds = number("DOCKERMOD_SECONDS", 600, 1);
		long seed = seed();
		return () -> {
			try (Fleet fleet = Fleet.apart(running(), containers, size)) {
				return new Faults(fleet, seed).run(size, seconds);
			}
		};
	}

	private static Callable<Boolean> separate() {
		int size = fewNodes();
		int containers = number("DOCKERMOD_CONTAINERS", 10_000, 20);
		return () -> {
			try (Fleet fleet = Fleet.apart(running(), containers, size)) {
				return new Separate(fleet).run(size);
			}
		};
	}

	private static Callable<Boolean> scale(List<String> names) {
		for (String name : names) {
			if (!name.equals("scale") && !PARTS.contains(name)) {
				throw new IllegalArgumentException(
						"'" + name + "' does not fit here. Use 'faults' or 'scale.separate' alone, 'scale', or some of "
								+ String.join(", ", PARTS) + ".");
			}
		}
		List<String> parts = PARTS.stream().filter((part) -> names.contains("scale") || names.contains(part)).toList();
		List<Integer> sizes = numbers("DOCKERMOD_SIZES", "3,10,25,50", 3, Fleet.MOST_NODES).stream()
			.map(Math::toIntExact)
			.toList();
		if (sizes.getLast() < 5 && !parts.equals(List.of(TABLE))) {
			throw new IllegalArgumentException("These parts need two stand-ins: add 5 or more to DOCKERMOD_SIZES.");
		}
		int containers = number("DOCKERMOD_CONTAINERS", CONTAINERS, 20);
		int rounds = number("DOCKERMOD_ROUNDS", 4, 1);
		long seed = seed();
		return () -> {
			try (Fleet fleet = Fleet.withLabHosts(running(), containers)) {
				boolean complete = true;
				for (String part : parts) {
					complete &= run(part, fleet, sizes, rounds, seed);
				}
				return complete;
			}
		};
	}

	/** After a failure, the next parts still run. */
	private static boolean run(String part, Fleet fleet, List<Integer> sizes, int rounds, long seed) {
		try {
			if (!part.equals(TABLE)) {
				fleet.grow(sizes.getLast());
				new Indexes(fleet).await();
				Out.progress(
						part + ": " + fleet.nodes().size() + " nodes, " + fleet.containers().size() + " containers");
			}
			switch (part) {
				case TABLE -> new Growth(fleet).run(sizes);
				case "scale.upgrade" -> new Upgrade(fleet).run();
				case "scale.lists" -> ListRush.run(fleet);
				case "scale.burst" -> Burst.run(fleet);
				case "scale.split" -> new Split(fleet, seed).run(rounds);
				default -> new Hang(fleet).run();
			}
			Out.progress(part + " has ended");
			return true;
		}
		catch (IOException ex) {
			Out.progress(part + " could not be measured: " + ex.getMessage());
			return false;
		}
	}

	private static ScaleLab running() throws IOException {
		ScaleLab lab = ScaleLab.running();
		Out.progress("The logs of the additional nodes are in " + lab.folder());
		return lab;
	}

	private static long seed() {
		return numbers("DOCKERMOD_SEED", Long.toString(System.currentTimeMillis()), 0, Long.MAX_VALUE).getFirst();
	}

	private static int fewNodes() {
		return Math.toIntExact(numbers("DOCKERMOD_SIZES", "10", 4, Fleet.MOST_NODES).getLast());
	}

	private static int number(String variable, int usual, int least) {
		return Math.toIntExact(numbers(variable, Integer.toString(usual), least, 100_000).getLast());
	}

	/** Reads numbers with commas between them, and sorts them. */
	private static List<Long> numbers(String variable, String usual, long least, long most) {
		String text = System.getenv().getOrDefault(variable, usual);
		List<Long> numbers = text.matches("\\d{1,18}(,\\d{1,18})*")
				? Arrays.stream(text.split(",", -1)).map(Long::valueOf).distinct().sorted().toList() : List.of();
		if (numbers.isEmpty() || numbers.getFirst() < least || numbers.getLast() > most) {
			throw new IllegalArgumentException(
					"%s is '%s': use numbers from %d to %d, as in %s.".formatted(variable, text, least, most, usual));
		}
		return numbers;
	}

}
