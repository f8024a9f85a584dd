package com.deblox.dockermod.features.files;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.entry;

/**
 * Tests a replacement on a file system without hard links. {@code FilesLabTests} has the
 * others.
 */
class StagedFileTests {

	private static final NodeName NODE = new NodeName("a");

	private final Map<String, String> files = new TreeMap<>(Map.of("conf", "old"));

	private int room = 100;

	@Test
	void commitWhenThereAreNoHardLinksReplacesTheFileAndLeavesNoOther() {
		try (StagedFile file = stage("new text")) {
			assertThat(this.files).containsEntry("conf", "old");
			file.commit();
		}
		assertThat(this.files).containsOnly(entry("conf", "new text"));
	}

	@Test
	void stageWhenTheDiskIsFullKeepsTheFileAndLeavesNoOther() {
		this.room = 5;
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> stage("new text"))
			.withMessageContaining("conf has not changed: free space");
		assertThat(this.files).containsOnly(entry("conf", "old"));
	}

	private StagedFile stage(String text) {
		FileTree tree = new FileTree(this::unpack, RequestContext.ofNode(), "web", "", () -> {
		});
		return new StagedFile(tree, "/", TarHeaders.file("conf", text.length(), Uploads.NEW_MODE, 0, 0, 0),
				() -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
	}

	/** Like a daemon, it removes the old file first. */
	private EngineResponse unpack(EngineRequest request) {
		try (TarArchiveInputStream tar = new TarArchiveInputStream(
				Objects.requireNonNull(Objects.requireNonNull(request.streaming()).upload()))) {
			TarArchiveEntry file = tar.getNextEntry();
			this.files.remove(file.getName());
			if (file.isLink()) {
				return EngineResponse.error(NODE, 500, "operation not permitted");
			}
			this.files.put(file.getName(), new String(tar.readNBytes(this.room), StandardCharsets.UTF_8));
			return (file.getSize() > this.room) ? EngineResponse.error(NODE, 500, "no space left on device")
					: EngineResponse.of(NODE, 200, Map.of(), new byte[0]);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
