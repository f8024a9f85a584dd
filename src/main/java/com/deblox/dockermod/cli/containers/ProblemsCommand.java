package com.deblox.dockermod.cli.containers;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.ListOptions;
import com.deblox.dockermod.cli.output.Listing;
import com.deblox.dockermod.cli.output.TextFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/**
 * {@code dockermod problems}: lists what is wrong with containers and nodes.
 */
@Command(name = "problems", description = "Lists the containers and nodes that have a problem, the most serious first.",
		exitCodeList = { "0:success, also if there are problems", "1:the node refused the command", "2:wrong usage",
				"3:no node answered", "4:the list is incomplete, because there are too many problems" },
		footer = { "", "The web UI shows the same list. With --json, you also get the output of a failed health check "
				+ "or update." })
public final class ProblemsCommand implements Callable<Integer> {

	private static final int MOST = 1000;

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Mixin
	private ListOptions output = new ListOptions();

	@Option(names = "--json", description = "Print the response of GET /cluster/problems")
	private boolean json;

	@Override
	public Integer call() {
		Listing listing = this.output.listing(this.json, "ID",
				List.of("Kind", "Name", "Node", "Since", "Reason", "ID", "Summary"));
		JsonNode response = this.parent.node().get(DockerPath.of("cluster", "problems").with("limit", MOST));
		JsonNode problems = response.path("problems");
		if (this.json) {
			this.parent.out().printNow(CliJson.pretty(response));
		}
		else if (problems.isEmpty() && !this.output.isSet()) {
			this.parent.out().printNow("There are no problems.");
		}
		else {
			Instant now = this.parent.environment().clock().instant();
			for (JsonNode problem : problems) {
				listing.row(text(problem, "kind"), nameOf(problem), text(problem, "dockerInstance"),
						TextFormat.ago(problem.path("since"), now), reasonOf(problem), text(problem, "containerId"),
						text(problem, "summary"));
			}
			listing.print(List.of("Kind", "Name", "Node", "Since", "Reason"), this.parent.out());
		}
		int more = response.path("total").asInt(0) - problems.size();
		if (more > 0) {
			this.parent.err().printNow("This list is incomplete: there are " + more + " less serious problems");
		}
		return (more > 0) ? ExitStatus.PARTIAL : ExitStatus.SUCCESS;
	}

	private static String nameOf(JsonNode problem) {
		return Stream.of("name", "project", "site")
			.filter(problem::has)
			.map((field) -> text(problem, field))
			.findFirst()
			.orElse(Listing.NONE);
	}

	/** No other command shows the error of a backup that a timer has started. */
	private static String reasonOf(JsonNode problem) {
		return (text(problem, "kind").equals("backup-failed") && problem.has("output"))
				? text(problem, "reason") + ". The error: " + text(problem, "output") : text(problem, "reason");
	}

}
