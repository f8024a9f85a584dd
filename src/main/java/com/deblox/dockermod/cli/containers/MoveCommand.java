package com.deblox.dockermod.cli.containers;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.CliJson;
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
import tools.jackson.databind.node.ObjectNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/**
 * {@code dockermod move}: moves a project, a container or a volume to another node, or
 * manages such moves.
 */
@Command(name = "move",
		description = "Moves a compose project, a container or a volume to another node, with its data. If it does not run "
				+ "there, it runs on its old node again.",
		exitCodeList = { "0:success", "1:the node refused the command, or the move was rolled back", "2:wrong usage",
				"3:no node answered, so the result of the move is unknown",
				"4:the move left out some data, or a node did not answer --list or --clean: standard error names it" },
		footer = { "",
				"Ctrl-C leaves the move running. If the old node or the node that you are connected to is "
						+ "unavailable, the command waits for ten minutes, and then exits with 3.",
				"", ProjectNames.RULE })
public final class MoveCommand implements Callable<Integer> {

	/** A request makes the checks of its preview before the node answers. */
	public static final Duration PLANNING_TIME = DryRun.TIME;

	public static final DockerPath MOVES = DockerPath.of("cluster", "moves");

	/** A daemon deletes the files of a volume one by one. */
	private static final Duration CLEANING_TIME = Duration.ofHours(1);

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Parameters(index = "0", arity = "0..1", paramLabel = "NAME", completionCandidates = MoveSubject.Names.class,
			description = "A compose project or a container")
	private @Nullable String name;

	@Parameters(index = "1", arity = "0..1", paramLabel = "NODE",
			description = "The new node (default: the cluster chooses)")
	private @Nullable String target;

	@Mixin
	private MoveSubject subject = new MoveSubject();

	@Option(names = "--accept-differences", description = "Go on if the new node drops a setting of a container")
	private boolean acceptsDifferences;

	@Option(names = "--dry-run",
			description = "Change nothing, and show what would move, or what --cancel or --clean would do")
	private boolean dryRun;

	@Option(names = { "-d", "--detach" }, description = "Do not wait for the end of the move")
	private boolean detach;

	@Option(names = "--list", description = "List the running moves, and the last ones that have ended")
	private boolean list;

	@Option(names = "--follow", description = "Show the move of NAME until it ends. NAME can also be the id of a move")
	private boolean follow;

	@Option(names = "--cancel",
			description = "Cancel the move of NAME, before it stops the containers or while it waits for the new copy")
	private boolean cancel;

	@Option(names = "--clean", description = "Delete the old volumes that moves of NAME have left")
	private boolean clean;

	@Mixin
	private ListOptions output = new ListOptions();

	@Option(names = "--json", description = "Print the responses of /cluster/moves as lines of JSON")
	private boolean json;

	@Override
	public Integer call() throws InterruptedException {
		if (this.name != null && this.target == null && this.subject.isEmpty(false)
				&& !(this.follow || this.cancel || this.clean) && new ProjectNames(this.parent).meansList(this.name)) {
			this.name = null;
			this.list = true;
		}
		checkUsage();
		checkDryRun();
		this.output.checkOnlyWithList(this.list);
		if (this.list) {
			return list();
		}
		if (this.name == null || this.name.isEmpty()) {
			throw usage("NAME is missing: name a compose project or a container, or a volume with --volume");
		}
		if (this.clean) {
			return clean(this.subject.withOwner(this.name));
		}
		MoveProgress progress = new MoveProgress(this.parent, this.json);
		if (this.follow) {
			return await(find(this.name), progress, "moved");
		}
		return this.cancel ? cancel(this.name, progress) : move(this.name, progress);
	}

	private void checkUsage() {
		long modes = Stream.of(this.list, this.follow, this.cancel, this.clean).filter((on) -> on).count();
		if (modes > 1) {
			throw usage("--list, --follow, --cancel and --clean exclude each other: use one of them");
		}
		if (modes == 1 && (this.target != null || !this.subject.isEmpty(this.clean))) {
			throw usage("NODE, --volume, --project, --owner, --from and --leave describe a new move: leave them out");
		}
		if (this.detach && modes == 1 && !this.cancel) {
			throw usage("--detach has an effect only on a new move and on --cancel: leave it out");
		}
		if (this.list && this.name != null) {
			throw usage("--list shows all moves: leave out the name, or use --follow");
		}
	}

	private void checkDryRun() {
		if (this.dryRun && (this.list || this.follow)) {
			throw usage("--list and --follow change nothing: leave out --dry-run");
		}
		if (this.dryRun && this.detach) {
			throw usage("--detach has no effect on a dry run: leave it out");
		}
	}

	private int move(String name, MoveProgress progress) throws InterruptedException {
		ObjectNode order = this.subject.toOrder(name);
		if (this.target != null) {
			order.put("to", this.target);
		}
		if (this.acceptsDifferences) {
			order.put("acceptDifferences", true);
		}
		if (this.dryRun || !this.json) {
			JsonNode preview = this.parent.node().exchange("POST", MOVES.with("preview", true), order, PLANNING_TIME);
			this.subject.reportNamesake(text(preview, "kind"), text(preview, "name"), this.parent);
			if (this.json) {
				this.parent.out().printNow(preview.toString());
			}
			else {
				MovePreview.print(preview, this.dryRun, this.parent.out());
				progress.warn(preview);
			}
			if (this.dryRun) {
				return preview.path("complete").asBoolean(true) ? ExitStatus.SUCCESS : ExitStatus.PARTIAL;
			}
			// the cluster must not choose other nodes than those that the preview has
			// shown
			order.put("from", text(preview, "from")).put("to", text(preview, "to"));
		}
		JsonNode status = start(order);
		if (this.json) {
			this.subject.reportNamesake(text(status, "kind"), text(status, "name"), this.parent);
		}
		String moved = text(status, "name");
		tell((this.detach ? "The move has begun. 'dockermod move --follow " + moved + "' shows it, and "
				: "Ctrl-C leaves the move running. ") + "'dockermod move --cancel " + moved + "' cancels it.");
		return await(status, progress, "moved");
	}

