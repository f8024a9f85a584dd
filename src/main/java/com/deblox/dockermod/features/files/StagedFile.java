package com.deblox.dockermod.features.files;

import java.io.InputStream;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.storage.FullDisk;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The new content of a file, which lies beside it under a temporary name until
 * {@link #commit}. A daemon removes a file before it unpacks the new one, so a full disk
 * or a crash would otherwise destroy the old content.
 * <p>
 * The operations of {@code docker cp} can neither rename nor remove. So the file gets its
 * name as a hard link, and a temporary name goes by becoming a link to itself: the daemon
 * removes the name, and then refuses the link.
 */
final class StagedFile implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(StagedFile.class);

	private static final Duration WRITE_TIME = Duration.ofMinutes(2);

	private final FileTree tree;

	private final String folder;

	private final TarArchiveEntry file;

	private final Supplier<InputStream> content;

	private final String temporary = ".dockermod-" + UUID.randomUUID();

	/** A link that shows whether the file system has hard links. */
	private final String probe = this.temporary + "-link";

	/**
	 * Writes the content under the temporary name.
	 * @param file the path below the folder, the size, the owner and the mode
	 * @param content returns the content from its start
	 */
	StagedFile(FileTree tree, String folder, TarArchiveEntry file, Supplier<InputStream> content) {
		this.tree = tree;
		this.folder = folder;
		this.file = file;
		this.content = content;
		try {
			write(this.temporary);
		}
		catch (EngineException ex) {
			remove(this.temporary);
			throw new EngineException(ex.errorCode(), ex.node(),
					ex.getMessage() + ". " + file.getName() + " has not changed: "
							+ (FullDisk.isCause(ex.getMessage()) ? "free space on its disk, and " : "") + "try again",
					ex);
		}
	}

	void commit() {
		if (tryLink(this.probe, this.temporary)) {
			link(this.file.getName(), this.temporary);
			return;
		}
		// without hard links, as on some network shares, the copy has shown that there is
		// room
		remove(this.temporary);
		write(this.file.getName());
	}

	@Override
	public void close() {
		remove(this.probe);
		remove(this.temporary);
	}

	private void write(String name) {
		TarArchiveEntry entry = TarHeaders.file(name, this.file.getSize(), this.file.getMode(),
				this.file.getLongUserId(), this.file.getLongGroupId(), TarHeaders.modified(this.file));
		this.tree.write(this.folder, TarHeaders.archive(entry, this.content.get()), Deadline.in(WRITE_TIME));
	}

	private void link(String name, String target) {
		this.tree.write(this.folder,
				TarHeaders.archive(TarHeaders.hardLink(name, target, this.file), InputStream.nullInputStream()),
				Deadline.in(FileTree.TIME));
	}

	/** Returns {@code false} if the daemon refuses the link. */
	private boolean tryLink(String name, String target) {
		try {
			link(name, target);
			return true;
		}
		catch (EngineException ex) {
			if (ex.errorCode() != ErrorCode.CONFLICT) {
				throw ex;
			}
			return false;
		}
	}

	private void remove(String name) {
		try {
			tryLink(name, name);
		}
		catch (EngineException ex) {
			// some daemons answer that the link's target, which they have just removed,
			// is missing
			if (ex.errorCode() == ErrorCode.NOT_FOUND && ex.getCause() instanceof DaemonError) {
				return;
			}
			logger.warn("The temporary file {} may be left beside {} ({}): remove it", name, this.file.getName(),
					ex.getMessage());
		}
	}

}
