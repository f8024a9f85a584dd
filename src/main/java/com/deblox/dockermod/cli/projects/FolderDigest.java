package com.deblox.dockermod.cli.projects;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

import com.deblox.dockermod.base.bytes.Sha256;

/**
 * Computes a digest that changes with any name, content or link below a path. Sizes and
 * times stand for the contents beyond {@link #MOST_READ}, so a media library does not
 * hold up a deploy.
 */
final class FolderDigest extends SimpleFileVisitor<Path> {

	private static final long MOST_READ = 256L * 1024 * 1024;

	private final Predicate<Path> isData;

	/** Sorted, because a file system lists a folder in any order. */
	private final Map<Path, BasicFileAttributes> entries = new TreeMap<>();

	private FolderDigest(Predicate<Path> isData) {
		this.isData = isData;
	}

	/**
	 * Returns the digest of a file or a folder.
	 * @param isData selects what services write to, which does not count
	 */
	static String of(Path root, Predicate<Path> isData) throws IOException {
		FolderDigest walk = new FolderDigest(isData);
		Files.walkFileTree(root, walk);
		MessageDigest digest = Sha256.newDigest();
		long room = MOST_READ;
		for (Map.Entry<Path, BasicFileAttributes> entry : walk.entries.entrySet()) {
			Path path = entry.getKey();
			BasicFileAttributes file = entry.getValue();
			String state = file.isSymbolicLink() ? "link " + Files.readSymbolicLink(path) : "";
			if (file.isRegularFile()) {
				boolean isRead = file.size() <= room && read(path, digest);
				room -= isRead ? file.size() : 0;
				state = file.size() + (isRead ? "" : " " + file.lastModifiedTime());
			}
			digest.update(("\0" + root.relativize(path) + "\0" + state + "\0").getBytes(StandardCharsets.UTF_8));
		}
		return HexFormat.of().formatHex(digest.digest());
	}

	/** Returns {@code false} for a file that only the container's user may read. */
	private static boolean read(Path file, MessageDigest digest) {
		try (OutputStream out = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
			Files.copy(file, out);
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

	@Override
	public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
		return visitFile(folder, attributes);
	}

	@Override
	public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
		if (this.isData.test(file)) {
			return FileVisitResult.SKIP_SUBTREE;
		}
		this.entries.put(file, attributes);
		return FileVisitResult.CONTINUE;
	}

	@Override
	public FileVisitResult visitFileFailed(Path file, IOException ex) {
		return FileVisitResult.CONTINUE;
	}

}
