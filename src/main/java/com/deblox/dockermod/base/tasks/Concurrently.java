package com.deblox.dockermod.base.tasks;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;

/**
 * Does the same work for several items at once.
 */
public final class Concurrently {

	private static final int AT_ONCE = 16;

	private Concurrently() {
	}

	/**
	 * Throws the first failure only after all work has finished, so that nothing is still
	 * running then.
	 */
	public static <T> void forEach(List<T> items, Consumer<T> work) {
		List<RuntimeException> failures = items.stream()
			.gather(Gatherers.mapConcurrent(AT_ONCE, (T item) -> attempt(() -> work.accept(item))))
			.flatMap(Optional::stream)
			.toList();
		// prefer a failure to reach the daemon: that request may have been executed
		Stream.concat(failures.stream().filter(EngineException.class::isInstance), failures.stream())
			.findFirst()
			.ifPresent((failure) -> {
				throw failure;
			});
	}

	private static Optional<RuntimeException> attempt(Runnable work) {
		try {
			work.run();
			return Optional.empty();
		}
		catch (RuntimeException ex) {
			return Optional.of(ex);
		}
	}

}
