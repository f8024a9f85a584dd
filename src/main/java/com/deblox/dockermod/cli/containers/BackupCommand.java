package com.deblox.dockermod.cli.containers;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.docker.BackupChecksums;
import com.deblox.dockermod.base.docker.BackupTrailer;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.DockerModCommand;
import com.deblox.dockermod.cli.DryRun;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.help.CompletionScript;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.LinePrinter;
import com.deblox.dockermod.cli.output.TextFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code dockermod backup}: writes the data of a project, a container or a volume as a
 * tar archive.
 */
@Command(name = "backup",
		description = "Writes the volumes and folders of a compose project or a container, or one volume, as a tar archive.",
		exitCodeList = { "0:success",
				"1:the node refused the command, the archive could not be written, or --verify found damage",
				"2:wrong usage", "3:no node answered, or the archive broke off",
				"4:the archive lacks some data, or a container did not start again: standard error names it" },
		footer = { "",
				"If running containers write to the data, you must choose --stop or --live. With --output, "
						+ "the command never replaces a file. The new file has the mode 600, and gets its name only "
						+ "when the archive is complete.",
				"", ProjectNames.RULE })
public final class BackupCommand implements Callable<Integer> {

	/** A node sends nothing while it searches a large sparse file for its data. */
	private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(10);

	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT)
		.withZone(ZoneOffset.UTC);

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private DockerModCommand parent;

	@Parameters(paramLabel = "NAME", completionCandidates = MoveSubject.Names.class,
			description = "A compose project or a container")
	private String name = "";

	@Mixin
	private MoveSubject subject = new MoveSubject();

	@Option(names = "--live",
			description = "Copy the data although containers run. The copy of a running database can be unusable")
	private boolean live;

	@Option(names = "--stop",
			description = "Stop the containers that write to the data, and start them again afterwards")
	private boolean stop;

	@Option(names = { "-o", "--output" }, paramLabel = "FILE", completionCandidates = FileWords.class,
			description = "A new file, or a folder for the file NAME-TIME.tar (default: standard output)")
	private String output = "-";

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	@Option(names = "--verify",
			description = "NAME is an archive, or - for standard input: compare it with its checksums. This needs no cluster")
	private boolean verify;

	private List<String> errors = List.of();

	@Override
	public Integer call() {
		if (this.verify) {
			verify();
		}
		else {
			backUp();
		}
		this.errors.forEach((error) -> this.parent.err().printNow("Warning: " + error));
		return this.errors.isEmpty() ? ExitStatus.SUCCESS : ExitStatus.PARTIAL;
	}

	private void verify() {
		if (this.live || this.stop || this.dryRun || !this.output.equals("-") || !this.subject.isEmpty(false)) {
			throw new CommandException(ExitStatus.USAGE, "--verify only reads an archive: leave out the other options");
		}
		JsonNode manifest = BackupInput.read(Path.of(this.name), this.parent.environment(), BackupInput::manifestOf);
		this.parent.out()
			.printNow("The backup of " + CliJson.text(manifest, "name") + " from " + CliJson.text(manifest, "time")
					+ (manifest.has(BackupChecksums.FIELD)
							? " matches the checksums of its " + manifest.path(BackupChecksums.FIELD).path("files")
									+ " files and folders."
							: " is not cut off. An older version made it, so it has no checksums to compare."));
		this.errors = BackupInput.errorsOf(manifest);
	}

	private void backUp() {
		if (this.live && this.stop) {
			throw new CommandException(ExitStatus.USAGE, "--live and --stop exclude each other: use one of them");
		}
		if (this.output.equals("-") && this.parent.environment().terminal()) {
			throw new CommandException(ExitStatus.USAGE,
					"A terminal cannot show a tar archive: name a file or a folder with --output, or redirect the output");
		}
		if (this.dryRun) {
			preview();
		}
		else {
			write();
		}
	}

	private void preview() {
		Path path = this.output.equals("-") ? null : path();
		if (path != null) {
			try {
				NewFile.checkFree(path);
				DryRun.checkWritable(path.toAbsolutePath().resolveSibling(""));
			}
			catch (IOException ex) {
				throw unwritable(path, ex);
			}
		}
		JsonNode preview = new DryRun(this.parent).preview(withMode(DockerPath.of("cluster", "backups", "preview")),
				this.subject.toOrder(this.name));
		this.subject.reportNamesake(preview, this.parent);
		// the program that waits for the archive must not get this text
		LinePrinter out = (path != null) ? this.parent.out() : this.parent.err();
		out.printNow("The backup of the " + CliJson.text(preview, "kind") + " " + CliJson.text(preview, "name")
				+ " would go to " + Objects.toString(path, "standard output") + ".");
		for (JsonNode part : preview.path("nodes")) {
			String node = CliJson.text(part, "dockerInstance");
			out.printNow(node + " would save " + String.join(", ", CliJson.texts(part, "sources")) + ".");
			if (part.path("stops").asBoolean(false)) {
				out.printNow(node + " would stop, and start again: " + (part.has("stopped")
						? String.join(", ", CliJson.texts(part, "stopped")) : "the containers that write to the data"));
			}
		}
		preview.path("leftOut")
			.forEach((left) -> out.printNow(CliJson.text(left, "dockerInstance") + " would leave out "
					+ CliJson.text(left, "path") + ": " + CliJson.text(left, "reason") + "."));
		MovePreview.printMounts(preview, out);
		this.errors = CliJson.texts(preview, "errors");
	}

	private DockerPath withMode(DockerPath path) {
		return path.with("live", this.live ? true : null).with("stop", this.stop ? true : null);
	}

	private void write() {
		if (this.output.equals("-")) {
			writeToStandardOutput();
			return;
		}
		Path path = path();
		try (NewFile file = new NewFile(path)) {
			long size = copyTo(file.out(), file.identity());
			file.publish();
			this.parent.out()
				.printNow("The backup of " + this.name + " is in " + path + " (" + TextFormat.memory(size) + ").");
		}
		catch (IOException ex) {
			throw unwritable(path, ex);
		}
	}

	private static CommandException unwritable(Path path, IOException cause) {
		return new CommandException(ExitStatus.FAILED, "The backup cannot be written to " + path + " ("
				+ TextFormat.reason(cause) + "): name another file with --output", cause);
	}

	private void writeToStandardOutput() {
		try {
			copyTo(this.parent.environment().out(), this.parent.environment().outputIdentity());
		}
		catch (IOException ex) {
			if (TextFormat.reason(ex).equals("Broken pipe")) {
				throw new LinePrinter.ClosedPipe(ex);
			}
			throw new CommandException(ExitStatus.FAILED, "The backup cannot be written to standard output ("
					+ TextFormat.reason(ex) + "): delete the incomplete output, and choose another place", ex);
		}
	}

	private Path path() {
		Path path = Path.of(this.output);
		if (!this.output.endsWith("/") && !Files.isDirectory(path)) {
			return path;
		}
		return path.resolve(this.name.replaceAll("[^A-Za-z0-9_.-]", "_") + "-"
				+ TIME.format(this.parent.environment().clock().instant()) + ".tar");
	}

	/**
	 * Returns the size of the archive. An {@link IOException} is about the output.
	 * @param identity names the output to the nodes, because it can lie among the data
	 */
	private long copyTo(OutputStream out, @Nullable String identity) throws IOException {
		DockerPath path = withMode(DockerPath.of("cluster", "backups")).with("output", identity);
		BackupTrailer end = new BackupTrailer();
		long size = 0;
		try (InputStream archive = this.parent.node()
			.download(path, this.subject.toOrder(this.name), MoveCommand.PLANNING_TIME, IDLE_TIMEOUT)) {
			for (byte[] piece = end.readFrom(archive); piece.length > 0; piece = end.readFrom(archive)) {
				out.write(piece);
				size += piece.length;
			}
		}
		BackupTrailer.Parts parts = end.parts();
		ObjectNode manifest = parts.manifest();
		if (manifest == null || parts.note() != null) {
			throw new CommandException(ExitStatus.NO_NODE,
					"The backup of " + this.name + " broke off, so "
							+ (this.output.equals("-") ? "the output is incomplete" : "there is no file")
							+ ((parts.note() != null) ? ". " + parts.note()
									: ": repeat the command. The log of the node with the data can show the reason"));
		}
		this.errors = BackupInput.errorsOf(manifest);
		this.subject.reportNamesake(manifest, this.parent);
		return size;
	}

	/**
	 * Makes {@link CompletionScript} complete file names. The option is not a
	 * {@link Path}, which would lose the slash at the end of a folder.
	 */
	private static final class FileWords extends ArrayList<String> {

		FileWords() {
			super(List.of("FILE"));
		}

	}

}
