package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.util.List;

import com.deblox.dockermod.lab.Lab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Two backups of an unchanged project differ only in their manifests. */
@Tag("release-variants")
class StableArchiveLabTests extends AbstractRestoreLabTests {

	/** These hosts have different image stores. */
	@ParameterizedTest
	@ValueSource(strings = { "node1", "node3" })
	void filesDumpAndImageAreEqualAfterARestart(String host) throws IOException {
		deploy(0, host, write("wiki", 1, """
				services:
				  db: {image: busybox, IDLE, volumes: ['data:/d'], DUMPED}
				  web: {build: ., IDLE, volumes: ['uploads:/d', './pages:/pages']}
				volumes: {data: {}, uploads: {}}
				"""));
		sh("wiki-db-1", "seq 300000 >/d/rows");
		sh("wiki-web-1", "for i in $(seq 20); do echo $i >/d/$i; echo $i >/pages/$i; done");
		List<String> first = checksumsOf("first.tar");
		sh("wiki-web-1", "cat /d/* /pages/*; chown -R 0 /d /pages");
		assertThat(String.join("\n", first)).contains(" images/", " dumps/", " volumes/wiki_uploads/20", "/pages/20");
		assertThat(checksumsOf("second.tar")).containsExactlyElementsOf(first);
	}

	/** The checksum of a file includes its headers. */
	private List<String> checksumsOf(String file) {
		String tar = this.folder.resolve(file).toString();
		dockermod(0, "backups", "create", "wiki", "--stop", "-o", tar);
		return List.of(Lab.execute(List.of("tar", "-xOf", tar, "checksums")).split("\0", -1));
	}

}
