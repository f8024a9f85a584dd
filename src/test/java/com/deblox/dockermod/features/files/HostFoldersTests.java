package com.deblox.dockermod.features.files;

import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.engine.StreamOptions;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests {@link HostFolders} on a daemon whose folders are empty.
 */
class HostFoldersTests {

	private final FakeEngine daemon = new FakeEngine("a");

	@AutoClose
	private final VolumeHelpers helpers = new VolumeHelpers(this.daemon);

	private final HostFolders folders = new HostFolders(this.helpers, new Uploads(Clock.systemUTC()));

	private final List<String> written = new ArrayList<>();

	@Test
	void openGoesByTheStatusOfARefusal() {
		this.daemon.answers(400, "{\"message\": \"invalid mount config\"}");
		assertThat(this.folders.open("/srv", Requests.ORIGIN)).isNull();
		this.daemon.answers(500, "{\"message\": \"layer does not exist\"}");
		assertThatThrownBy(() -> this.folders.open("/srv", Requests.ORIGIN)).hasMessageContaining("layer");
	}

	@Test
	void writeCreatesFoldersOnlyWhenTheDiskHasAllFiles() {
		this.daemon.answers(this::answer);
		try (HostFolders.Folder folder = this.folders.openVolume("data", Requests.ORIGIN)) {
			assertThatThrownBy(() -> folder.write(new TreeMap<>(Map.of("a/b/c", "1", "d/e", "large")), (name) -> 0))
				.hasMessageContaining("d/e has not changed");
			assertThat(this.written).isEmpty();
			folder.write(Map.of("a/b/c", "1"), (name) -> 0);
			assertThat(this.written).containsExactly("/volume/a", "/volume/a/b", "/volume/a/b/c");
		}
	}

	private EngineResponse answer(EngineRequest request) {
		String path = FileTree.clean(String.valueOf(request.path().parameter("path")));
		EngineResponse done = this.daemon.answer(200, "{}");
		if (request.method().equals("HEAD")) {
			return (path.equals("/volume") || this.written.contains(path)) ? done
				.withHeader("X-Docker-Container-Path-Stat", Base64.getEncoder().encodeToString(Requests.bytes("{}")))
					: this.daemon.answer(404, "");
		}
		StreamOptions streaming = request.streaming();
		if (streaming == null) {
			return done;
		}
		if (streaming.upload() == null) {
			return done.withBody(TarHeaders.of(TarHeaders.folder("./", 0, 0, 0, 0)));
		}
		TarArchiveEntry entry = FileTree.first(done.withStream(streaming.upload()));
		if (!entry.getName().startsWith(".dockermod-")) {
			this.written.add(FileTree.clean(path + "/" + entry.getName()));
		}
		return (entry.getSize() > 1) ? this.daemon.answer(500, "no space left on device") : done;
	}

}
