package com.deblox.dockermod.core.images;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.base.formats.DockerFormat;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The blobs of one image that the daemon has pushed. Each file is named by its digest, so
 * nobody can put another in its place. Thread-safe.
 */
final class PushedBlobs {

	/** The node's own files can be on the same disk. */
	private static final long RESERVE = 512L << 20;

	private static final int LONGEST_JSON = 4 << 20;

	private final Path folder;

	private final Set<String> wanted = ConcurrentHashMap.newKeySet();

	private volatile boolean isReached;

	PushedBlobs(Path folder) throws IOException {
		this.folder = Files.createDirectories(folder,
				PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
	}

	void noteRequest() {
		this.isReached = true;
	}

	boolean isReached() {
		return this.isReached;
	}

	/** Asks for blobs in the next push, and returns whether all are here already. */
	boolean want(Collection<String> digests) {
		this.wanted.addAll(digests);
		return digests.stream().noneMatch(this::isAwaited);
	}

	/** The registry claims to have all other blobs, so the daemon does not read them. */
	boolean isAwaited(String digest) {
		return this.wanted.contains(digest) && !Files.exists(file(digest));
	}

	boolean hasRoomFor(long bytes) {
		return this.folder.toFile().getUsableSpace() > bytes + RESERVE;
	}

	/** Stores a blob, and returns its digest. */
	String add(InputStream content) throws IOException {
		Path part = Files.createTempFile(this.folder, "upload", "");
		try (OutputStream out = Files.newOutputStream(part)) {
			MessageDigest sum = Sha256.newDigest();
			byte[] piece = new byte[64 * 1024];
			for (int read = content.read(piece); read >= 0; read = content.read(piece)) {
				if (!hasRoomFor(read)) {
					throw new IOException(this.folder + " is nearly full");
				}
				sum.update(piece, 0, read);
				out.write(piece, 0, read);
			}
			String digest = ImageIds.ALGORITHM + HexFormat.of().formatHex(sum.digest());
			Files.move(part, file(digest), StandardCopyOption.ATOMIC_MOVE);
			return digest;
		}
		finally {
			Files.deleteIfExists(part);
		}
	}

	/** A manifest can have any text in the place of a digest. */
	Path file(String digest) {
		return this.folder.resolve(DockerFormat.isId(digits(digest)) ? digits(digest) : "unknown");
	}

	static String digits(String digest) {
		return digest.substring(digest.indexOf(':') + 1);
	}

	JsonNode read(String digest) throws IOException {
		try (InputStream in = Files.newInputStream(file(digest))) {
			return JsonMapper.shared().readTree(in.readNBytes(LONGEST_JSON));
		}
	}

	/** Returns a tar archive with some blobs, and with some JSON files by their names. */
	InputStream archive(Collection<String> digests, Map<String, Object> documents) throws IOException {
		List<InputStream> parts = new ArrayList<>();
		try {
			for (String digest : digests) {
				append(parts, nameInArchive(digest), Files.size(file(digest)), Files.newInputStream(file(digest)));
			}
		}
		catch (IOException ex) {
			new SequenceInputStream(Collections.enumeration(parts)).close();
			throw ex;
		}
		documents.forEach((name, document) -> {
			byte[] json = JsonMapper.shared().writeValueAsBytes(document);
			append(parts, name, json.length, new ByteArrayInputStream(json));
		});
		parts.add(new ByteArrayInputStream(new byte[TarHeaders.END]));
		return new SequenceInputStream(Collections.enumeration(parts));
	}

	static String nameInArchive(String digest) {
		return ImageArchive.BLOBS + digits(digest);
	}

	private static void append(List<InputStream> parts, String name, long size, InputStream content) {
		TarArchiveEntry entry = TarHeaders.file(name, size, TarArchiveEntry.DEFAULT_FILE_MODE, 0, 0, 0);
		parts.addAll(List.of(new ByteArrayInputStream(TarHeaders.of(entry)), content,
				new ByteArrayInputStream(new byte[TarHeaders.padding(entry)])));
	}

	/** Deletes the files. An archive that is open stays readable. */
	void delete() {
		FileSystemUtils.deleteRecursively(this.folder.toFile());
	}

}
