package com.deblox.dockermod.cluster.membership;

import java.time.Instant;
import java.util.UUID;

import com.deblox.dockermod.base.engine.NodeName;
import com.hazelcast.nio.serialization.compact.CompactReader;
import com.hazelcast.nio.serialization.compact.CompactSerializer;
import com.hazelcast.nio.serialization.compact.CompactWriter;

/**
 * An event or condition of a host, which its node reports to the others.
 *
 * @param member the id of its member, since two members can have one name
 * @param since the time at which the node noticed it
 * @param what a sentence that says what has happened, without a full stop
 * @param fix the remedy, as the end of a sentence
 */
public record HostNotice(Kind kind, NodeName node, UUID member, String address, Instant since, String what,
		String fix) {

	String key() {
		return this.member + "/" + this.kind;
	}

	/** The kinds of notices. Other versions read the names. */
	public enum Kind {

		/** Another host has the name or the engine of the node. */
		NOT_SERVING,

		/** The node cannot write some of its files. */
		STATE_UNSAVED,

		/** The host has copies of the containers of another one. */
		CLONED,

		/** The disk of the host was rolled back to an earlier state. */
		ROLLED_BACK,

		/** A container with a failover policy is gone, and nobody knows why. */
		CONTAINER_LOST,

		/** The node has another address than at its last start. */
		ADDRESS_CHANGED,

		/** The host no longer has the address at which the node listens. */
		ADDRESS_LOST,

		/** The node reaches a larger part of the cluster, and has not joined it. */
		APART,

		/** The name server of the spread networks does not answer. */
		NAME_SERVER_DOWN,

		/** A kind of a later version. */
		OTHER;

		static Kind of(String name) {
			try {
				return valueOf(name);
			}
			catch (IllegalArgumentException ex) {
				return OTHER;
			}
		}

	}

	/** The format between nodes: other versions read these names. */
	static final class Serializer implements CompactSerializer<HostNotice> {

		@Override
		public HostNotice read(CompactReader reader) {
			return new HostNotice(Kind.of(CompactFields.text(reader, "kind")),
					new NodeName(CompactFields.text(reader, "node")),
					UUID.fromString(CompactFields.text(reader, "member")), CompactFields.text(reader, "address"),
					Instant.parse(CompactFields.text(reader, "since")), CompactFields.text(reader, "what"),
					CompactFields.text(reader, "fix"));
		}

		@Override
		public void write(CompactWriter writer, HostNotice notice) {
			writer.writeString("kind", notice.kind().name());
			writer.writeString("node", notice.node().value());
			writer.writeString("member", notice.member().toString());
			writer.writeString("address", notice.address());
			writer.writeString("since", notice.since().toString());
			writer.writeString("what", notice.what());
			writer.writeString("fix", notice.fix());
		}

		@Override
		public String getTypeName() {
			return "dockermod.host-notice";
		}

		@Override
		public Class<HostNotice> getCompactClass() {
			return HostNotice.class;
		}

	}

}
