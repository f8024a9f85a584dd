package com.deblox.dockermod.base.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/**
 * The container in which this node runs, if it runs in one. The node must not stop it,
 * since nobody would be left to start it or its replacement.
 *
 * @param mounts the mounts of this process. Docker mounts {@code /etc/hostname} from a
 * folder with the id of the container
 */
public record OwnContainer(String mounts) {

	public static OwnContainer read() {
		try {
			return new OwnContainer(Files.readString(Path.of("/proc/self/mountinfo"), StandardCharsets.ISO_8859_1));
		}
		catch (IOException ex) {
			// other systems than Linux have no such file
			return new OwnContainer("");
		}
	}

	public boolean is(String id) {
		return this.mounts.contains("/" + id + "/hostname /etc/hostname ");
	}

	/**
	 * Leaves out the other mounts, of which a host with many containers has thousands.
	 */
	public OwnContainer narrowed() {
		return new OwnContainer(this.mounts.lines()
			.filter((line) -> line.contains(" /etc/hostname "))
			.collect(Collectors.joining("\n")));
	}

}
