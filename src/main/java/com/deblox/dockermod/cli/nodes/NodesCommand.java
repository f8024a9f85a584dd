package com.deblox.dockermod.cli.nodes;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.LinePrinter;
import com.deblox.dockermod.cli.output.ListOptions;
import com.deblox.dockermod.cli.output.Listing;
import com.deblox.dockermod.cli.output.TextFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;
import tools.jackson.databind.JsonNode;

/**
 * {@code dockermod nodes}: lists the nodes of the cluster.
 */
@Command(name = "nodes", aliases = "node",
		description = "Manages the nodes of the cluster. Without a command, it lists them, including lost ones.")
public final class NodesCommand implements Callable<Integer> {

	private static final List<String> FIELDS = List.of("Name", "State", "Running", "CPUs", "Memory", "Engine",
			"Version", "Address", "Labels");

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Spec
	@SuppressWarnings("NullAway.Init")
	private CommandSpec spec;

	@Parameters(arity = "0..*", paramLabel = "ls", description = "Optional, as in 'docker node ls'")
	private List<String> words = new ArrayList<>();

	@Mixin
	private ListOptions output = new ListOptions();

	@Option(names = "--json", description = "Print the response of GET /cluster/nodes")
	private boolean json;

	@Override
	public Integer call() {
		if (!List.of("", "ls", "list").contains(String.join(" ", this.words))) {
			throw new UnmatchedArgumentException(this.spec.commandLine(), this.words);
		}
		Listing listing = this.output.listing(this.json, "Name", FIELDS);
		JsonNode response = this.parent.node().get(DockerPath.of("cluster", "nodes"));
		if (this.json) {
			this.parent.out().printNow(CliJson.pretty(response));
		}
		else {
			print(response, listing, this.parent.environment().clock(), this.parent.out());
		}
		return ExitStatus.SUCCESS;
	}

	/** Prints the response of {@code GET /cluster/nodes} as a table. */
	static void print(JsonNode response, Clock clock, LinePrinter out) {
		print(response, new Listing(FIELDS, null, false), clock, out);
	}

	private static void print(JsonNode response, Listing listing, Clock clock, LinePrinter out) {
		for (JsonNode node : response.path("nodes")) {
			boolean known = !node.path("engineVersion").asString("").isEmpty();
			listing.row(node.path("labels"), node.path("dockerInstance").asString(""), state(node, clock),
					node.has("containers") ? node.path("running").asInt() + "/" + node.path("containers").asInt() : "-",
					known ? node.path("cpus").asString() : "-",
					known ? TextFormat.memory(node.path("memory").asLong()) : "-",
					known ? node.path("engineVersion").asString() : "-", node.path("version").asString("-"),
					node.path("address").asString("-"), TextFormat.labels(node.path("labels")));
		}
		listing.heading("Name", "NODE").print(out);
	}

	private static String state(JsonNode node, Clock clock) {
		StringBuilder state = new StringBuilder(node.path("state").asString(""));
		Instant since = TextFormat.instant(node.path("since"));
		if (!state.toString().equals("up") && since != null) {
			state.append(" for ").append(TextFormat.duration(Duration.between(since, clock.instant())));
		}
		if (!node.path("registered").asBoolean(true)) {
			state.append(", unregistered");
		}
		if (node.path("draining").asBoolean()) {
			state.append(", draining");
		}
		return state.toString();
	}

}
