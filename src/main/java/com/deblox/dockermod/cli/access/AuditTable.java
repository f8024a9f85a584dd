package com.deblox.dockermod.cli.access;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.output.LinePrinter;
import com.deblox.dockermod.cli.output.Listing;
import com.deblox.dockermod.cli.output.TextFormat;
import tools.jackson.databind.JsonNode;

/**
 * Prints audit records, with a row for each object. Clients wrote much of this text, so
 * no cell can hold a line break, a terminal escape sequence, or the gap between two
 * columns.
 */
final class AuditTable {

	static final List<String> FIELDS = List.of("Time", "Who", "Action", "Result", "Name", "ID", "Project", "Owner",
			"Node");

	/** A longer cell could wrap, and look like another row. */
	private static final int LONGEST_CELL = 64;

	private static final Pattern ROUTE = Pattern.compile("([A-Z]+) (?:/cluster)?/([a-z]+)(/.*)?");

	/** An action of the JSON API, such as {@code stop-container}. */
	private static final Pattern VERB_FIRST = Pattern.compile("([a-z]+)-(?:raw-)?(container|image)");

	/** The actions whose words do not follow from a rule. */
	private static final Map<String, String> SPECIAL = Map.ofEntries(Map.entry("POST /images/create", "image pull"),
			Map.entry("GET /containers/{id}/archive", "container cp from"),
			Map.entry("PUT /containers/{id}/archive", "container cp to"),
			Map.entry("POST /containers/{id}/exec", "exec create"), Map.entry("POST /commit", "container commit"),
			Map.entry("POST /build", "image build"), Map.entry("POST /session", "build session"),
			Map.entry("POST /grpc", "build session"), Map.entry("GET /cluster/logs", "container logs"),
			Map.entry("GET /cluster/files/content", "file download"),
			Map.entry("PUT /cluster/files/content", "file upload"), Map.entry("GET /cluster/files", "file list"),
			Map.entry("POST /cluster/tokens", "token create"),
			Map.entry("DELETE /cluster/tokens/{token}", "token revoke"),
			Map.entry("POST /cluster/me/renew", "token renew"), Map.entry("POST /cluster/shares", "share create"),
			Map.entry("DELETE /cluster/shares/{share}", "share revoke"),
			Map.entry("POST /cluster/certificates", "certificate create"),
			Map.entry("POST /cluster/updates", "container update"), Map.entry("move", "move start"),
			Map.entry("POST /cluster/moves", "move start"), Map.entry("DELETE /cluster/moves/{id}", "move cancel"),
			Map.entry("POST /cluster/backups", "backup create"),
			Map.entry("POST /cluster/rebalance", "cluster rebalance"),
			Map.entry("POST /cluster/restarts/{name}/force", "failover force"),
			Map.entry("DELETE /cluster/restarts/{name}", "failover forget"),
			Map.entry("GET /cluster/projects/{name}/files", "project open"), Map.entry("register", "node register"),
			Map.entry("unregister", "node unregister"), Map.entry("POST /sign-in/poll", "user login"),
			Map.entry("POST /sign-in/code", "user login"), Map.entry("POST /ui/signed-in", "user login"),
			Map.entry("POST /sign-in/renew", "token renew"), Map.entry("POST /sign-in/end", "user logout"));

	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

	private AuditTable() {
	}

	static void print(JsonNode records, ZoneId zone, Listing listing, LinePrinter out) {
		listing.heading("Time", "TIME (" + zone.getId().replace("Etc/", "") + ")");
		for (JsonNode record : records) {
			Instant time = TextFormat.instant(record.path("time"));
			JsonNode subjects = record.path("subjects");
			for (JsonNode subject : subjects.isEmpty() ? List.of(record.path("none")) : subjects) {
				String name = subjects.isEmpty() ? text(record, "what")
						: subject.path("name").asString(text(subject, "image"));
				listing.row(Stream
					.of((time != null) ? TIME.format(time.atZone(zone)) : "",
							text(record, "who") + (record.has("share") ? " (share)" : ""), action(record),
							result(record), name, TextFormat.shortId(text(subject, "id")), project(subject),
							text(subject, "owner"), subject.path("node").asString(text(record, "node")))
					.map(AuditTable::cell)
					.toArray(String[]::new));
			}
		}
		listing.print(out);
	}

	/** Names each action as the docker command does: an object, and then a verb. */
	private static String action(JsonNode record) {
		String action = text(record, "action");
		Matcher route = ROUTE.matcher(action);
		Matcher verbFirst = VERB_FIRST.matcher(action);
		if (text(record, "surface").equals("http")) {
			return "request";
		}
		if (action.equals("reschedule-container")) {
			// the text also has the old node and the reason
			return text(record, "what").replaceFirst("^reschedule-container", "container failover");
		}
		if (SPECIAL.containsKey(action)) {
			action = SPECIAL.get(action);
		}
		else if (verbFirst.matches()) {
			action = verbFirst.group(2) + " " + verbFirst.group(1).replace("delete", "rm");
		}
		else if (route.matches()) {
			String rest = Objects.toString(route.group(3), "").replaceAll("/(\\{\\w+}|\\*\\*)", "").replace('/', ' ');
			action = route.group(2).replaceFirst("s$", "") + rest + (route.group(1).equals("DELETE") ? " rm" : "");
		}
		return action + (record.has("privileged") ? " --privileged" : "")
				+ (record.has("runs") ? ": " + text(record, "runs") : "");
	}

	private static String result(JsonNode record) {
		int status = record.path("status").asInt(0);
		return text(record, "result") + ((status >= 400) ? " " + status : "");
	}

	private static String project(JsonNode subject) {
		return text(subject, "project") + (subject.has("service") ? "/" + text(subject, "service") : "");
	}

	private static String text(JsonNode json, String field) {
		return json.path(field).asString("");
	}

	private static String cell(String text) {
		String safe = TextFormat.escaped(text.replace("\\", "\\\\")).replaceAll("^ | $|(?<= ) ", "\\\\u0020");
		if (safe.codePointCount(0, safe.length()) > LONGEST_CELL) {
			return safe.substring(0, safe.offsetByCodePoints(0, LONGEST_CELL - 1)) + "…";
		}
		return safe.isEmpty() ? "-" : safe;
	}

}
