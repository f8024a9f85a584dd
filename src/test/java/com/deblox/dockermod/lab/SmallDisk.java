package com.deblox.dockermod.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A folder of the lab's hosts that holds one mebibyte, until it is closed.
 */
public record SmallDisk(Path path) implements AutoCloseable {

	public static SmallDisk at(Path path) {
		Lab.execute(List.of("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", path.toString()));
		return new SmallDisk(path);
	}

	/** Fills the disk with the file {@code filler}, except for some bytes. */
	public Path fill(int free) throws IOException {
		return Files.write(this.path.resolve("filler"),
				new byte[(int) Files.getFileStore(this.path).getUsableSpace() - free]);
	}

	@Override
	public void close() {
		Lab.execute(List.of("umount", "--lazy", this.path.toString()));
	}

}
