package com.deblox.dockermod.features.filesnapshots;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.docker.Snapshot;
import com.deblox.dockermod.base.docker.TarReader;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.FullDisk;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/**
 * The blobs on the disk of this node. Thread-safe.
 * <p>
 * The id of a blob is also the key that encrypts it, and its file has a hash of the id as
 * its name. Only the encrypted records of projects have the ids, so a new secret of the
 * cluster rewrites no blob.
 *
 * @param folder where they lie, or {@code null} if this node stores nothing
 */
record BlobStore(NodeName self, @Nullable Path folder, Clock clock) {

	/** The time that a client has between an upload and its deploy. */
	static final Duration GRACE = Duration.ofHours(1);

	/** What the smallest file takes on a disk. */
	private static final int BLOCK = 4096;

	private Path folderOf(String owner) {
		if (this.folder == null) {
			throw new EngineException(ErrorCode.NOT_SUPPORTED, this.self, this.self
					+ " has no folder for its state, so it cannot keep the files of a deploy: set STATE_DIRECTORY");
		}
		return this.folder.resolve(Sha256.hex(owner));
	}

	Path pathOf(String owner, String id) {
		return folderOf(owner).resolve(Sha256.hex(owner + "/" + id));
	}

	/**
	 * Returns the blobs that this node lacks, and keeps the others for {@link #GRACE}.
	 */
	synchronized List<String> missing(String owner, Collection<String> ids) {
		return ids.stream()
			.distinct()
			.filter((id) -> !pathOf(owner, id).toFile().setLastModified(this.clock.millis()))
			.toList();
	}

	/**
	 * Returns {@code null} for a blob that is missing or damaged. It deletes the latter,
	 * so that another node's copy replaces it.
	 */
	byte @Nullable [] read(String owner, String id) {
		try {
			byte[] blob = crypt(Files.readAllBytes(pathOf(owner, id)), id);
			if (Sha256.hex(blob).equals(id)) {
				return blob;
			}
			Files.delete(pathOf(owner, id));
			return null;
		}
		catch (NoSuchFileException ex) {
			return null;
		}
		catch (IOException ex) {
			throw failure(ex);
		}
	}

	/**
	 * Stores each file of an archive as a blob. They are on the disk when this returns.
	 * @param largest the size limit of a blob
	 * @param quota that of all blobs of the owner
	 * @throws IOException if the archive breaks off
	 */
	void store(String owner, InputStream archive, long largest, long quota) throws IOException {
		long room = room(owner, quota);
		TarReader tar = new TarReader(archive);
		for (TarArchiveEntry file = tar.next(); file != null; file = tar.next()) {
			room -= file.getSize() + BLOCK;
			if (file.getSize() > largest) {
				throw new EngineException(ErrorCode.TOO_LARGE, this.self,
						"A blob can have " + largest + " bytes: send fewer files, or smaller chunks");
			}
			checkRoom(room, quota);
			write(owner, tar.content().readNBytes((int) file.getSize()));
		}
		syncNames(owner);
	}

	/**
	 * Cuts a stream into blobs of one size, and stores them.
	 * @param most the bytes after which it reads no further blob
	 */
	List<Snapshot.Chunk> storeParts(String owner, InputStream content, int size, long most, long quota)
			throws IOException {
		long room = room(owner, quota);
		long total = 0;
		List<Snapshot.Chunk> parts = new ArrayList<>();
		for (byte[] part = content.readNBytes(size); part.length > 0
				&& total <= most; part = content.readNBytes(size)) {
			total += part.length;
			room -= part.length + BLOCK;
			checkRoom(room, quota);
			parts.add(new Snapshot.Chunk(Sha256.hex(part), part.length));
			write(owner, part);
		}
		syncNames(owner);
		return parts;
	}

	private long room(String owner, long quota) {
		return quota - files(folderOf(owner)).mapToLong((file) -> file.toFile().length() + BLOCK).sum();
	}

	private void checkRoom(long room, long quota) {
		if (room < 0) {
			throw new EngineException(ErrorCode.TOO_LARGE, this.self,
					this.self + " keeps at most " + (quota >> 20)
							+ " MB of deployed files for one user: delete the files of projects "
							+ "that nobody needs, and try again in an hour");
		}
	}

	private void syncNames(String owner) throws IOException {
		if (Files.exists(folderOf(owner))) {
			try (FileChannel names = FileChannel.open(folderOf(owner))) {
				names.force(true);
			}
		}
	}

	private void write(String owner, byte[] blob) {
		String id = Sha256.hex(blob);
		try {
			Path fresh = Files.createTempFile(Files.createDirectories(folderOf(owner)), "new", null);
			try (FileOutputStream out = new FileOutputStream(fresh.toFile())) {
				out.write(crypt(blob, id));
				out.getFD().sync();
				Files.move(fresh, pathOf(owner, id), StandardCopyOption.ATOMIC_MOVE);
			}
			finally {
				Files.deleteIfExists(fresh);
			}
		}
		catch (IOException ex) {
			throw failure(ex);
		}
	}

	/**
	 * A key encrypts only one content, so its counter can start at zero. The same call
	 * decrypts.
	 */
	private static byte[] crypt(byte[] bytes, String id) throws IOException {
		try {
			Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
			cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(HexFormat.of().parseHex(id), "AES"),
					new IvParameterSpec(new byte[cipher.getBlockSize()]));
			// Java uses the processor's instructions only in a method that is called
			// often
			for (int at = 0; at < bytes.length; at += BLOCK) {
				cipher.update(bytes, at, Math.min(BLOCK, bytes.length - at), bytes, at);
			}
			return bytes;
		}
		catch (GeneralSecurityException ex) {
			throw new IOException(ex);
		}
	}

	/**
	 * Deletes all blobs but the needed ones, and those that a deploy may be about to use.
	 */
	synchronized void retain(Set<Path> needed) {
		long before = this.clock.millis() - GRACE.toMillis();
		Stream.ofNullable(this.folder)
			.flatMap(BlobStore::files)
			.flatMap(BlobStore::files)
			.filter((file) -> !needed.contains(file) && file.toFile().lastModified() < before)
			.forEach((file) -> FileSystemUtils.deleteRecursively(file.toFile()));
	}

	private static Stream<Path> files(Path folder) {
		return Stream.ofNullable(folder.toFile().list()).flatMap(Stream::of).map(folder::resolve);
	}

	private EngineException failure(IOException ex) {
		return new EngineException(ErrorCode.CONFLICT, this.self, this.self + " cannot keep the files of a deploy in "
				+ this.folder + " (" + ex + "): " + FullDisk.remedy(ex), ex);
	}

}
