package com.deblox.dockermod.core.placement;

import java.util.Arrays;
import java.util.Collection;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.capacity.ClientPattern;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;

/**
 * One placement rule in the syntax of classic Swarm: {@code zone==a}, {@code zone!=b*},
 * {@code storage==/ssd|nvme/}, {@code zone==~a}.
 *
 * @param text the expression as the client wrote it
 * @param key the name of the checked property
 * @param isNegated whether the operator is {@code !=}
 * @param isSoft whether the rule is only a preference ({@code ~})
 * @param value the value, without the {@code ~}
 * @param pattern the value as a regular expression
 */
record PlacementExpression(String text, String key, boolean isNegated, boolean isSoft, String value,
		ClientPattern pattern) {

	/** Limits the cost of compiling a pattern. */
	private static final int MAX_LENGTH = 512;

	private static final Pattern SYNTAX = Pattern.compile("([A-Za-z_][A-Za-z0-9_./-]*)(==|!=)(~?)([^~].*)");

	/**
	 * Parses an expression.
	 * @param kind {@code constraint} or {@code affinity}, for the error
	 * @throws EngineException if the syntax is wrong
	 */
	static PlacementExpression parse(String kind, String text) {
		Matcher matcher = SYNTAX.matcher(text);
		if (text.length() > MAX_LENGTH || !matcher.matches()) {
			throw malformed(kind, text, "");
		}
		String value = matcher.group(4);
		try {
			return new PlacementExpression(text, matcher.group(1), matcher.group(2).equals("!="),
					!matcher.group(3).isEmpty(), value, compile(value));
		}
		catch (PatternSyntaxException ex) {
			throw malformed(kind, text, " (" + ex.getDescription() + ")");
		}
	}

	/**
	 * Parses a whitelist: the names of the only nodes that may get the container, as in
	 * {@code node==node1|node2}. It is a constraint on the name of the node.
	 * @throws EngineException if the syntax is wrong
	 */
	static PlacementExpression ofWhitelist(String text) {
		PlacementExpression names = parse("whitelist", text);
		if (names.isNegated()) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null,
					"The whitelist \"" + text
							+ "\" cannot exclude nodes: write constraint:node!=NAME, or name the allowed nodes as in"
							+ " whitelist:node==node1|node2");
		}
		String any = Arrays.stream(names.value().split("\\|"))
			.distinct()
			.map(Pattern::quote)
			.collect(Collectors.joining("|"));
		return new PlacementExpression(text, "node", false, names.isSoft(), names.value(),
				ClientPattern.compile("\\A(?:" + any + ")\\z"));
	}

	private static ClientPattern compile(String value) {
		if (isRegex(value)) {
			return ClientPattern.compile(value.substring(1, value.length() - 1));
		}
		StringBuilder glob = new StringBuilder("(?s)\\A");
		for (String part : value.splitWithDelimiters("\\*", -1)) {
			glob.append(part.equals("*") ? ".*" : Pattern.quote(part));
		}
		return ClientPattern.compile(glob + "\\z");
	}

	private static boolean isRegex(String value) {
		return value.length() > 2 && value.startsWith("/") && value.endsWith("/");
	}

	private static EngineException malformed(String kind, String text, String reason) {
		String shown = (text.length() > MAX_LENGTH) ? text.substring(0, MAX_LENGTH) + "\u2026" : text;
		return new EngineException(ErrorCode.BAD_REQUEST, null, "The " + kind + " \"" + shown + "\" cannot be read"
				+ reason + ". Write key==value or key!=value, with at most " + MAX_LENGTH
				+ " characters. In the value, * stands for any text, slashes enclose a regular expression, and ~ before"
				+ " it makes the rule a preference: zone==a, zone!=~b*, storage==/ssd|nvme/");
	}

	/** Whether the value is plain text and not a pattern. */
	boolean isExact() {
		return !isRegex(this.value) && !this.value.contains("*");
	}

	/** Whether one of the values matches; for a negated expression, whether none does. */
	boolean allows(Collection<String> values) {
		return this.isNegated != values.stream().anyMatch(this.pattern::isIn);
	}

}
