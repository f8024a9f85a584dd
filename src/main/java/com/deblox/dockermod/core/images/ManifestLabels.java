package com.deblox.dockermod.core.images;

import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

import com.deblox.dockermod.base.formats.IdField;
import com.deblox.dockermod.base.labels.Labels;

/**
 * Writes the image's id into compose's image label, in the pieces of one container list.
 * With the containerd store, compose 5.4 and later put the digest of the platform's
 * manifest there. Where a node shows no manifests, they expect the id. The container can
 * have moved to the other store since. Compose reads the label only in the list, so an
 * inspect keeps it, as a recreated container does.
 */
final class ManifestLabels implements Consumer<byte[]> {

	private static final String ALGORITHM = "sha256:";

	/** A row has these fields in this order. */
	private static final IdField IMAGE = new IdField("ImageID", ALGORITHM);

	private static final IdField LABEL = new IdField(Labels.COMPOSE_IMAGE, ALGORITHM);

	/** The image of the current row, which can have begun in an earlier piece. */

	private String image = "";

	@Override
	public void accept(byte[] piece) {
		int from = 0;
		for (int row = IMAGE.next(piece, 0, piece.length); row >= 0; row = IMAGE.next(piece, row, piece.length)) {
			replace(piece, from, row);
			this.image = new String(piece, row, IdField.LENGTH, StandardCharsets.US_ASCII);

			from = row;
		}
		replace(piece, from, piece.length);
	}

	private void replace(byte[] piece, int from, int to) {
		if (!this.image.isEmpty()) {
			LABEL.replace(piece, from, to, (label) -> this.image);
		}
	}

}
