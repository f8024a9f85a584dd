package com.deblox.dockermod.cli.backups.archives;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.cli.output.LinePrinter;
import com.deblox.dockermod.cli.output.TextFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Fetches one archive from a node, and tells the cluster whether it is stored.
 *
 * @param path the request, with its mode
 * @param order its body
 * @param name names the subject in messages
 */
public record BackupDownload(NodeClient node, BackupOutput output, DockerPath path, JsonNode order, String name) {

	/** The parameter of a backup whose order leaves out what needs a stop. */
	static final String PARTIAL = "partial";

	/** A node sends nothing while it searches a large sparse file for its data. */
	private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(10);

	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT)
		.withZone(ZoneOffset.UTC);

	/** Returns a name for the archive in a folder. */
	public static Path fileIn(Path folder, String name, Instant now) {
		return folder.resolve(name.replaceAll("[^A-Za-z0-9_.-]", "_") + "-" + TIME.format(now) + ".tar");
	}

	public Archive toFile(Path target) {
		Archive archive;
		try (NewFile file = new NewFile(target)) {
			archive = copyTo(file.out(), file.identity(), "there is no file");
			file.publish();
		}
		catch (IOException ex) {
			throw reported(unwritable(target, ex));
		}
		return confirmed(archive);
	}

	/** Sends the archive to a store, and reports it only when the store has it. */
	public Archive to(Store store) {
		Archive archive;
		try (store) {
			archive = copyTo(store.open(), null, "it does not count");
			store.commit(archive);
		}
		catch (IOException ex) {
			throw reported(new CommandException(ExitStatus.FAILED, String.valueOf(ex.getMessage()), ex));
		}
		return confirmed(archive);
	}

	public static CommandException unwritable(Path path, IOException cause) {
		return new CommandException(ExitStatus.FAILED, "The backup cannot be written to " + path + " ("
				+ TextFormat.reason(cause) + "): name another file with --output", cause);
	}

	public Archive toStandardOutput(CliEnvironment environment) {
		try {
			Archive archive = copyTo(environment.out(), environment.outputIdentity(), "the output is incomplete");
			environment.out().flush();
			return confirmed(archive);
		}
		catch (IOException ex) {
			CommandException failure = reported(
					new CommandException(ExitStatus.FAILED, "The backup cannot be written to standard output ("
							+ TextFormat.reason(ex) + "): delete the incomplete output, and choose another place", ex));
			throw TextFormat.reason(ex).equals("Broken pipe") ? new LinePrinter.ClosedPipe(ex) : failure;
		}
	}

	/**
	 * An {@link IOException} is about the output.
	 * @param identity names the output to the nodes, because it can lie among the data
	 */
	private Archive copyTo(OutputStream out, @Nullable String identity, String consequence) throws IOException {
		BackupTrailer end = new BackupTrailer();
		long size = 0;
		try (InputStream archive = this.node.download(this.path.with("output", identity), this.order,
				Map.of(BackupTrailer.CONFIRMS, "true", BackupTrailer.SHOWS_PROBLEMS, "true"), DryRun.TIME,
				IDLE_TIMEOUT)) {
			for (byte[] piece = end.readFrom(archive); piece.length > 0; piece = end.readFrom(archive)) {
				out.write(piece);
				size += piece.length;
			}
		}
		BackupTrailer.Parts parts = end.parts();
		JsonNode json = parts.manifest();
		if (json == null || parts.note() != null) {
			CommandException failure = new CommandException(ExitStatus.NO_NODE,
					"The backup of " + this.name + " broke off, so " + consequence
							+ ((parts.note() != null) ? ". " + parts.note()
									: ": repeat the command. The log of the node with the data can show the reason"));
			throw (parts.note() != null) ? failure : reported(failure);
		}
		BackupManifest manifest = BackupInput.printable(json);
		return new Archive(manifest, size, manifest.unexpectedErrors());
	}

	public static void printWarnings(BackupManifest manifest, BackupOutput output) {
		manifest.drift().forEach((drift) -> output.warning(manifest.name() + ": " + drift));
		manifest.notes().forEach((note) -> output.warning(manifest.name() + ": " + note));
	}

	private Archive confirmed(Archive archive) {
		printWarnings(archive.manifest(), this.output);
		for (SavedDump dump : archive.manifest().dumps()) {
			if (!dump.copied().isEmpty()) {
				this.output.warning("A restore would load the dump of " + dump.container() + " on top of the files of "
						+ String.join(", ", dump.copied()) + ": set the label " + Labels.DUMP_REPLACES
						+ " to the database's path, or to none.");
			}
		}
		if (archive.errors().isEmpty()) {
			report(null);
		}
		return archive;
	}

	private CommandException reported(CommandException failure) {
		report(failure.getMessage());
		return failure;
	}

	private void report(@Nullable String error) {
		try {
			this.node.exchange("POST",
					DockerPath.of("cluster", "backups", "result")
						.with("error", error)
						.with(PARTIAL, this.path.parameter(PARTIAL)),
					this.order);
		}
		catch (CommandException ex) {
			if (error == null) {
				this.output.warning("The archive is complete, but the cluster does not know of it. " + ex.getMessage());
			}
		}
	}

	/** Takes one archive, which counts only after its commit. Users see its errors. */
	public interface Store extends Closeable {

		OutputStream open() throws IOException;

		void commit(Archive archive) throws IOException;

	}

	/**
	 * A stored archive.
	 *
	 * @param errors the data that it lacks, other than what it has deferred
	 */
	public record Archive(BackupManifest manifest, long size, List<String> errors) {
	}

}
