package com.deblox.dockermod.cli.access;

import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.LinePrinter;
import com.deblox.dockermod.cli.output.ListOptions;
import com.deblox.dockermod.cli.output.Listing;
import com.deblox.dockermod.cli.output.TextFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code dockermod audit}: searches the audit records of all nodes.
 */
@Command(name = "audit", description = "Lists who changed what, from the records of all nodes, the newest last.",
		exitCodeList = { "0:success", "1:the node refused the command", "2:wrong usage", "3:no node answered",
				"4:the list is incomplete: standard error names the missing nodes" })
public final class AuditCommand implements Callable<Integer> {

	private static final Duration TIMEOUT = Duration.ofSeconds(40);

	private static final int PAGE_SIZE = 2000;

	private static final int MAX_LIMIT = 100_000;

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Option(names = "--who", paramLabel = "USER", description = "Only the requests of this user")
	private @Nullable String who;

	@Option(names = "--what", paramLabel = "TEXT",
			description = "Only the requests about this name, compose project or service, image, or beginning of an id")
	private @Nullable String what;

	@Option(names = "--since", paramLabel = "TIME",
			description = "Only from this time on: yesterday, today, 2h, 3d, 2026-01-31, 2026-01-31T10:00:00Z")
	private @Nullable String since;

	@Option(names = "--until", paramLabel = "TIME", description = "Only before this time")
	private @Nullable String until;

	@Option(names = { "-n", "--limit" }, paramLabel = "RECORDS",
			description = "The number of the newest records to print; 100 by default")
	private int limit = 100;

	@Mixin
	private ListOptions output = new ListOptions();

	@Option(names = "--json", description = "Print the response of GET /cluster/audit, with all pages in one")
	private boolean json;

	@Override
	public Integer call() {
		if (this.limit < 1 || this.limit > MAX_LIMIT) {
			throw new CommandException(ExitStatus.USAGE, "--limit is " + this.limit + ": use 1 to " + MAX_LIMIT);
		}
		Listing listing = this.output.listing(this.json, "ID", AuditTable.FIELDS);
		// "yesterday" is meant in the user's time zone
		Clock clock = this.parent.environment().clock().withZone(ZoneId.systemDefault());
		ObjectNode answer = readPages(
				DockerPath.of("cluster", "audit")
					.with("who", this.who)
					.with("what", this.what)
					.with("since", (this.since != null) ? TextFormat.epochSeconds("--since", this.since, clock) : null),
				(this.until != null) ? TextFormat.epochSeconds("--until", this.until, clock) : null);
		if (this.json) {
			CliJson.pretty(answer).lines().map(TextFormat::escaped).forEach(this.parent.out()::print);
			this.parent.out().flush();
		}
		else {
			AuditTable.print(answer.path("records"), clock.getZone(), listing, this.parent.out());
		}
		return report(answer);
	}

	/** A node that is missing on one page is missing in the whole result. */
	private ObjectNode readPages(DockerPath path, @Nullable String until) {
		Deque<JsonNode> records = new ArrayDeque<>();
		Map<String, JsonNode> nodes = new LinkedHashMap<>();
		String next = until;
		JsonNode page;
		do {
			page = readPage(path.with("until", next).with("limit", Math.min(PAGE_SIZE, this.limit - records.size())));
			page.path("records").valueStream().toList().reversed().forEach(records::addFirst);
			page.path("nodes")
				.forEach((node) -> nodes.merge(node.path("name").asString(""), node,
						(known, now) -> (now.has("error") && !known.has("error")) ? now : known));
			next = page.path("nextUntil").asString(null);
		}
		while (next != null && records.size() < this.limit && !page.path("records").isEmpty());
		ObjectNode answer = JsonNodeFactory.instance.objectNode();
		answer.putArray("records").addAll(records);
		if (next != null) {
			answer.put("nextUntil", next);
		}
		answer.put("complete", nodes.values().stream().noneMatch((node) -> node.has("error")));
		answer.putArray("nodes").addAll(nodes.values());
		return answer;
	}

	private JsonNode readPage(DockerPath path) {
		JsonNode page = this.parent.node().exchange("GET", path, null, TIMEOUT);
		if (!page.path("records").isArray()) {
			throw this.parent.node().notDockerMod(null);
		}
		return page;
	}

	private int report(JsonNode answer) {
		LinePrinter err = this.parent.err();
		if (answer.has("nextUntil")) {
			err.printNow("Older records match, too: use a higher --limit, or --until "
					+ TextFormat.escaped(answer.path("nextUntil").asString("")));
		}
		for (JsonNode node : answer.path("nodes")) {
			node.path("warnings").forEach((warning) -> err.printNow(TextFormat.escaped(warning.asString(""))));
		}
		for (JsonNode node : answer.path("nodes")) {
			if (node.has("error")) {
				err.printNow(TextFormat.escaped("Records of " + node.path("name").asString("") + " are missing: "
						+ node.path("error").asString("")));
			}
		}
		return answer.path("complete").asBoolean() ? ExitStatus.SUCCESS : ExitStatus.PARTIAL;
	}

}
