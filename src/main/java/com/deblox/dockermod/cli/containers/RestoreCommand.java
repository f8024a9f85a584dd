package com.deblox.dockermod.cli.containers;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.DockerModCommand;
import com.deblox.dockermod.cli.DryRun;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;

/**
 * {@code dockermod restore}: creates the volumes and folders of a backup on a node.
 */
@Command(name = "restore",
		description = "Creates the volumes of a backup on a node, and with --folders its folders. It replaces no file and no volume. With --start, it brings the whole compose project back.")
public final class RestoreCommand implements Callable<Integer> {

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private DockerModCommand parent;

	@Parameters(index = "0", paramLabel = "FILE",
			description = "The archive of 'dockermod backup', or - for standard input")
	private Path file = Path.of("-");

	@Parameters(index = "1", arity = "0..1", paramLabel = "NODE",
			description = "The node for the volumes (default: the node that you are connected to)")
	private @Nullable String node;

	@Option(names = "--folders",
			description = "Also write the folders of the backup, to their paths on the node's host")
	private boolean folders;

	@Option(names = "--start",
			description = "Also write the folders, start the project with the compose files and the images of the backup, and wait until it runs")
	private boolean start;

	@Option(names = "--as", paramLabel = "NAME",
			description = "Start a copy of the project under this name, with its own volumes, and without ports, domains or a way out of its networks")
	private @Nullable String copy;

	@Option(names = "--skip", paramLabel = "SERVICE",
			description = "Leave this service out of the copy. Can be repeated")
	private List<String> skipped = new ArrayList<>();

	@Option(names = "--leave", paramLabel = "PATH",
			description = "Do not restore this folder, or the volume of this name")
	private List<String> leave = new ArrayList<>();

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	@Override
	public Integer call() {
		if (this.copy != null) {
			checkKnowsCopies();
			this.start = true;
		}
		if (this.dryRun) {
			new RestorePreview(this.parent, this.folders || this.start, this.start, this.copy, this.leave)
				.print(BackupInput.read(this.file, this.parent.environment(), BackupInput::manifestOf), this.node);
			return ExitStatus.SUCCESS;
		}
		JsonNode result = BackupInput.read(this.file, this.parent.environment(), this::send);
		CliJson.texts(result, "warnings").forEach((warning) -> this.parent.err().printNow("Warning: " + warning));
		List<String> volumes = CliJson.texts(result, "volumes");
		this.parent.out()
			.printNow(volumes.isEmpty() ? "The backup contains no volume."
					: CliJson.text(result, "dockerInstance") + " has these volumes now: " + String.join(", ", volumes));
		if (this.folders && !result.has("folders")) {
			throw new CommandException(ExitStatus.PARTIAL,
					"The folders are not restored, because the node has an older version of DockerMod: unpack them with tar");
		}
		if (!result.path("folders").isEmpty()) {
			this.parent.out()
				.printNow(CliJson.text(result, "dockerInstance") + " has these folders now: "
						+ String.join(", ", CliJson.texts(result, "folders")));
		}
		if (this.start && !result.has("started")) {
			throw new CommandException(ExitStatus.PARTIAL,
					"The project is not started, because the node has an older version of DockerMod: run 'docker compose up -d'");
		}
		printStart(result);
		boolean isComplete = result.path("complete").asBoolean(true)
				&& this.start == result.path("started").asBoolean(false);
		return isComplete ? ExitStatus.SUCCESS : ExitStatus.PARTIAL;
	}

	/**
	 * A node from before this route would ignore the name, and restore the original.
	 */
	private void checkKnowsCopies() {
		if (!this.parent.node().get(DockerPath.of("openapi")).path("paths").path("/cluster/backups").has("get")) {
			throw new CommandException(ExitStatus.FAILED,
					"The node that you are connected to has an older version of DockerMod, which cannot restore a project under another name: upgrade it first");
		}
	}

	private void printStart(JsonNode result) {
		CliJson.texts(result, "loaded").forEach((name) -> this.parent.out().printNow(name + " has loaded its dump."));
		if (result.path("started").asBoolean(false)) {
			this.parent.out()
				.printNow("The " + ((this.copy != null) ? "copy" : "project") + " runs on "
						+ CliJson.text(result, "dockerInstance") + ".");
		}
		if (this.copy != null) {
			this.parent.out()
				.printNow(
						"To remove the copy with its data, run 'docker compose -p " + this.copy + " down --volumes'.");
		}
	}

	private JsonNode send(InputStream archive) {
		DockerPath path = DockerPath.of("cluster", "backups", "restore")
			.with("node", this.node)
			.with("folders", (this.folders || this.start) ? true : null)
			.with("start", this.start ? true : null)
			.with("as", this.copy);
		for (String service : this.skipped) {
			path = path.with("skip", service);
		}
		for (String left : this.leave) {
			path = path.with("leave", left);
		}
		return this.parent.node().upload(path, "application/x-tar", archive);
	}

}
