package com.deblox.dockermod.cli;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;

import org.jspecify.annotations.Nullable;

/**
 * Writes files atomically. A file is at no time readable by more users than its final
 * permissions allow.
 */
public final class PrivateFiles {

	private static final String OWNER_ONLY = "rw-------";

	private final @Nullable GroupPrincipal group;

	/** The group may read secrets, if it exists. */
	public PrivateFiles(String group) {
		this.group = find(group);
	}

	private static @Nullable GroupPrincipal find(String group) {
		try {
			return FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByGroupName(group);
		}
		catch (IOException ex) {
			return null;
		}
	}

	/**
	 * Writes a file that only its owner can read. It keeps its owner, also if root writes
	 * it, and a link to it stays a link.
	 */
	public static void replace(Path file, String text) throws IOException {
		Path real = Files.exists(file) ? file.toRealPath() : file;
		Path temporary = temporary(real, text);
		try {
			if (isPosix(real) && Files.exists(real) && !Files.getOwner(real).equals(Files.getOwner(temporary))) {
				Files.setOwner(temporary, Files.getOwner(real));
			}
			Files.move(temporary, real, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
		}
		finally {
			Files.deleteIfExists(temporary);
		}
	}

	/** Creates the missing folders of a path, which only their owner can open. */
	public static void createFolders(Path folder) throws IOException {
		Files.createDirectories(folder, attributes(folder, "rwx------"));
	}

	/** The attributes of a new file that only its owner can read. */
	public static FileAttribute<?>[] ownerOnly(Path file) {
		return attributes(file, OWNER_ONLY);
	}

	/** On Windows, a file inherits the rights of its folder, as docker's keys do. */
	private static FileAttribute<?>[] attributes(Path path, String permissions) {
		return isPosix(path)
				? new FileAttribute<?>[] {
						PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions)) }
				: new FileAttribute<?>[0];
	}

	private static boolean isPosix(Path path) {
		return path.getFileSystem().supportedFileAttributeViews().contains("posix");
	}

	/** Writes a private file beside another one. Its content is on the disk. */
	private static Path temporary(Path file, String text) throws IOException {
		Path temporary = Files.createTempFile(file.toAbsolutePath().getParent(), "." + file.getFileName(), "",
				ownerOnly(file));
		try {
			Files.writeString(temporary, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
			return temporary;
		}
		catch (IOException ex) {
			Files.deleteIfExists(temporary);
			throw ex;
		}
	}

	public void writeSecret(Path file, String text) throws IOException {
		write(file, text + "\n", "rw-r-----");
	}

	public void writePublic(Path file, String text) throws IOException {
		write(file, text, "rw-r--r--");
	}

	private void write(Path file, String text, String permissions) throws IOException {
		Path temporary = temporary(file, text);
		try {
			boolean grouped = changeGroup(temporary);
			boolean forAll = permissions.charAt(6) == 'r';
			Files.setPosixFilePermissions(temporary,
					PosixFilePermissions.fromString((grouped || forAll) ? permissions : OWNER_ONLY));
			Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
		}
		finally {
			Files.deleteIfExists(temporary);
		}
	}

	/** Only root and members of the group can do this. */
	private boolean changeGroup(Path file) {
		try {
			if (this.group != null) {
				Files.getFileAttributeView(file, PosixFileAttributeView.class).setGroup(this.group);
				return true;
			}
			return false;
		}
		catch (IOException ex) {
			return false;
		}
	}

}
