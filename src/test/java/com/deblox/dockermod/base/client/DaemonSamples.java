package com.deblox.dockermod.base.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * What Docker 28.5.2 and 29.7.2 have answered about one small image with a health check,
 * and about its container. The partial image has the same layer in another compression,
 * and was loaded without it. Only the daemon's folder and cgroup are changed.
 */
public final class DaemonSamples {

	private DaemonSamples() {
	}

	public static byte[] bytes(String name) {
		try (InputStream file = Files.newInputStream(Path.of("src/test/resources/daemons", name));
				InputStream content = name.endsWith(".gz") ? new GZIPInputStream(file) : file) {
			return content.readAllBytes();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	public static ObjectNode image(String name) {
		return JsonMapper.shared().readValue(bytes("image-" + name + ".json"), ObjectNode.class);
	}

}
