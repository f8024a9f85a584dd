package com.deblox.dockermod.cluster.membership;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;

import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host keeps the identity that a release has stored. */
class ReleasedHostTests {

	@Test
	void fileKeepsItsFields(@TempDir Path folder) throws IOException {
		Path path = folder.resolve("host");
		DurableFile file = new DurableFile(path);
		Released.assertFile("host", path, () -> Objects.requireNonNull(new HostFile(file, Released.CLOCK).last()),
				(identity) -> new HostFile(file, Released.CLOCK).write(identity));
	}

}
