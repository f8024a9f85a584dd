package com.deblox.dockermod.features.compose;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import tools.jackson.databind.JsonNode;

/**
 * Finds the version of each file, config and secret of a service that compose's hash does
 * not cover.
 */
public record FileVersions(ComposeModel model) {

	public Map<String, String> of(String name, Map<String, String> texts) {
		JsonNode service = this.model.entry("services", name);
		Map<String, String> versions = new TreeMap<>();
		for (String section : List.of("configs", "secrets")) {
			for (JsonNode use : service.path(section)) {
				versions.put(section + ":" + use.path("source").asString(""),
						Sha256.hex(this.model.contentOf(section, use)));
			}
		}
		List<String> paths = new ArrayList<>(this.model.sourcesOf(name).toList());
		DeployOptions options = DeployOptions.of(texts);
		List.of(options.unsent(), options.snapshots()).forEach((digests) -> digests.forEach((path, digest) -> {
			if (!digest.isEmpty() && paths.contains(UnixPaths.resolve(this.model.folder(), path))) {
				versions.put(path, digest);
			}
		}));
		paths.removeIf((path) -> !UnixPaths.isIn(path, List.of(this.model.folder()))
				|| (path.equals(this.model.folder()) && this.model.writtenPaths().contains(path)));
		texts.forEach((file, text) -> {
			if (!file.equals(DeployOptions.FILE) && UnixPaths.isIn(this.model.folder() + "/" + file, paths)) {
				versions.put(file, Sha256.hex(text));
			}
		});

		return versions;
	}

}
