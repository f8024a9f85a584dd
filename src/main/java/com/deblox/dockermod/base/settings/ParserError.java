package com.deblox.dockermod.base.settings;

import java.nio.charset.CharacterCodingException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;

/**
 * Gives the reason and the place of a parser's error, without the text that it quotes,
 * which can be a password.
 */
public final class ParserError {

	/** Jackson puts quotes, a colon or a bracket before any text of the input. */
	private static final Pattern JSON_REASON = Pattern
		.compile("[A-Za-z]+(?:[ -](?!(?:with)?in\\b)(?:[A-Za-z]+|8|32)\\b)*");

	private static final Pattern JSON_EXPECTATION = Pattern
		.compile(": ((?:was expecting|expected|Leading|has to be) [\\w ,-]+?)(?: \\(|$)");

	/** SnakeYAML appends the input without quotes, so only known phrases pass. */
	private static final Pattern YAML_REASON = Pattern.compile(
			"\\w+ \\w+ are not allowed(?: here)?|could not find expected ':'|expected (?:<block end>|the node content)"
					+ "|found (?:duplicate key [\\w.-]*|undefined alias|unknown escape character|unexpected end of stream)"
					+ "|found character '\\\\t\\(TAB\\)'");

	private ParserError() {
	}

	/** Returns a phrase such as "Unrecognized token at line 3 column 7". */
	public static String describe(JacksonException error) {
		String message = String.valueOf(error.getOriginalMessage());
		Matcher reason = JSON_REASON.matcher(message);
		Matcher expectation = JSON_EXPECTATION.matcher(message);
		TokenStreamLocation place = error.getLocation();
		return (reason.lookingAt() ? reason.group() : "A mistake")
				+ ((place != null && place.getLineNr() > 0) ? at(place.getLineNr(), place.getColumnNr()) : "")
				+ (expectation.find() ? " (" + expectation.group(1) + ")" : "");
	}

	/** Returns a phrase such as "found undefined alias at line 3 column 7". */
	public static String describe(YAMLException error) {
		if (error.getCause() instanceof CharacterCodingException) {
			return "found a character that is not UTF-8";
		}
		if (!(error instanceof MarkedYAMLException marked)) {
			return "found a control character, or more than the parser's limits allow";
		}
		Matcher reason = YAML_REASON.matcher(String.valueOf(marked.getProblem()));
		Mark place = marked.getProblemMark();
		return (reason.lookingAt() ? reason.group() : "found unexpected text")
				+ ((place != null) ? at(place.getLine() + 1, place.getColumn() + 1) : "");
	}

	private static String at(int line, int column) {
		return " at line " + line + " column " + column;
	}

}
