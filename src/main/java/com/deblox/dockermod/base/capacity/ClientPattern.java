package com.deblox.dockermod.base.capacity;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.PatternSyntaxException;

import com.google.re2j.Pattern;

/**
 * A regular expression from a client, in the syntax of
 * <a href="https://github.com/google/re2/wiki/Syntax">RE2</a>. A search takes time in
 * proportion to the length of the text and to {@link #size()}. Thread-safe.
 */
public final class ClientPattern {

	/** The greatest {@link #weight()} of the expressions of one request: about 2 MB. */
	public static final int MAX_WEIGHT = 30_000;

	/** Enough for each expression that {@link PatternCost} accepts. */
	private static final long DEEP_STACK = 16L * 1024 * 1024;

	private final Pattern pattern;

	private final long weight;

	private ClientPattern(Pattern pattern, long weight) {
		this.pattern = pattern;
		this.weight = weight;
	}

	/**
	 * Compiles an expression.
	 * @throws PatternSyntaxException if the expression is wrong or too large
	 */
	public static ClientPattern compile(String expression) {
		long weight = PatternCost.of(expression).weight();
		try {
			return new ClientPattern(compileOnAnyStack(expression), weight);
		}
		catch (com.google.re2j.PatternSyntaxException ex) {
			throw new PatternSyntaxException(ex.getDescription(), expression, ex.getIndex());
		}
	}

	/**
	 * The compiler is recursive, and shares no state with other threads. When a stack
	 * overflows depends on what the JVM has optimized so far, but the result must not
	 * depend on that.
	 */
	private static Pattern compileOnAnyStack(String expression) {
		try {
			return Pattern.compile(expression);
		}
		catch (StackOverflowError overflow) {
			try {
				return CompletableFuture
					.supplyAsync(() -> Pattern.compile(expression),
							(task) -> Thread.ofPlatform().name("pattern").daemon().stackSize(DEEP_STACK).start(task))
					.orTimeout(10, TimeUnit.SECONDS)
					.join();
			}
			catch (CompletionException ex) {
				throw (ex.getCause() instanceof com.google.re2j.PatternSyntaxException wrong) ? wrong
						: new PatternSyntaxException(PatternCost.TOO_LARGE, expression, -1);
			}
		}
	}

	/**
	 * Returns the cost of a search: the most steps for one character of the text.
	 */
	public int size() {
		return this.pattern.programSize();
	}

	/**
	 * Returns a measure of this pattern's memory and compile time, up to
	 * {@link #MAX_WEIGHT}.
	 */
	public long weight() {
		return this.weight;
	}

	/**
	 * Whether any part of the text matches.
	 */
	public boolean isIn(CharSequence text) {
		return this.pattern.matcher(text).find();
	}

}
