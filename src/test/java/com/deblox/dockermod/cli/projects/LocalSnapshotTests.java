package com.deblox.dockermod.cli.projects;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Random;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.bytes.Sha256;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The chunks of a folder have all its bytes, and a small change changes few of them.
 */
class LocalSnapshotTests {

	@Slow
	@Test
	void oneNewFileChangesAtMostTwoChunks(@TempDir Path folder) throws IOException {
		Random random = new Random(1);
		ByteArrayOutputStream written = new ByteArrayOutputStream();
		for (int i = 100; i < 400; i++) {
			byte[] bytes = new byte[(i == 300) ? 2_500_000 : random.nextInt(3000)];
			random.nextBytes(bytes);
			Files.write(folder.resolve(i + ".png"), bytes);
			written.writeBytes(bytes);
		}
		LocalSnapshot first = new LocalSnapshot(new LocalTree(folder, (path) -> false, 1000));
		ByteArrayOutputStream read = new ByteArrayOutputStream();
		first.chunks().forEach((id) -> read.writeBytes(Objects.requireNonNull(first.read(id))));
		assertThat(Sha256.hex(read.toByteArray())).isEqualTo(Sha256.hex(written.toByteArray()));
		Files.writeString(folder.resolve("110-new"), "new");
		assertThat(new LocalSnapshot(new LocalTree(folder, (path) -> false, 1000)).chunks()).hasSizeBetween(6, 30)
			.filteredOn((id) -> !first.chunks().contains(id))
			.hasSizeBetween(1, 2);
	}

}
