package com.deblox.dockermod.cli.access;

import java.util.List;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.ListOptions;
import com.deblox.dockermod.cli.output.Listing;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;

/**
 * {@code dockermod limits}: shows the limits of users and groups, and their usage.
 */
@Command(name = "limits", description = "Shows your limits and those of your groups, and what uses them. An "
		+ "administrator sees those of each user and group that has something.")
public final class LimitsCommand implements Callable<Integer> {

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Mixin
	private ListOptions output = new ListOptions();

	@Option(names = "--json", description = "Print the response of GET /cluster/limits")
	private boolean json;

	@Override
	public Integer call() {
		Listing listing = this.output.listing(this.json, "Owner", List.of("Owner", "Limit", "AtMost", "Used", "By"));
		JsonNode response = this.parent.node().get(DockerPath.of("cluster", "limits"));
		if (this.json) {
			this.parent.out().printNow(CliJson.pretty(response));
		}
		else if (response.path("limits").isEmpty() && !this.output.isSet()) {
			this.parent.out().printNow("No limits apply.");
		}
		else {
			response.path("limits")
				.forEach((row) -> listing.row(row.path("owner").asString(""), row.path("name").asString(""),
						row.path("limitText").asString(""), row.path("usedText").asString("-"),
						row.path("usedBy").asString("")));
			listing.print(this.parent.out());
		}
		return ExitStatus.SUCCESS;
	}

}
