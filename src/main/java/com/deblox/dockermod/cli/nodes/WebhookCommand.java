package com.deblox.dockermod.cli.nodes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code dockermod webhook}: connects the cluster to a chat and to a dead man's switch.
 */
@Command(name = "webhook", synopsisSubcommandLabel = "COMMAND",
		description = "Connects the whole cluster to your chat, which then hears of each problem, and to a dead man's switch, which notices if all hosts are down. Only administrators may do that.")
public final class WebhookCommand implements Runnable {

	private static final DockerPath RECEIVERS = DockerPath.of("cluster", "receivers");

	private static final String WEBHOOK = "webhook";

	private static final String HEARTBEAT = "heartbeat";

	/** More than a node accepts, which then names its limit. */
	private static final int MOST_BYTES = 9 * 1024;

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Override
	public void run() {
		throw new CommandException(ExitStatus.USAGE, "A command is missing: 'dockermod webhook --help' lists them");
	}

	@Command(
			description = "Sends a test message, and stores the URL on all nodes, encrypted, if the message has arrived. No node needs a restart.")
	int set(@Parameters(arity = "0..1", paramLabel = "URL",
			description = "The webhook of your chat. With -, the URL comes from standard input, where other users of this machine cannot see it") @Nullable String url,
			@Option(names = "--format", paramLabel = "FORMAT",
					description = "json, slack, mattermost, discord, telegram, teams, google-chat, ntfy or alertmanager (default: the URL decides)") @Nullable String format,
			@Option(names = "--heartbeat", paramLabel = "URL",
					description = "A dead man's switch, such as Healthchecks.io or Uptime Kuma, which one node then calls each minute. This URL can be -, too") @Nullable String heartbeat,
			@Option(names = "--dry-run", description = DryRun.HELP) boolean dryRun) {
		if (url == null && (heartbeat == null || format != null)) {
			throw new CommandException(ExitStatus.USAGE,
					"The URL is missing: name the webhook of your chat, or only a dead man's switch with --heartbeat");
		}
		if ("-".equals(url) && "-".equals(heartbeat)) {
			throw new CommandException(ExitStatus.USAGE,
					"Standard input has room for one URL: run the command once for each");
		}
		if (dryRun) {
			this.parent.node().get(RECEIVERS);
			this.parent.out().printNow("The cluster would try each URL, and then store it.");
			return ExitStatus.SUCCESS;
		}
		if (url != null) {
			JsonNode stored = store(WEBHOOK, url, format);
			this.parent.out()
				.printNow(CliJson.text(stored, "host") + " took a test message in the format "
						+ CliJson.text(stored, "format") + ", and now gets the problems of the cluster.");
		}
		if (heartbeat != null) {
			this.parent.out()
				.printNow(CliJson.text(store(HEARTBEAT, heartbeat, null), "host")
						+ " took a heartbeat, and now gets one each minute. Let it raise its alarm after three minutes without one.");
		}
		return ExitStatus.SUCCESS;
	}

	private JsonNode store(String kind, String url, @Nullable String format) {
		ObjectNode body = JsonNodeFactory.instance.objectNode().put("url", url.equals("-") ? readInput() : url);
		if (format != null) {
			body.put("format", format);
		}
		return find(kind, this.parent.node().exchange("PUT", DockerPath.of("cluster", "receivers", kind), body))
			.orElseThrow(() -> this.parent.node().notDockerMod(null));
	}

	private String readInput() {
		try {
			return new String(this.parent.environment().in().readNBytes(MOST_BYTES), StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.FAILED, "Standard input cannot be read: " + ex.getMessage(), ex);
		}
	}

	private static Optional<JsonNode> find(String kind, JsonNode answer) {
		return answer.path("receivers")
			.valueStream()
			.filter((one) -> CliJson.text(one, "kind").equals(kind))
			.findFirst();
	}

	@Command(aliases = "rm", description = "Removes the webhook of the cluster. One in the settings of a node stays.")
	int remove(@Option(names = "--heartbeat", description = "Remove the dead man's switch instead") boolean heartbeat,
			@Option(names = "--dry-run", description = DryRun.HELP) boolean dryRun) {
		String kind = heartbeat ? HEARTBEAT : WEBHOOK;
		if (!dryRun) {
			this.parent.node().exchange("DELETE", DockerPath.of("cluster", "receivers", kind), null);
		}
		else if (find(kind, this.parent.node().get(RECEIVERS)).isEmpty()) {
			throw new CommandException(ExitStatus.FAILED, "The cluster has no " + kind + " to remove.");
		}
		this.parent.out().printNow("The " + kind + " of the cluster " + (dryRun ? "would be" : "is") + " removed.");
		return ExitStatus.SUCCESS;
	}

	@Command(aliases = "ls", description = "Lists what the cluster calls, with only the host of each URL.")
	int list() {
		Table table = new Table("KIND", "HOST", "FORMAT", "STORED");
		this.parent.node()
			.get(RECEIVERS)
			.path("receivers")
			.forEach((one) -> table.row(CliJson.text(one, "kind"), CliJson.text(one, "host"),
					CliJson.text(one, "format"), CliJson.text(one, "stored")));
		table.print(this.parent.out());
		return ExitStatus.SUCCESS;
	}

}
