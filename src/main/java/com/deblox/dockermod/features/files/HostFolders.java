package com.deblox.dockermod.features.files;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads and writes small text files in the volumes of this host, and for administrators
 * in its folders. The daemon does it, because the node's own user may not, and a node in
 * a container does not see them.
 */
public final class HostFolders {

	private static final long PRIVATE = 0b110_000_000;

	private static final Duration UNPACK_TIME = Duration.ofMinutes(10);

	private final VolumeHelpers helpers;

	private final Uploads uploads;

	HostFolders(VolumeHelpers helpers, Uploads uploads) {
		this.helpers = helpers;
		this.uploads = uploads;
	}

	/**
	 * Opens a folder.
	 * @param path its absolute path
	 * @return the folder, or {@code null} if the daemon does not find it
	 */
	public @Nullable Folder open(String path, RequestContext context) {
		if (!context.caller().isAdmin()) {
			throw new EngineException(ErrorCode.FORBIDDEN, null,
					"Only administrators may use the folders of a host: ask one");
		}
		try {
			return new Folder(this.helpers.openFolder(path, context));
		}
		catch (EngineException ex) {
			// the path is the only part of the request that a daemon can find invalid
			if (ex.getCause() instanceof DaemonError refusal && refusal.status() == ErrorCode.BAD_REQUEST.status()) {
				return null;
			}
			throw ex;
		}
	}

	/**
	 * Opens a volume that exists, and that the client may use.
	 */
	public Folder openVolume(String name, RequestContext context) {
		return new Folder(this.helpers.open(name, false, context));
	}

	/** An open folder. No name or link leads out of it. */
	public final class Folder implements AutoCloseable {

		private final FileTree tree;

		private Folder(FileTree tree) {
			this.tree = tree;
		}

		/**
		 * Reads a file.
		 * @param name its path in the folder
		 * @param most the largest size, in bytes
		 * @return the text, or {@code null} if there is no such file
		 */
		public @Nullable String read(String name, int most) {
			byte[] text = readBytes(name, most);
			try {
				return (text != null) ? StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(text)).toString()
						: null;
			}
			catch (CharacterCodingException ex) {
				throw new EngineException(ErrorCode.CONFLICT, null,
						name + " is no text in UTF-8: save it as UTF-8 on the host", ex);
			}
		}

		/** As {@link #read}, for any content. */
		public byte @Nullable [] readBytes(String name, int most) {
			FileTree.Stat stat = this.tree.find(FileTree.clean(name));
			if (stat == null || !stat.isFile()) {
				return null;
			}
			EngineResponse archive = this.tree.read(stat.path());
			Future<?> limit = FileTree.closeAfter(FileTree.TIME, archive);
			try (archive) {
				long size = FileTree.first(archive).getSize();
				if (size > most) {
					throw new EngineException(ErrorCode.TOO_LARGE, null,
							name + " has " + size + " bytes, and there is room for " + most + ": edit it on the host");
				}
				byte[] text = new byte[(int) size];
				new DataInputStream(archive.body()).readFully(text);
				return text;
			}
			catch (IOException ex) {
				throw EngineException.brokeOff(archive.node(), ex);
			}
			finally {
				limit.cancel(false);
			}
		}

		/**
		 * Writes files with their folders, and replaces none until the disk has all. One
		 * that exists keeps its owner and mode.
		 * @param texts the texts by their paths in the folder
		 * @param modes gives the permissions of a new file
		 */
		public void write(Map<String, String> texts, ToLongFunction<String> modes) {
			List<StagedFile> files = new ArrayList<>();
			try {
				texts.forEach((name, text) -> {
					byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
					files.add(HostFolders.this.uploads.stage(this.tree, FileTree.clean(name), true, true,
							() -> new ByteArrayInputStream(bytes), bytes.length, modes.applyAsLong(name)));
				});
				// the folders come last, because a daemon cannot remove them again
				texts.keySet().forEach((name) -> HostFolders.this.uploads.addFolders(this.tree, FileTree.clean(name)));
				files.forEach(StagedFile::commit);
			}
			finally {
				files.forEach(StagedFile::close);
			}
		}

		/**
		 * Writes a file directly into this folder, unless an earlier call has written it.
		 * An empty file beside it says so, because a full disk can leave a part of the
		 * file.
		 * @param file the name, the owner and the mode
		 */
		public void add(TarArchiveEntry file, byte[] content) {
			TarArchiveEntry mark = TarHeaders.file("." + file.getName(), 0, PRIVATE, 0, 0, TarHeaders.modified(file));
			if (this.tree.find("/" + mark.getName()) == null || this.tree.find("/" + file.getName()) == null) {
				this.tree.write("/", TarHeaders.archive(file, new ByteArrayInputStream(content)),
						Deadline.in(FileTree.TIME));
				this.tree.write("/", TarHeaders.archive(mark, InputStream.nullInputStream()),
						Deadline.in(FileTree.TIME));
			}
		}

		/** Unpacks an archive of any size. */
		public void unpack(InputStream archive) {
			this.tree.write("/", archive, Deadline.in(UNPACK_TIME));
		}

		/** Returns the sizes of the files in a small folder, by their names. */
		public Map<String, Long> list(String folder) {
			return !has(folder) ? Map.of()
					: JsonMapper.shared()
						.readTree(FolderListing.of(this.tree, FileTree.clean(folder)))
						.path("entries")
						.valueStream()
						.collect(Collectors.toMap((entry) -> entry.path("name").asString(),
								(entry) -> entry.path("size").asLong(0), Math::max));
		}

		/** Removes a file, or a folder with all that it has. */
		public void removeAll(String name) {
			this.tree.truncate(FileTree.clean(name));
			remove(name);
		}

		/** Whether anything has this name. A link counts, wherever it leads. */
		public boolean has(String name) {
			return this.tree.has(FileTree.clean(name));
		}

		/** Removes a file or a link, but never a folder. */
		public void remove(String name) {
			this.tree.remove(FileTree.clean(name));
		}

		@Override
		public void close() {
			this.tree.close();
		}

	}

}
