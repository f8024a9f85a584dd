package com.deblox.dockermod.core.images;

import java.nio.charset.StandardCharsets;
import java.util.List;

import com.deblox.dockermod.base.bytes.BytePattern;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.formats.IdField;
import com.deblox.dockermod.base.labels.Labels;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides which image id a container shows, as its own and in compose's image label.
 * Compose recreates a container whose label in the list differs from what it finds under
 * the image's name. That is the id, or from compose 5.4 on the digest of the platform's
 * manifest if the node shows manifests, as it does when all hosts have the containerd
 * store.
 * <p>
 * So a container shows the id that its image has under the container's name for it, and
 * deploys and updates compare that id. With mixed stores, the listed label is that id,
 * too, whatever compose once wrote. An instance translates one response.
 */
public final class ComposeImage {

	private static final BytePattern NAME = new BytePattern("\"Image\":\"");

	private static final IdField IMAGE = new IdField("Image", ImageIds.ALGORITHM);

	private static final IdField IMAGE_ID = new IdField("ImageID", ImageIds.ALGORITHM);

	private static final IdField LABEL = new IdField(Labels.COMPOSE_IMAGE, ImageIds.ALGORITHM);

	private final ImageIds ids;

	private final boolean isMixed;

	/**
	 * The last image name in a list. A row has the name, then the id, then its labels.
	 */
	private String nextName = "";

	/** The image name of the current row, which can have begun in an earlier piece. */
	private String name = "";

	/** The digits of the daemon's id for the image of the current row. */
	private String image = "";

	ComposeImage(ImageIds ids, boolean isMixed) {
		this.ids = ids;
		this.isMixed = isMixed;
	}

	/**
	 * Writes the label into the spec of a container's replacement, in the form that its
	 * compose has chosen. A label that names another image than the container's stays.
	 * @param image the image of the replacement
	 * @param client the client of a host that has this image
	 */
	public static void follow(ContainerDetails old, ObjectNode spec, ImageDetails image, EngineClient client) {
		if (image.isMissing() || !(spec.get("Labels") instanceof ObjectNode labels)
				|| !labels.has(Labels.COMPOSE_IMAGE)) {
			return;
		}
		String label = old.label(Labels.COMPOSE_IMAGE);
		JsonNode manifest = old.imageManifest();
		if (label.equals(old.imageId())) {
			labels.put(Labels.COMPOSE_IMAGE, image.id());
		}
		else if (label.equals(manifest.path("digest").stringValue(null))) {
			labels.put(Labels.COMPOSE_IMAGE,
					client.privileged()
						.get(DockerPath.of("images", image.id(), "json").with("manifests", 1))
						.path("Manifests")
						.valueStream()
						.filter((other) -> other.path("Available").asBoolean(false)
								&& other.path("ImageData").path("Platform").equals(manifest.path("platform")))
						.map((other) -> other.path("ID").asString(""))
						.findFirst()
						.orElse(image.id()));
		}
	}

	/** Translates an inspected container. */
	void inInspect(byte[] json) {
		String named = this.ids.tags().isEmpty() ? ""
				: new ContainerDetails(JsonMapper.shared().readTree(json)).imageName();
		for (IdField field : List.of(IMAGE, LABEL)) {
			field.replace(json, 0, json.length, (id) -> this.ids.inCluster(id, named));
		}
	}

	/** Translates the next piece of a container list. */
	void inList(byte[] piece) {
		int from = 0;
		for (int row = IMAGE_ID.next(piece, 0, piece.length); row >= 0; row = IMAGE_ID.next(piece, row, piece.length)) {
			betweenIds(piece, from, row);
			this.name = this.nextName;
			this.image = new String(piece, row, IdField.LENGTH, StandardCharsets.US_ASCII);
			System.arraycopy(this.ids.inCluster(this.image, this.name).getBytes(StandardCharsets.US_ASCII), 0, piece,
					row, IdField.LENGTH);
			from = row;
		}
		betweenIds(piece, from, piece.length);
		IMAGE.replace(piece, 0, piece.length, this.ids::inCluster);
	}

	private void betweenIds(byte[] piece, int from, int to) {
		LABEL.replace(piece, from, to,
				(label) -> this.ids.inCluster((this.isMixed && !this.image.isEmpty()) ? this.image : label, this.name));
		if (this.ids.tags().isEmpty()) {
			return;
		}
		for (int at = NAME.find(piece, from, to); at >= 0; at = NAME.find(piece, at + 1, to)) {
			int start = at + NAME.length();
			int end = start;
			while (end < to && piece[end] != '"') {
				end++;
			}
			this.nextName = new String(piece, start, end - start, StandardCharsets.US_ASCII);
		}
	}

}
