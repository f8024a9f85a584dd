package com.deblox.dockermod.features.files;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.util.Objects;
import java.util.function.Supplier;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.docker.IdMapping;
import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.springframework.util.StreamUtils;

/**
 * Writes uploaded files. A daemon locks the container while it unpacks, so it gets an
 * upload only when this host has all of it. Thread-safe.
 */
final class Uploads {

	/** The size limit of an upload, in bytes. */
	static final long LARGEST = 100L * 1024 * 1024;

	static final long NEW_MODE = 0b110_100_100;

	private static final long FOLDER_MODE = 0b111_101_101;

	private final PermitPool permits = new PermitPool(null, "This host receives too many uploads", 8, 2);

	private final Clock clock;

	Uploads(Clock clock) {
		this.clock = clock;
	}

	/** Receives the body of a request, and then opens the tree and writes the file. */
	void write(EngineRequest request, String path, Supplier<FileTree> opener) {
		long size = Long.parseLong(Objects.requireNonNull(request.path().parameter("size")));
		if (size > LARGEST) {
			throw new EngineException(ErrorCode.TOO_LARGE, null,
					"The file is larger than 100 MiB: copy it with 'docker cp'");
		}
		PermitPool.Permit permit = this.permits.acquire(request.caller());
		// on Linux, the file loses its name at once, so a crash leaves nothing
		try (FileChannel spool = FileChannel.open(Files.createTempFile("dockermod-upload", null),
				StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
			receive(request, size, Channels.newOutputStream(spool));
			try (FileTree tree = opener.get();
					StagedFile file = stage(tree, path, request.flag("replace"), false, () -> rewind(spool), size,
							NEW_MODE)) {
				file.commit();
			}
		}
		catch (IOException ex) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null, "The host did not get the whole file ("
					+ ex.getMessage() + "), so nothing has changed: upload it again", ex);
		}
		finally {
			permit.close();
		}
	}

	private static void receive(EngineRequest request, long size, OutputStream spool) throws IOException {
		InputStream body = Objects.requireNonNull(Objects.requireNonNull(request.streaming()).upload());
		byte[] bytes = new byte[64 * 1024];
		long received = 0;
		for (int read = body.read(bytes); read >= 0 && received <= size
				&& !request.deadline().isExpired(); read = body.read(bytes)) {
			spool.write(bytes, 0, read);
			received += read;
		}
		if (received != size) {
			throw new EOFException(received + " of " + size + " bytes came");
		}
	}

	/** The stream of a request gets closed, and the spool must stay open. */
	private static InputStream rewind(FileChannel spool) {
		try {
			return StreamUtils.nonClosing(Channels.newInputStream(spool.position(0)));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * A replaced file keeps its owner and mode. A new one gets the folder's owner.
	 * @param mayLackFolder whether it can wait in a folder above, until
	 * {@link #addFolders}
	 */
	StagedFile stage(FileTree tree, String path, boolean mayReplace, boolean mayLackFolder,
			Supplier<InputStream> content, long size, long newMode) {
		FileTree.Stat old = tree.find(path);
		if (old != null && !(old.isFile() && mayReplace)) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					path + (old.isFile() ? " exists: choose another name, or replace it"
							: " exists, and is no ordinary file: choose another name"));
		}
		String real = (old != null) ? old.path() : path;
		int slash = real.lastIndexOf('/');
		while (mayLackFolder && slash > 0 && tree.find(real.substring(0, slash)) == null) {
			slash = real.lastIndexOf('/', slash - 1);
		}
		String folder = tree.get(FileTree.clean(real.substring(0, slash))).path();
		TarArchiveEntry model = readModel(tree, (old != null) ? real : folder, path);
		TarArchiveEntry file = TarHeaders.file(real.substring(slash + 1), size,
				(old != null) ? model.getMode() : newMode, model.getLongUserId(), model.getLongGroupId(),
				this.clock.instant().getEpochSecond());
		return new StagedFile(tree, folder, file, content);
	}

	/** Creates the missing folders above a path, each with the owner of its parent. */
	void addFolders(FileTree tree, String path) {
		String folder = FileTree.clean(path + "/..");
		if (folder.equals("/") || tree.find(folder) != null) {
			return;
		}
		addFolders(tree, folder);
		String parent = tree.get(FileTree.clean(folder + "/..")).path();
		TarArchiveEntry model = readModel(tree, parent, folder);
		TarArchiveEntry entry = TarHeaders.folder(folder.substring(folder.lastIndexOf('/') + 1) + "/", FOLDER_MODE,
				model.getLongUserId(), model.getLongGroupId(), this.clock.instant().getEpochSecond());
		tree.write(parent, TarHeaders.archive(entry, InputStream.nullInputStream()), Deadline.in(FileTree.TIME));
	}

	/** Reads the owner and the mode that a new file or folder at a path takes over. */
	private static TarArchiveEntry readModel(FileTree tree, String existing, String path) {
		TarArchiveEntry model;
		try (EngineResponse archive = tree.read(existing)) {
			model = FileTree.first(archive);
		}
		IdMapping ids = tree.ids();
		if (!ids.covers(model)) {
			throw new EngineException(ErrorCode.CONFLICT, null, "With userns-remap, Docker cannot give " + path
					+ " its owner, who exists only on the host: write the file on the host, or give it to the user "
					+ ids.user());
		}
		ids.toContainer(model);
		return model;
	}

}
