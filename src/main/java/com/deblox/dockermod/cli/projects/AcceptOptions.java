package com.deblox.dockermod.cli.projects;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.MatchedPhrases;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.LinePrinter;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The options with which a command goes on in spite of objections. */
final class AcceptOptions {

	@Option(names = "--accept", paramLabel = "KIND", split = ",", converter = Kinds.class,
			completionCandidates = Kinds.class,
			description = "Go on in spite of the objections of this kind, which each objection names")
	private List<String> kinds = new ArrayList<>();

	@Option(names = "--force", description = "Go on in spite of all objections")
	private boolean force;

	/**
	 * Fails if a preview has an objection that is not accepted, and else adds the choice
	 * to the request.
	 * @param own the objections that the command has found itself
	 */
	void check(JsonNode preview, Map<FindingKind, List<String>> own, ObjectNode request) {
		Map<String, List<String>> open = objectionsOf(preview, own);
		this.kinds.forEach(open::remove);
		if (!open.isEmpty() && !this.force) {
			List<String> lines = new ArrayList<>();
			open.forEach((kind, texts) -> {
				lines.addAll(texts);
				lines.add("To go on all the same, add " + (kind.isEmpty() ? "--force" : "--accept " + kind) + ".");
			});
			throw new CommandException(ExitStatus.FAILED, String.join("\n", lines) + "\nNothing has changed");
		}
		if (this.force) {
			request.put("accept", true);
		}
		else if (preview.has("findings") && !this.kinds.isEmpty()) {
			this.kinds.forEach(request.putArray("accept")::add);
		}
	}

	void check(JsonNode preview, ObjectNode request) {
		check(preview, Map.of(), request);
	}

	/**
	 * Fails likewise for a push, and prints the objections for the node that follows the
	 * branch. Its advice also needs those that are accepted.
	 */
	void checkPush(JsonNode preview, Map<FindingKind, List<String>> own, LinePrinter err) {
		Map<String, List<String>> all = objectionsOf(preview, own);
		if (!this.kinds.containsAll(all.keySet())) {
			all.forEach((kind, texts) -> texts
				.forEach((text) -> err.printNow(MatchedPhrases.OBJECTION + kind + ": " + text.replace('\n', ' '))));
			throw new CommandException(ExitStatus.FAILED, "Nothing has changed");
		}
	}

	private static Map<String, List<String>> objectionsOf(JsonNode preview, Map<FindingKind, List<String>> own) {
		Map<String, List<String>> open = new LinkedHashMap<>();
		own.forEach((kind, texts) -> texts.forEach((text) -> add(open, kind.label(), text)));
		preview.path("findings")
			.valueStream()
			.filter((finding) -> CliJson.text(finding, "level").equals("objection"))
			.forEach((finding) -> add(open, CliJson.text(finding, "kind"), CliJson.text(finding, "text")));
		// a node of the release names no kinds
		if (!preview.has("findings")) {
			CliJson.texts(preview, "objections").forEach((text) -> add(open, "", text));
		}
		return open;
	}

	private static void add(Map<String, List<String>> open, String kind, String text) {
		open.computeIfAbsent(kind, (same) -> new ArrayList<>()).add(text);
	}

	/** The values of {@code --accept}. */
	static final class Kinds implements ITypeConverter<String>, Iterable<String> {

		@Override
		public String convert(String label) {
			return FindingKind.ofObjection(label)
				.orElseThrow(() -> new TypeConversionException(
						"'" + label + "' is no kind of objection: use the kind that the objection names"))
				.label();
		}

		@Override
		public Iterator<String> iterator() {
			return FindingKind.objections().map(FindingKind::label).iterator();
		}

	}

}
