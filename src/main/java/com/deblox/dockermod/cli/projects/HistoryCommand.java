package com.deblox.dockermod.cli.projects;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.ListOptions;
import com.deblox.dockermod.cli.output.Listing;
import com.deblox.dockermod.cli.output.TextFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/** {@code dockermod history}: lists the deploys of a project, or shows one. */
@Command(name = "history", description = "Lists the deploys of a project, also the failed ones, the newest first.")
public final class HistoryCommand implements Runnable {

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Parameters(arity = "0..1", paramLabel = "NUMBER",
			description = "Print what this deploy has changed and accepted, and the output of a failed one")
	private @Nullable Integer number;

	@Mixin
	private OwnedProjectOption project = new OwnedProjectOption();

	@Option(names = "--on", paramLabel = "NODE",
			description = "The home of the project, if several nodes have the name")
	private @Nullable String node;

	@Mixin
	private ListOptions output = new ListOptions();

	@Override
	public void run() {
		if (this.number != null && this.output.isSet()) {
			throw new CommandException(ExitStatus.USAGE,
					"--quiet and --format have an effect only on the list: leave them out");
		}
		ProjectRun run = this.project.open(this.parent, null);
		JsonNode deploys = run.history(this.node, this.number);
		if (this.number != null) {
			show(deploys, this.number, this.parent);
		}
		else {
			print(deploys, this.output, run);
		}
	}

	static void print(JsonNode deploys, ListOptions output, ProjectRun run) {
		Invocation command = run.command();
		Listing listing = output.listing(false, "Number",
				List.of("Number", "Deployed", "By", "Images", "Note", "Commit", "Changes"));
		Instant now = command.environment().clock().instant();
		for (JsonNode deploy : deploys) {
			listing.row(text(deploy, "number"), TextFormat.ago(deploy.path("time"), now), TextFormat.author(deploy),
					TextFormat.labels(deploy.path("images")), note(deploy), text(deploy, "commit"),
					String.join("; ", changes(deploy)));
		}
		listing.print(command.out());
		// scripts read the list
		if (!output.isSet()) {
			GitCommand.describe(command, run::mayMean, command.err()::printNow)
				.ifPresent((branch) -> command.err().printNow("It follows the branch " + branch));
		}
	}

	private static String note(JsonNode deploy) {
		return ((deploy.path("failed").asBoolean(false) ? "failed " : deploy.has("error") ? "incomplete " : "")
				+ (deploy.has("lostImages") ? "image gone " : "")
				+ (deploy.hasNonNull("rollbackTo") ? "rollback to " + text(deploy, "rollbackTo") : ""))
			.strip();
	}

	private static List<String> changes(JsonNode deploy) {
		return deploy.path("changes")
			.propertyStream()
			.map((change) -> change.getKey() + ": " + change.getValue().asString(""))
			.toList();
	}

	private static List<String> findings(JsonNode deploy) {
		return deploy.path("findings")
			.valueStream()
			.map((one) -> (one.path("accepted").asBoolean(false) ? "Accepted " : "Not accepted ") + text(one, "kind")
					+ ": " + text(one, "text"))
			.toList();
	}

	static void show(JsonNode deploys, int number, Invocation command) {
		JsonNode deploy = deploys.valueStream()
			.filter((one) -> one.path("number").asInt(0) == number)
			.findFirst()
			.orElseThrow(() -> new CommandException(ExitStatus.FAILED, "The cluster has no deploy " + number
					+ " of this project: 'dockermod history' shows those that it has"));
		Stream
			.of("Deploy " + number + " by " + TextFormat.author(deploy) + " at " + text(deploy, "time")
					+ text(deploy, "commit").replaceFirst(".+", ", commit $0")
					+ note(deploy).replaceFirst(".+", " ($0)"), String.join("\n", changes(deploy)),
					String.join("\n", findings(deploy)), text(deploy, "log"), text(deploy, "error"))
			.filter((part) -> !part.isEmpty())
			.forEach(command.out()::printNow);
	}

}
