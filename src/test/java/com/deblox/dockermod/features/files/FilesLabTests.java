package com.deblox.dockermod.features.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The lists of folders whose entries a user has chosen.
 */
@Tag("release-load")
class FilesLabTests extends LabTests {

	private static final int MEBIBYTE = 1024 * 1024;

	@TempDir
	private Path folder;

	/** JSON needs six bytes for a control character, so the whole list has 120 MB. */
	@Test
	void listWhenTwentyAskForHugeEntriesEndsAtItsSizeAndNodesGoOn() throws IOException {
		Person ada = Person.of(node1, this.folder, "ada", "user");
		Path links = Files.createDirectory(this.folder.resolve("links"));
		for (int i = 0; i < 5_000; i++) {
			Files.createSymbolicLink(links.resolve("link" + i), Path.of("\u0001".repeat(4_000)));
		}
		succeeds(ada.docker(node1, "create", "--name", "web", "-e", "constraint:node==node1", "busybox", "true"));
		succeeds(ada.docker(node1, "cp", links.toString(), "web:/links"));
		String list = "/cluster/files?container=web&path=/links";
		for (LabNode node : List.of(node1, node2)) {
			atOnce(20, (i) -> ada.send(node, "GET", list, null)).forEach(FilesLabTests::isCutList);
			atOnce(20, (i) -> node.send("GET", list)).forEach(FilesLabTests::isCutList);
		}
		assertThat(lab.nodes()).allMatch(LabNode::isReady);
	}

	private static void succeeds(Docker docker) {
		assertThat(docker.exit()).as(docker.output()).isZero();
	}

	private static void isCutList(Answer answer) {
		assertThat(answer.status()).as(answer::text).isEqualTo(200);
		assertThat(answer.response().body().length).isLessThanOrEqualTo(MEBIBYTE);
		assertThat(answer.json().path("entries").size()).isPositive();
		assertThat(answer.json().path("complete").asBoolean(true)).isFalse();
	}

}
