package com.deblox.dockermod.cli;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;

import org.jspecify.annotations.Nullable;

/**
 * Writes files atomically, with permissions that never allow more readers than the final
 * ones.
 */
final class PrivateFiles {

	private static final String OWNER_ONLY = "rw-------";

	private final @Nullable GroupPrincipal group;

	/** The group may read secrets, if it exists. */
	PrivateFiles(String group) {
		this.group = find(group);
	}

	private PrivateFiles() {
		this.group = null;
	}

	private static @Nullable GroupPrincipal find(String group) {
		try {
			return FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByGroupName(group);
		}
		catch (IOException ex) {
			return null;
		}
	}

	/** Writes a file that only this user can read. */
	static void writeOwn(Path file, String text) throws IOException {
		new PrivateFiles().write(file, text, OWNER_ONLY);
	}

	void writeSecret(Path file, String text) throws IOException {
		write(file, text + "\n", "rw-r-----");
	}

	void writePublic(Path file, String text) throws IOException {
		write(file, text, "rw-r--r--");
	}

	private void write(Path file, String text, String permissions) throws IOException {
		Path folder = file.toAbsolutePath().getParent();
		Path temporary = Files.createTempFile(folder, "." + file.getFileName(), "",
				PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(OWNER_ONLY)));
		try {
			try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
				channel.write(StandardCharsets.UTF_8.encode(text));
				channel.force(true);
			}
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
