package com.deblox.dockermod.cli.backups.archives;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.CheckedBackup;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.TextFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A backup from a file or from standard input, which is compared with its checksums while
 * it is read. It remembers a failure, which the HTTP client would report only as a broken
 * connection.
 */
public final class BackupInput extends FilterInputStream {

	private final Path file;

	private final CheckedBackup checked = new CheckedBackup(this);

	private volatile @Nullable IOException failure;

	private BackupInput(Path file, InputStream in) {
		super(in);
		this.file = file;
	}

	/** Opens a backup, and turns a failure to read it into that of the command. */
	public static <T> T read(Path file, CliEnvironment environment, Reader<T> reader) {
		if (isStandardInput(file) && environment.terminal()) {
			throw new CommandException(ExitStatus.USAGE,
					"Standard input is a terminal: name the file of the backup, or redirect the input");
		}
		try (BackupInput input = new BackupInput(file,
				isStandardInput(file) ? environment.in() : Files.newInputStream(file))) {
			return input.use(reader);
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.FAILED, (isStandardInput(file) ? "Standard input" : file)
					+ " cannot be read (" + TextFormat.reason(ex)
					+ "): name a file that 'dockermod backups create' has written. To restore a nightly backup, add --at",
					ex);
		}
	}

	/** Reads a backup from a stream whose errors are written for users, and closes it. */
	public static <T> T read(InputStream archive, Reader<T> reader) {
		try (BackupInput input = new BackupInput(Path.of(""), archive)) {
			return input.use(reader);
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.FAILED, String.valueOf(ex.getMessage()), ex);
		}
	}

	private <T> T use(Reader<T> reader) throws IOException {
		try {
			return reader.read(this.checked);
		}
		catch (CommandException | IOException ex) {
			IOException cause = this.failure;
			String damage = this.checked.damage();
			if (cause != null) {
				throw cause;
			}
			if (damage != null) {
				throw new CommandException(ExitStatus.FAILED, damage, ex);
			}
			throw ex;
		}
	}

	private static boolean isStandardInput(Path file) {
		return file.toString().equals("-");
	}

	/** Returns the data that a backup lacks, according to its manifest. */
	public static List<String> errorsOf(BackupManifest manifest) {
		List<String> errors = new ArrayList<>(manifest.errors());
		if (manifest.mayLackFiles()) {
			errors
				.add("An older version of DockerMod made this backup, which leaves small new files with names such as "
						+ "*.gpg, *.age and *.gz out of folders: repeat the backup.");
		}
		return errors;
	}

	/** Reads a manifest for a terminal. The preview of a backup has the same fields. */
	public static BackupManifest printable(JsonNode manifest) {
		return BackupManifest.of(CliJson.printableCopy(manifest));
	}

	/** Reads a backup to its end. */
	public static BackupManifest manifestOf(CheckedBackup archive) throws IOException {
		JsonNode json = archive.readManifest();
		BackupManifest manifest = (json != null) ? printable(json) : BackupManifest.empty();
		if (!manifest.hasKnownFormat()) {
			throw new CommandException(ExitStatus.FAILED, "The archive does not end with the manifest of a backup: "
					+ "name a whole backup of this version of DockerMod, as a tar without compression");
		}
		return manifest;
	}

	@Override
	public int read(byte[] bytes, int offset, int length) throws IOException {
		try {
			return super.read(bytes, offset, length);
		}
		catch (IOException ex) {
			this.failure = ex;
			throw ex;
		}
	}

	/** After an early refusal, another thread can still wait for standard input. */
	@Override
	public void close() throws IOException {
		if (!isStandardInput(this.file)) {
			super.close();
		}
	}

	/** What a command does with a backup. */
	public interface Reader<T> {

		T read(CheckedBackup archive) throws IOException;

	}

}
