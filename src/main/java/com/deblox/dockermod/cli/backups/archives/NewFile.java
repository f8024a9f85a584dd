package com.deblox.dockermod.cli.backups.archives;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import com.deblox.dockermod.base.docker.FileIdentity;
import com.deblox.dockermod.cli.PrivateFiles;
import org.jspecify.annotations.Nullable;

/**
 * A file that gets its name only when it is complete and on the disk. It never replaces
 * another file, and only its owner can read it.
 */
public final class NewFile implements Closeable {

	private final Path path;

	private final Path temporary;

	private final FileChannel channel;

	NewFile(Path path) throws IOException {
		checkFree(path);
		this.path = path;
		this.temporary = Files.createTempFile(path.toAbsolutePath().getParent(), ".dockermod-", ".part",
				PrivateFiles.ownerOnly(path));
		// Ctrl-C does not close this file
		new File(this.temporary.toString()).deleteOnExit();
		this.channel = FileChannel.open(this.temporary, StandardOpenOption.WRITE);
	}

	public static void checkFree(Path path) throws IOException {
		if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
			throw new FileAlreadyExistsException(path.toString());
		}
	}

	OutputStream out() {
		return Channels.newOutputStream(this.channel);
	}

	@Nullable String identity() {
		return FileIdentity.of(this.temporary);
	}

	/** Gives the file its name. */
	void publish() throws IOException {
		this.channel.force(true);
		this.channel.close();
		try {
			// unlike a rename, a link cannot replace a file that has appeared meanwhile
			Files.createLink(this.path, this.temporary);
		}
		catch (FileSystemException | UnsupportedOperationException ex) {
			// some file systems have no links; this call also refuses an existing file
			Files.move(this.temporary, this.path);
		}
	}

	@Override
	public void close() throws IOException {
		try (this.channel) {
			Files.deleteIfExists(this.temporary);
		}
	}

}
