package com.deblox.dockermod;

import java.util.Random;
import java.util.stream.IntStream;

import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.UniqueId;

/**
 * Skips the {@link Slow} tests in the quick run. A filter for their tag could neither
 * count them nor keep a sample.
 */
public final class QuickRun implements ExecutionCondition {

	private static final boolean IS_ON = Boolean.getBoolean("test.quick");

	/**
	 * From one point of a long sweep to the next. What stays in the quick run must pass
	 * without the points between.
	 */
	public static final int STRIDE = IS_ON ? 7 : 1;

	private static final ConditionEvaluationResult RUNS = ConditionEvaluationResult.enabled("in this run");

	/** The script counts the tests with this reason. */
	private static final ConditionEvaluationResult LEFT = ConditionEvaluationResult.disabled("left to script/test all");

	/** Returns the same seed in each quick run, and a new one in each other run. */
	public static long seed() {
		return IS_ON ? 1 : new Random().nextLong();
	}

	@Override
	public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
		Slow slow = AnnotationSupport.findAnnotation(context.getElement(), Slow.class).orElse(null);
		if (slow == null || !IS_ON) {
			return RUNS;
		}
		UniqueId.Segment test = UniqueId.parse(context.getUniqueId()).getLastSegment();
		return switch (test.getType()) {
			// its rows come here one by one
			case "test-template" -> RUNS;
			case "test-template-invocation" ->
				IntStream.of(slow.sample()).anyMatch((row) -> test.getValue().equals("#" + row)) ? RUNS : LEFT;
			default -> LEFT;
		};
	}

}
