package com.deblox.dockermod.core.recreation;

import com.deblox.dockermod.base.client.CreateRequest;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The request from which a container was created. Inspecting the container does not
 * reveal it, because the daemon mixes it with the values of the image and with its own
 * defaults. Its JSON is the format on disks and between nodes: other versions read the
 * names of the components.
 *
 * @param spec the create spec
 * @param image the name of the image, also if the spec has the id because the name means
 * another image by now
 * @param platform the platform that the client chose, or {@code null}
 * @param doubts the ambiguous values of a container that once had no record
 * @param files the files that the client copied into the container before its first
 * start, or {@code null} if nobody knows them
 * @param uploaded whether a client has copied files since the node read them
 */
public record CreateRecord(ObjectNode spec, String image, @Nullable String platform, ObjectNode doubts,
		@Nullable CopiedFiles files, boolean uploaded) {

	static CreateRecord of(ObjectNode spec, @Nullable String platform) {
		return new CreateRecord(spec, new CreateRequest(spec).image(),
				(platform == null || platform.isEmpty()) ? null : platform, JsonNodeFactory.instance.objectNode(),
				CopiedFiles.NONE, false);
	}

	public CreateRecord withSpec(ObjectNode spec) {
		return new CreateRecord(spec, this.image, this.platform, this.doubts, this.files, this.uploaded);
	}

	public CreateRecord withImage(String image, ObjectNode doubts) {
		return new CreateRecord(this.spec, image, this.platform, doubts, this.files, this.uploaded);
	}

	CreateRecord withFiles(@Nullable CopiedFiles files) {
		return new CreateRecord(this.spec, this.image, this.platform, this.doubts, files, false);
	}

	CreateRecord withUpload() {
		return new CreateRecord(this.spec, this.image, this.platform, this.doubts, this.files, true);
	}

	/** Tells whether the spec has the id of the image in place of its name. */
	public boolean hasOtherImageName() {
		return !this.image.equals(new CreateRequest(this.spec).image());
	}

	/** Never shows the spec. */
	@Override
	public String toString() {
		return "CreateRecord";
	}

}
