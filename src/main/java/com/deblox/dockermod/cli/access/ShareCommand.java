package com.deblox.dockermod.cli.access;

import java.util.List;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.MatchedPhrases;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.containers.ProjectNames;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.ListOptions;
import com.deblox.dockermod.cli.output.Listing;
import com.deblox.dockermod.cli.projects.ProjectOption;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code dockermod share}: creates, lists and revokes read-only tokens for a compose
 * project.
 */
@Command(name = "share",
		description = "Prints a token with which others can read the states and logs of one of your compose projects, "
				+ "and change nothing. It ends with your own token at the latest.",
		footer = { "", "An administrator can share any project. The reader uses the token like any other: in the "
				+ "web UI, with 'dockermod logs', or in a docker context." })
public final class ShareCommand implements Callable<Integer> {

	private static final DockerPath SHARES = DockerPath.of("cluster", "shares");

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Parameters(arity = "0..1", paramLabel = "PROJECT", description = "The same as -p")
	private @Nullable String project;

	@Mixin
	private ProjectOption option = new ProjectOption();

	@Option(names = "--days", paramLabel = "DAYS",
			description = "The time for which the share is valid, at most 90 (default: 7)")
	private @Nullable Integer days;

	@Option(names = "--owner", paramLabel = "OWNER",
			description = "The user or @group whose project it is, if several have one of this name")
	private @Nullable String owner;

	@Option(names = "--list", description = "List your shares; an administrator sees all")
	private boolean list;

	@Option(names = "--revoke", paramLabel = "ID", description = "End a share")
	private @Nullable String revoke;

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	@Mixin
	private ListOptions output = new ListOptions();

	@Override
	public Integer call() {
		if (this.project != null && !this.list && new ProjectNames(this.parent).meansList(this.project)) {
			this.project = null;
			this.list = true;
		}
		if (this.option.named() != null || (!this.list && this.revoke == null)) {
			this.project = this.option.resolve(this.parent.environment(), this.project);
		}
		checkUsage();
		if (this.project != null) {
			share(this.project);
		}
		else if (this.revoke != null && this.dryRun) {
			new DryRun(this.parent).revoke(SHARES, this.revoke, false);
		}
		else if (this.revoke != null) {
			this.parent.node().exchange("DELETE", DockerPath.of("cluster", "shares", this.revoke), null);
			this.parent.out().printNow(this.revoke + " is revoked.");
		}
		else {
			list();
		}
		return ExitStatus.SUCCESS;
	}

	private void checkUsage() {
		int tasks = ((this.project != null) ? 1 : 0) + (this.list ? 1 : 0) + ((this.revoke != null) ? 1 : 0);
		if (tasks != 1 || (this.project == null && (this.days != null || this.owner != null))) {
			throw new CommandException(ExitStatus.USAGE,
					"Use one of 'dockermod share PROJECT', 'dockermod share --list' and 'dockermod share --revoke ID'");
		}
		this.output.checkOnlyWithList(this.list);
		if (this.dryRun && this.list) {
			throw new CommandException(ExitStatus.USAGE, "--list changes nothing: leave out --dry-run");
		}
	}

	private void share(String project) {
		ObjectNode body = JsonNodeFactory.instance.objectNode().put("project", project);
		if (this.days != null) {
			body.put("days", this.days);
		}
		if (this.owner != null) {
			body.put("owner", this.owner);
		}
		if (this.dryRun) {
			JsonNode preview = new DryRun(this.parent).preview(DockerPath.of("cluster", "shares", "preview"), body);
			String of = CliJson.text(preview, "owner");
			this.parent.err()
				.printNow("You would get a token to read the project " + project + (of.isEmpty() ? "" : " of " + of)
						+ ", valid until " + CliJson.text(preview, "expires") + ".");
			return;
		}
		JsonNode share = this.parent.node().exchange("POST", SHARES, body);
		this.parent.out().printNow(CliJson.text(share, "token"));
		this.parent.err()
			.printNow(MatchedPhrases.TOKEN + "the project " + CliJson.text(share, "project") + " is valid until "
					+ CliJson.text(share, "expires")
					+ ". Everybody who has it can read the project's logs. To revoke it: " + "dockermod share --revoke "
					+ CliJson.text(share, "id"));
	}

	private void list() {
		Listing listing = this.output.listing(false, "ID",
				List.of("ID", "Project", "Owner", "Issued", "Expires", "State"));
		for (JsonNode share : this.parent.node().get(SHARES).path("tokens")) {
			String owner = CliJson.text(share, "owner");
			listing.row(CliJson.text(share, "id"), CliJson.text(share, "project"), ProjectName.writeOwner(owner),
					CliJson.text(share, "issued"), CliJson.text(share, "expires"),
					share.path("revoked").asBoolean() ? "revoked" : "valid");
		}
		listing.print(this.parent.out());
	}

}
