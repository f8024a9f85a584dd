package com.deblox.dockermod.core.images;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.client.ImageDetails;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

class ImageExportTests {

	private static final String CONFIG = "{\"architecture\":\"amd64\",\"rootfs\":{\"diff_ids\":[\"sha256:a\",\"sha256:b\"]}}";

	private static final String MANIFEST = "{\"config\":{\"digest\":\"%s\"},\"layers\":[{\"digest\":\"%s\"},{\"digest\":\"%s\"}]}"
		.formatted(digest(CONFIG), digest("base"), digest("top"));

	private final List<String> read = new ArrayList<>();

	private final PushedBlobs blobs;

	private final ImagePush push = mock(ImagePush.class, (call) -> push());

	ImageExportTests(@TempDir Path folder) throws IOException {
		this.blobs = new PushedBlobs(folder);
	}

	@Test
	void archiveForSeveralTargetsReadsEachMissingLayerOnce() throws IOException {
		ImageExport export = exportOf(digest(MANIFEST));
		for (int target = 0; target < 2; target++) {
			assertThat(contents(export.archive(Set.of("a"), this.push, InputStream::nullInputStream)))
				.contains(MANIFEST, CONFIG, "top")
				.doesNotContain("base");
		}
		assertThat(this.read).containsExactly(CONFIG, "top");

		assertThat(contents(export.archive(Set.of(), this.push, InputStream::nullInputStream))).contains("base", "top");
		assertThat(this.read).containsExactly(CONFIG, "top", "base");
	}

	@Test
	void archiveWhenTheDaemonPushesNoIndexFiltersTheSavedImage(@TempDir Path folder) throws IOException {
		PushedBlobs all = new PushedBlobs(folder);
		InputStream saved = all.archive(List.of(add(all, "index"), add(all, "base"), add(all, "top")), Map.of());

		assertThat(contents(exportOf(digest("index")).archive(Set.of("a"), this.push, () -> saved)))
			.containsExactly("index", "top");
	}

	private ImageExport exportOf(String id) {
		return new ImageExport(new ImageDetails(JsonMapper.shared()
			.valueToTree(Map.of("Id", id, "Architecture", "amd64", "Descriptor", Map.of("digest", id), "RootFS",
					Map.of("Layers", List.of("sha256:a", "sha256:b"))))),
				this.blobs);
	}

	private String push() throws IOException {
		for (String blob : List.of(CONFIG, "base", "top")) {
			if (this.blobs.isAwaited(digest(blob))) {
				this.read.add(blob);
				add(this.blobs, blob);
			}
		}
		return add(this.blobs, MANIFEST);
	}

	private static String add(PushedBlobs blobs, String content) throws IOException {
		return blobs.add(new ByteArrayInputStream(content.getBytes(StandardCharsets.UTF_8)));
	}

	private static String digest(String content) {
		return "sha256:" + Sha256.hex(content);
	}

	private static List<String> contents(InputStream archive) throws IOException {
		List<String> contents = new ArrayList<>();
		try (TarArchiveInputStream tar = new TarArchiveInputStream(archive)) {
			while (tar.getNextEntry() != null) {
				contents.add(new String(tar.readAllBytes(), StandardCharsets.UTF_8));
			}
		}
		return contents;
	}

}
