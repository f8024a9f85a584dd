package com.deblox.dockermod.features.backups.plan;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.EngineException;

/**
 * What the hosts have answered to one kind of question. A failure is an answer, too, and
 * counts only if the plan reads it. So a host that does not matter cannot refuse a
 * restore. Not thread-safe.
 *
 * @param <K> what a question is about
 * @param <V> its answer
 */
public final class Answers<K, V> {

	private final Map<K, V> values = new HashMap<>();

	private final Map<K, RuntimeException> failures = new HashMap<>();

	/** Asks at once, unless the answer is known. */
	public void ask(K key, Supplier<V> question) {
		askAll(List.of(key), (same) -> List.of(question.get()));
	}

	/** Asks for several answers in one call, which returns them in the same order. */
	public void askAll(List<K> keys, Function<List<K>, List<V>> question) {
		List<K> open = keys.stream()
			.filter((key) -> !this.values.containsKey(key) && !this.failures.containsKey(key))
			.distinct()
			.toList();
		try {
			Iterator<V> answers = (open.isEmpty() ? List.<V>of() : question.apply(open)).iterator();
			open.forEach((key) -> this.values.put(key, answers.next()));
		}
		catch (DaemonError | EngineException ex) {
			open.forEach((key) -> this.failures.put(key, ex));
		}
	}

	/** Returns an answer, or throws the failure of its question. */
	public V get(K key) {
		return find(key).orElseThrow(() -> this.failures.getOrDefault(key,
				new IllegalStateException("The survey has not asked about " + key)));
	}

	public Optional<V> find(K key) {
		return Optional.ofNullable(this.values.get(key));
	}

}
