package com.deblox.dockermod.features.git;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.engine.MatchedPhrases;
import com.deblox.dockermod.base.findings.FindingKind;

/** Collects the objections that the deploy of a commit prints. Not thread-safe. */
final class Objections implements Consumer<String> {

	private static final Pattern LINE = Pattern.compile(MatchedPhrases.OBJECTION + "([a-z-]+): (.+)", Pattern.DOTALL);

	private static final int LONGEST_TEXT = 4000;

	private static final String MORE = "\nThere are more of this kind, which 'dockermod git check --again' shows.";

	private final Map<String, String> texts = new TreeMap<>();

	@Override
	public void accept(String line) {
		Matcher objection = LINE.matcher(line);
		if (objection.matches() && FindingKind.ofObjection(objection.group(1)).isPresent()) {
			this.texts.merge(objection.group(1), objection.group(2), Objections::join);
		}
	}

	private static String join(String known, String next) {
		if (known.endsWith(MORE)) {
			return known;
		}
		return known + ((known.length() + next.length() > LONGEST_TEXT) ? MORE : "\n" + next);
	}

	/** Returns the lines of each kind. */
	Map<String, String> byKind() {
		return this.texts;
	}

}
