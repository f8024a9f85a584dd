package com.deblox.dockermod.base.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import com.deblox.dockermod.Slow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests the failed writes of a node's files. A folder in the place of the temporary file
 * makes a write fail, also for root.
 */
class StateFilesTests {

	private final Path folder;

	private final StateFiles files;

	StateFilesTests(@TempDir Path folder) {
		this.folder = folder;
		this.files = new StateFiles(folder.resolve("members"));
	}

	@Test
	void writeWhenItFailsKeepsTheOldFileAndWritesTheNewestContentLater() throws IOException {
		DurableFile file = this.files.inCache("tokens");
		file.writeToDisk(List.of("old"));
		Path obstacle = block("tokens");
		failToWrite(file, "newer");
		failToWrite(file, "newest");
		assertThat(this.files.writeOwed()).containsOnlyKeys(this.folder.resolve("tokens"));
		assertThat(this.folder.resolve("tokens")).hasContent("old");
		assertThat(file.read()).containsExactly("newest");
		Files.delete(obstacle);
		assertThat(this.files.writeOwed()).isEmpty();
		assertThat(this.folder.resolve("tokens")).hasContent("newest");
	}

	@Test
	void owedContentNeverReplacesALaterWriteOrDeletion() throws IOException {
		DurableFile records = this.files.inCache("records");
		for (String name : List.of("written", "deleted")) {
			Path obstacle = block("records/" + name);
			failToWrite(records.resolve(name), "owed");
			Files.delete(obstacle);
		}
		records.resolve("written").write(List.of("later"));
		records.resolve("deleted").delete();
		assertThat(this.files.writeOwed()).isEmpty();
		assertThat(this.folder.resolve("records/written")).hasContent("later");
		assertThat(this.folder.resolve("records/deleted")).doesNotExist();
	}

	@Test
	void writeWhenOutdatedContentWouldMisleadDeletesItAndWritesTheNewLater() throws IOException {
		DurableFile file = this.files.inCache("newest").neverOutdated();
		file.write(List.of("old"));
		Path obstacle = block("newest");
		failToWrite(file, "new");
		assertThat(this.folder.resolve("newest")).doesNotExist();
		Files.delete(obstacle);
		assertThat(this.files.writeOwed()).isEmpty();
		assertThat(this.folder.resolve("newest")).hasContent("new");
	}

	@Slow
	@Test
	void owedFilesOfAFolderAreOneFailureAndHaveALimit() throws IOException {
		Path obstacle = Files.createFile(this.folder.resolve("records"));
		DurableFile records = this.files.inCache("records");
		String half = "x".repeat((int) OwedWrites.MOST_IN_FOLDERS / 2);
		for (String name : List.of("a", "a", "b", "c")) {
			failToWrite(records.resolve(name), half);
		}
		assertThat(this.files.writeOwed()).containsOnlyKeys(obstacle);
		Files.delete(obstacle);
		assertThat(this.files.writeOwed()).isEmpty();
		assertThat(obstacle.toFile().list()).containsExactlyInAnyOrder("a", "b");
	}

	private Path block(String name) throws IOException {
		return Files.createDirectories(this.folder.resolve(name + ".new"));
	}

	private static void failToWrite(DurableFile file, String line) {
		assertThatIOException().isThrownBy(() -> file.write(List.of(line)));
	}

}