	private JsonNode start(ObjectNode order) {
		try {
			return this.parent.node().exchange("POST", MOVES, order, PLANNING_TIME);
		}
		catch (CommandException ex) {
			if (ex.status() != ExitStatus.NO_NODE) {
				throw ex;
			}
			throw new CommandException(ex.status(),
					ex.getMessage() + ". 'dockermod move --list' shows whether the move has begun", ex);
		}
	}

	private int cancel(String name, MoveProgress progress) throws InterruptedException {
		JsonNode move = find(name);
		if (!MoveProgress.isRunning(move)) {
			throw new CommandException(ExitStatus.FAILED,
					"The move of " + name + " has ended already: 'dockermod move --list' shows its result");
		}
		if (this.dryRun) {
			return previewCancel(move);
		}
		JsonNode status = this.parent.node()
			.exchange("DELETE", DockerPath.of("cluster", "moves", text(move, "id")), null);
		tell(text(status, "from") + " cancels the move of " + text(status, "name") + ".");
		return await(status, progress, "undone");
	}

	private int previewCancel(JsonNode move) {
		DryRun.checkNoJson(this.json);
		if (!move.path("cancellable").asBoolean(false)) {
			throw new CommandException(ExitStatus.FAILED,
					"The move of " + text(move, "name") + " cannot be cancelled at this step: 'dockermod move --follow "
							+ text(move, "name") + "' shows it");
		}
		tell(text(move, "from") + " would roll back the move of " + text(move, "name") + " to " + text(move, "to")
				+ ".");
		return ExitStatus.SUCCESS;
	}

	private int await(JsonNode status, MoveProgress progress, String wanted) throws InterruptedException {
		if (this.detach) {
			if (this.json) {
				progress.show(status);
			}
			return ExitStatus.SUCCESS;
		}
		JsonNode end = new MoveFollower(this.parent, progress).follow(status);
		if (text(end, "state").equals(wanted)) {
			tell(wanted.equals("undone") ? MoveProgress.whyRolledBack(end) : "");
			return (wanted.equals("undone") || end.path("complete").asBoolean(true)) ? ExitStatus.SUCCESS
					: ExitStatus.PARTIAL;
		}
		throw new CommandException(ExitStatus.FAILED, wanted.equals("moved") ? MoveProgress.whyRolledBack(end)
				: "The move could not be cancelled any more: to go back, move " + text(end, "name") + " again");
	}

	/** Finds the running move with this name or id, or else the newest one. */
	private JsonNode find(String name) {
		JsonNode all = this.parent.node().get(MOVES);
		List<JsonNode> named = all.path("moves")
			.valueStream()
			.filter((move) -> text(move, "name").equals(name) || text(move, "id").equals(name))
			.toList();
		List<JsonNode> running = named.stream().filter(MoveProgress::isRunning).toList();
		if (running.size() > 1) {
			throw new CommandException(ExitStatus.FAILED, running.size() + " running moves have the name " + name
					+ ": name one by its id, which 'dockermod move --list' shows");
		}
		if (running.isEmpty()) {
			// a node that does not answer can have a newer move
			reportMissing(all, "Moves can be missing: ");
		}
		if (named.isEmpty()) {
			throw new CommandException(ExitStatus.FAILED,
					"No node knows a move of " + name + ": 'dockermod move --list' shows all moves");
		}
		return (running.isEmpty() ? named : running).getFirst();
	}

	private int list() {
		Listing listing = this.output.listing(this.json, "ID",
				List.of("ID", "Name", "Kind", "From", "To", "Began", "By", "State"));
		JsonNode all = this.parent.node().get(MOVES);
		if (this.json) {
			this.parent.out().printNow(all.toString());
		}
		else {
			Instant now = this.parent.environment().clock().instant();
			all.path("moves")
				.forEach((move) -> listing.row(text(move, "id"), text(move, "name"), text(move, "kind"),
						text(move, "from"), text(move, "to"), TextFormat.ago(move.path("began"), now),
						TextFormat.person(move.path("by")), MoveProgress.state(move)));
			listing.print(this.parent.out());
		}
		return reportMissing(all, "Moves can be missing: ");
	}

	private int clean(String name) {
		JsonNode result = this.dryRun
				? new DryRun(this.parent)
					.preview(DockerPath.of("cluster", "moves", "clean", "preview").with("name", name), null)
				: this.parent.node()
					.exchange("POST", DockerPath.of("cluster", "moves", "clean").with("name", name), null,
							CLEANING_TIME);
		if (this.json) {
			this.parent.out().printNow(result.toString());
		}
		result.path("removed")
			.forEach((volume) -> tell(text(volume, "dockerInstance")
					+ (this.dryRun ? " would delete " : " has deleted ") + text(volume, "name") + "."));
		return reportMissing(result, "Old volumes can be left: ");
	}

	private int reportMissing(JsonNode result, String consequence) {
		CliJson.texts(result, "errors").forEach((error) -> this.parent.err().printNow(consequence + error));
		return result.path("complete").asBoolean(false) ? ExitStatus.SUCCESS : ExitStatus.PARTIAL;
	}

	private void tell(String line) {
		if (!this.json && !line.isEmpty()) {
			this.parent.out().printNow(line);
		}
	}

	private static CommandException usage(String message) {
		return new CommandException(ExitStatus.USAGE, message);
	}

}
