package com.deblox.dockermod.core.tokens;

import java.io.IOException;
import java.nio.file.Path;

import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A revoked token stays revoked after an upgrade, and after a rollback. */
class ReleasedRevocationsTests {

	@Test
	void fileKeepsItsLines(@TempDir Path folder) throws IOException {
		Path path = folder.resolve("revoked-tokens");
		RevocationFile file = new RevocationFile(new DurableFile(path));
		Released.assertFile("revoked-tokens", path, file::read, file::write);
	}

}
