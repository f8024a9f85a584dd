package com.deblox.dockermod.features.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import com.deblox.dockermod.lab.Person;
import com.deblox.dockermod.lab.SmallDisk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The files of containers on real daemons.
 */
class FilesLabTests extends LabTests {

	private static final int MEBIBYTE = 1024 * 1024;

	@TempDir
	private Path folder;

	@ParameterizedTest
	@ValueSource(strings = { "node1", "node3" })
	void uploadReplacesAFileOrLeavesItWhole(String host) throws IOException {
		try (SmallDisk disk = SmallDisk.at(this.folder)) {
			Path file = Files.writeString(this.folder.resolve("site.conf"), "old");
			Files.setAttribute(file, "unix:uid", 1234);
			Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
			OverlayLab.docker("run -d --name web -e constraint:node==" + host + " --stop-signal KILL -v " + this.folder
					+ ":/conf busybox sleep 1000");
			String upload = "/cluster/files/content?container=web&replace=true&path=";
			String text = "x".repeat(20_000);
			Path filler = disk.fill(4096);
			for (String name : List.of("site.conf", "new.conf")) {
				assertThat(node2.send("PUT", upload + "/conf/" + name, text).text()).contains("no space left",
						name + " has not changed");
			}
			assertThat(file).hasContent("old");
			Files.delete(filler);
			for (String path : List.of("/conf/site.conf", "/etc/group")) {
				Answer answer = node2.send("PUT", upload + path, text);
				assertThat(answer.status()).as(answer.toString()).isEqualTo(204);
				assertThat(node2.send("GET", "/cluster/files/content?container=web&path=" + path).text())
					.isEqualTo(text);
			}
			assertThat(Lab.execute(List.of("stat", "-c", "%u %a %h", file.toString())).strip()).isEqualTo("1234 640 1");
			assertThat(this.folder.toFile().list()).containsExactly("site.conf");
			assertThat(MoveLab.onDaemon(host, "diff web")).doesNotContain(".dockermod");
		}
	}

	/** JSON needs six bytes for a control character, so the whole list has 120 MB. */
	@Test
	@Tag("release-load")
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
