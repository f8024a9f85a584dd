package com.deblox.dockermod.cluster.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.membership.TestMembers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

class SealedFileTests {

	@Test
	@EnabledOnOs(OS.LINUX)
	void writeWhenTheDiskIsFullKeepsTheOldTextsAndSaysSo(@TempDir Path folder) throws IOException {
		Path path = folder.resolve("state");
		SealedFile file = new SealedFile(new DurableFile(path), TestMembers.SECRET);
		assertThat(file.write(Map.of("a", "old"))).isTrue();
		Path full = Files.createSymbolicLink(folder.resolve("state.new"), Path.of("/dev/full"));
		assertThat(file.write(Map.of("a", "new"))).isFalse();
		assertThat(file.failure()).contains(folder.toString()).contains("free space on its disk", "inodes");
		assertThat(new SealedFile(new DurableFile(path), TestMembers.SECRET).read()).containsExactly("old");
		assertThat(file.isCurrent()).as("the next round writes it again").isFalse();
		Files.delete(full);
		assertThat(file.write(Map.of("a", "new"))).isTrue();
		assertThat(new SealedFile(new DurableFile(path), TestMembers.SECRET).read()).containsExactly("new");
	}

}
