package com.deblox.dockermod.base.docker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * The text by which a client names a file to a host, whatever path the file has there:
 * the boot id of its machine, its device and its inode. No file of another machine has
 * the same one.
 */
public final class FileIdentity {

	private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

	private static final Pattern FORM = Pattern.compile("[0-9a-f-]{36}:[0-9]{1,20}:[0-9]{1,20}");

	private FileIdentity() {
	}

	/**
	 * Returns the identity of a regular file. Returns {@code null} for a pipe or a
	 * device, and on other systems than Linux, where no node runs.
	 */
	public static @Nullable String of(Path file) {
		try {
			Map<String, Object> stat = Files.readAttributes(file, "unix:dev,ino");
			if (Files.isRegularFile(file) && stat.get("dev") instanceof Long device
					&& stat.get("ino") instanceof Long inode) {
				return Files.readAllLines(BOOT_ID).getFirst() + ":" + Long.toUnsignedString(device) + ":"
						+ Long.toUnsignedString(inode);
			}
			return null;
		}
		catch (IOException | UnsupportedOperationException | IllegalArgumentException ex) {
			return null;
		}
	}

	/** Returns an identity from a request, or refuses it. */
	public static @Nullable String check(@Nullable String identity) {
		if (identity != null && !FORM.matcher(identity).matches()) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null,
					"The output is no identity of a file: write BOOT_ID:DEVICE:INODE, with decimal numbers");
		}
		return identity;
	}

}
