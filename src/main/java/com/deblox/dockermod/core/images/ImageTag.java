package com.deblox.dockermod.core.images;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.CompactFields;
import com.hazelcast.nio.serialization.compact.CompactReader;
import com.hazelcast.nio.serialization.compact.CompactSerializer;
import com.hazelcast.nio.serialization.compact.CompactWriter;

/**
 * The image that a tag means on one node, in the index that all nodes share.
 *
 * @param tag the tag as daemons list it: {@code busybox:latest}
 * @param content identifies the image on all nodes. The ids of images differ between the
 * two image stores of Docker
 * @param id the id of the image that clients see: that of the first daemon that had it
 * @param isLocal whether the image was created on a host of the cluster
 * @param changed the time at which a client gave the tag to this image, in milliseconds
 * by the cluster's clock; 0 if that was before this node started
 * @param isPushed whether a client pushed the image, so that a registry has it, too
 * @param isAssumed whether {@code isLocal} is only the safe assumption, because nobody
 * knows where the image comes from
 */
record ImageTag(String tag, NodeName node, String content, String id, boolean isLocal, long changed, boolean isPushed,
		boolean isAssumed) {

	ImageTag(String tag, NodeName node, String content, String id, boolean isLocal, long changed, boolean isPushed) {
		this(tag, node, content, id, isLocal, changed, isPushed, false);
	}

	ImageTag pushed() {
		return new ImageTag(this.tag, this.node, this.content, this.id, this.isLocal, this.changed, true,
				this.isAssumed);
	}

	ImageTag withId(String id) {
		return new ImageTag(this.tag, this.node, this.content, id, this.isLocal, this.changed, this.isPushed,
				this.isAssumed);
	}

	ImageTag withContent(String content) {
		return new ImageTag(this.tag, this.node, content, this.id, this.isLocal, this.changed, this.isPushed,
				this.isAssumed);
	}

	/** Whether the image certainly comes from a host of the cluster. */
	boolean isBuiltInCluster() {
		return this.isLocal && !this.isAssumed;
	}

	/** Whether a digest stands in for the {@link ImageContent}. */
	boolean hasOnlyDigest() {
		return this.content.startsWith("sha256:");
	}

	/** Identifies the image under this tag on all nodes. */
	String image() {
		return image(this.tag, this.content);
	}

	static String image(String tag, String content) {
		return prefix(tag) + content;
	}

	/** The key in the shared map. Entries of one tag are adjacent. */
	String key() {
		return prefix(this.tag) + this.node;
	}

	static String prefix(String tag) {
		return tag + " ";
	}

	/** The wire format: nodes of other versions read these field names. */
	static final class Serializer implements CompactSerializer<ImageTag> {

		@Override
		public ImageTag read(CompactReader reader) {
			return new ImageTag(CompactFields.text(reader, "tag"), new NodeName(CompactFields.text(reader, "node")),
					CompactFields.text(reader, "content"), CompactFields.text(reader, "id"),
					reader.readBoolean("local"), reader.readInt64("changed"), reader.readBoolean("pushed"),
					reader.readBoolean("assumed"));
		}

		@Override
		public void write(CompactWriter writer, ImageTag entry) {
			writer.writeString("tag", entry.tag());
			writer.writeString("node", entry.node().value());
			writer.writeString("content", entry.content());
			writer.writeString("id", entry.id());
			writer.writeBoolean("local", entry.isLocal());
			writer.writeInt64("changed", entry.changed());
			writer.writeBoolean("pushed", entry.isPushed());
			writer.writeBoolean("assumed", entry.isAssumed());
		}

		@Override
		public String getTypeName() {
			return "dockermod.image-tag";
		}

		@Override
		public Class<ImageTag> getCompactClass() {
			return ImageTag.class;
		}

	}

}
