package com.deblox.dockermod.cli.projects;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.docker.Snapshot;
import com.deblox.dockermod.cli.output.TextFormat;
import org.jspecify.annotations.Nullable;

/**
 * A mounted file or folder on the machine of the command, as a container would see it.
 * Listing it reads no content.
 */
final class LocalTree {

	/**
	 * The copies of replaced files can hold secrets, and git's folder changes with each
	 * fetch.
	 */
	private static final Set<String> SKIPPED = Set.of(".dockermod-kept", ".git");

	/**
	 * Sizes and times stand for the contents beyond this, so a media library does not
	 * hold up a deploy.
	 */
	private static final long MOST_READ = 256L * 1024 * 1024;

	/** Docker gives this to each file from Windows. */
	private static final int EXECUTABLE = 0b111_101_101;

	private final Predicate<Path> isData;

	private final long most;

	private final List<Item> items = new ArrayList<>();

	private @Nullable String fault;

	/**
	 * Lists a path, and follows no link below it.
	 * @param isData selects what services write to. Below the root, that counts as empty
	 * @param most the list ends soon after this many entries
	 */
	LocalTree(Path root, Predicate<Path> isData, long most) {

		this.isData = isData;
		this.most = most;
		add(root, "");
	}

	private void add(Path path, String name) {
		try {
			BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
			String target = file.isSymbolicLink()
					? Files.readSymbolicLink(path).toString().replace(File.separatorChar, '/') : "";
			boolean isEmpty = !name.isEmpty() && this.isData.test(path);
			if (file.isOther() || (name.isEmpty() && file.isSymbolicLink())) {
				this.fault = path + " is neither a file nor a folder: use an absolute path of the host";
			}
			else if ((name + target).indexOf('\uFFFD') >= 0) {
				this.fault = "the name " + path + " is not in UTF-8: rename it, or set LANG=C.UTF-8";
			}
			this.items.add(new Item(path, file.lastModifiedTime(), describe(path, name, file, isEmpty, target)));
			if (file.isDirectory() && !isEmpty) {
				addChildren(path, name);
			}
		}
		catch (IOException | UncheckedIOException ex) {
			this.fault = unreadable(path,
					(ex instanceof IOException direct) ? direct : new IOException(ex.getMessage()));
		}
	}

	private static Snapshot.Entry describe(Path path, String name, BasicFileAttributes file, boolean isEmpty,
			String target) throws IOException {
		Map<String, Object> unix = path.getFileSystem().supportedFileAttributeViews().contains("unix")
				? Files.readAttributes(path, "unix:mode,uid,gid", LinkOption.NOFOLLOW_LINKS) : Map.of();
		return new Snapshot.Entry(name,
				file.isDirectory() ? Snapshot.Type.FOLDER
						: file.isSymbolicLink() ? Snapshot.Type.LINK : Snapshot.Type.FILE,
				file.isSymbolicLink() ? EXECUTABLE : (int) unix.getOrDefault("mode", EXECUTABLE) & Snapshot.MODE,
				Integer.toUnsignedLong((int) unix.getOrDefault("uid", 0)),
				Integer.toUnsignedLong((int) unix.getOrDefault("gid", 0)),
				(file.isRegularFile() && !isEmpty) ? file.size() : 0, target);
	}

	private void addChildren(Path folder, String name) throws IOException {
		Map<String, Path> sorted = new TreeMap<>();
		try (Stream<Path> children = Files.list(folder)) {
			children.forEach((child) -> sorted.put(nameOf(child), child));
		}
		sorted.forEach((own, child) -> {
			if (!SKIPPED.contains(own) && this.items.size() <= this.most) {
				add(child, name + "/" + own);
			}
		});
	}

	/**
	 * A URI has the bytes of a name, also where the locale cannot read them, as in most
	 * CI jobs.
	 */
	private static String nameOf(Path file) {
		String name = String.valueOf(file.getFileName());
		return name.chars().allMatch((letter) -> letter < 0x80) ? name
				: file.toUri().getPath().replaceFirst("(?s).*/([^/]+)/?", "$1");
	}

	static Path real(Path path) {
		try {
			return path.toRealPath();
		}
		catch (IOException ex) {
			return path;
		}
	}

	/** Returns an empty string if the file system has no inodes. */
	static String inodeOf(Path path) {
		try {
			return String.valueOf(Files.getAttribute(path, "unix:ino"));
		}
		catch (IOException | UnsupportedOperationException ex) {
			return "";
		}
	}

	static String unreadable(Path path, IOException ex) {
		return path + " cannot be read (" + TextFormat.reason(ex)
				+ "): check that it exists, and that this user may read it";
	}

	List<Item> items() {
		return this.items;
	}

	long size() {
		return this.items.stream().mapToLong((item) -> item.entry().size()).sum();
	}

	/** Says why it cannot be sent, and how to fix that. */
	@Nullable String fault() {
		return this.fault;
	}

	/**
	 * Returns a digest that changes with any name, content or link, for a path that
	 * cannot be sent.
	 */
	String digest() {
		MessageDigest digest = Sha256.newDigest();
		long room = MOST_READ;
		for (Item item : this.items) {
			long size = item.entry().size();
			boolean isRead = size == 0 || (size <= room && read(item.path(), digest));
			room -= isRead ? size : 0;
			digest.update(("\0" + item.entry().name() + "\0" + item.entry().content() + "\0" + size
					+ (isRead ? "" : " " + item.modified()) + "\0")
				.getBytes(StandardCharsets.UTF_8));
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

	/** An entry, without the digest of a file. */
	record Item(Path path, FileTime modified, Snapshot.Entry entry) {
	}

}
