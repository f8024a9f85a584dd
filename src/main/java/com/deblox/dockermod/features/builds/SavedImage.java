package com.deblox.dockermod.features.builds;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.docker.TarReader;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns the archive of {@code docker save} into the files of a registry. Each version of
 * Docker and each store writes {@code manifest.json}, so only this file counts.
 */
final class SavedImage {

	static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";

	static final String CONFIG = "application/vnd.oci.image.config.v1+json";

	static final String LAYER = "application/vnd.oci.image.layer.v1.tar";

	private static final int GZIP = 0x1f8b;

	private static final int ZSTD = 0x28b5;

	private static final int PIECE = 64 * 1024;

	private SavedImage() {
	}

	/**
	 * Writes each file of an archive into a folder, under its digest.
	 * @param tar the archive of one image
	 * @return the manifest of the image
	 * @throws IOException if the archive has no image, or the disk is full
	 */
	static byte[] unpack(InputStream tar, Path folder) throws IOException {
		Map<String, ObjectNode> files = new HashMap<>();
		Map<String, String> links = new HashMap<>();
		TarReader reader = new TarReader(tar);
		for (TarArchiveEntry entry = reader.next(); entry != null; entry = reader.next()) {
			String name = entry.getName();
			if (entry.getLinkFlag() == TarConstants.LF_NORMAL) {
				files.put(name, store(reader.content(), entry.getSize(), folder));
			}
			else {
				// an older daemon writes identical layers once, and links to them
				links.put(name, Path.of(name).resolveSibling(entry.getLinkName()).normalize().toString());
			}
		}
		Path list = fileOf(find("manifest.json", files, links).path("digest").asString(), folder);
		JsonNode image = JsonMapper.shared().readTree(list).path(0);
		ObjectNode manifest = JsonNodeFactory.instance.objectNode().put("schemaVersion", 2).put("mediaType", MANIFEST);
		manifest.set("config", find(image.path("Config").asString(""), files, links).put("mediaType", CONFIG));
		ArrayNode layers = manifest.putArray("layers");
		for (JsonNode layer : image.path("Layers")) {
			layers.add(find(layer.asString(""), files, links));
		}
		return JsonMapper.shared().writeValueAsBytes(manifest);
	}

	private static ObjectNode find(String name, Map<String, ObjectNode> files, Map<String, String> links)
			throws IOException {
		ObjectNode file = files.get(links.getOrDefault(name, name));
		if (file == null) {
			throw new IOException("The saved image lacks the file " + name);
		}
		return file;
	}

	/** Returns the descriptor of the file, as if it were a layer. */
	private static ObjectNode store(InputStream content, long size, Path folder) throws IOException {
		MessageDigest sha = Sha256.newDigest();
		Path part = Files.createTempFile(folder, "part", "");
		int magic = 0;
		try (OutputStream out = Files.newOutputStream(part)) {
			byte[] piece = new byte[PIECE];
			for (long left = size; left > 0; left -= PIECE) {
				int length = content.readNBytes(piece, 0, PIECE);
				magic = (left == size) ? ByteBuffer.wrap(piece).getChar() : magic;
				sha.update(piece, 0, length);
				out.write(piece, 0, length);
			}
		}
		ObjectNode descriptor = describe(LAYER + ((magic == GZIP) ? "+gzip" : (magic == ZSTD) ? "+zstd" : ""), sha,
				size);
		Files.move(part, fileOf(descriptor.path("digest").asString(), folder), StandardCopyOption.ATOMIC_MOVE);
		return descriptor;
	}

	static List<String> layersOf(JsonNode manifest) {
		return manifest.path("layers").valueStream().map((layer) -> layer.path("digest").asString("")).toList();
	}

	static String digestOf(MessageDigest sha) {
		return "sha256:" + HexFormat.of().formatHex(sha.digest());
	}

	static Path fileOf(String digest, Path folder) {
		return folder.resolve(digest.replace(':', '-'));
	}

	static ObjectNode describe(String type, byte[] bytes) {
		MessageDigest sha = Sha256.newDigest();
		sha.update(bytes);
		return describe(type, sha, bytes.length);
	}

	private static ObjectNode describe(String type, MessageDigest sha, long size) {
		return JsonNodeFactory.instance.objectNode()
			.put("mediaType", type)
			.put("digest", digestOf(sha))
			.put("size", size);
	}

}
