package com.deblox.dockermod.base.findings;

import java.util.Locale;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A problem that the doctor found.
 *
 * @param check the name of the check: one word, for scripts
 * @param node the node with the problem; empty for this host, or for all nodes
 * @param what the problem
 * @param why its consequence
 * @param fix the command or the setting that fixes it
 */
public record Finding(Severity severity, String check, String node, String what, String why, String fix) {

	public static Finding error(String check, String node, String what, String why, String fix) {
		return new Finding(Severity.ERROR, check, node, what, why, fix);
	}

	public static Finding warning(String check, String node, String what, String why, String fix) {
		return new Finding(Severity.WARNING, check, node, what, why, fix);
	}

	public ObjectNode json() {
		return JsonNodeFactory.instance.objectNode()
			.put("severity", this.severity.name().toLowerCase(Locale.ROOT))
			.put("check", this.check)
			.put("node", this.node)
			.put("what", this.what)
			.put("why", this.why)
			.put("fix", this.fix);
	}

	public static Finding of(JsonNode json) {
		Severity severity = switch (json.path("severity").asString("")) {
			case "error" -> Severity.ERROR;
			case "hint" -> Severity.HINT;
			default -> Severity.WARNING;
		};
		return new Finding(severity, json.path("check").asString(""), json.path("node").asString(""),
				json.path("what").asString(""), json.path("why").asString(""), json.path("fix").asString(""));
	}

	/**
	 * The severity of a finding.
	 */
	public enum Severity {

		/** Something does not work, or is not secure. */
		ERROR,

		/** Something works, but not as people expect. */
		WARNING,

		/** Something works as before, and could be better. It changes no exit status. */
		HINT

	}

}
