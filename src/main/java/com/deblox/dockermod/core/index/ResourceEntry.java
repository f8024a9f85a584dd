package com.deblox.dockermod.core.index;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.CompactFields;
import com.hazelcast.nio.serialization.compact.CompactReader;
import com.hazelcast.nio.serialization.compact.CompactSerializer;
import com.hazelcast.nio.serialization.compact.CompactWriter;
import org.jspecify.annotations.Nullable;

/**
 * A volume or a network of one host, in the index that all nodes share. Anonymous volumes
 * are left out, and so are the networks that every node has.
 *
 * @param project the compose project that it ties to its home, as in
 * {@link ProjectName#key()}, or an empty string
 * @param owner the owner, or {@code null} if it belongs to the administrators
 * @param storage the storage of a volume; {@link VolumeStorage#HOST} for a network
 * @param network the network as a daemon shows it, if it belongs to the cluster: other
 * hosts can create it with the same id, also while this one is lost. {@code null} for a
 * volume, and for a network that was created directly at the daemon
 * @param home its node, unless it is a volume that has moved away from the home of its
 * project
 */
public record ResourceEntry(Kind kind, String name, NodeName node, String project, @Nullable String owner,
		VolumeStorage storage, @Nullable NetworkDefinition network, NodeName home) {

	/** Creates an entry that is at the home of its project. */
	public ResourceEntry(Kind kind, String name, NodeName node, String project, @Nullable String owner,
			VolumeStorage storage, @Nullable NetworkDefinition network) {
		this(kind, name, node, project, owner, storage, network, node);
	}

	/** Returns the entry with a home, if the text names one. */
	ResourceEntry withHome(@Nullable String home) {
		return (home == null || !NodeName.isValid(home)) ? this : new ResourceEntry(this.kind, this.name, this.node,
				this.project, this.owner, this.storage, this.network, new NodeName(home));
	}

	public ProjectName projectName() {
		return (this.owner == null) ? ProjectName.of(null, this.project) : ProjectName.ofKey(this.project);
	}

	/** The key in the shared map. Entries of one name are adjacent. */
	String key() {
		return prefix(this.kind, this.name) + this.node;
	}

	static String prefix(Kind kind, String name) {
		return kind.prefix + name + "/";
	}

	static String prefix(Kind kind) {
		return kind.prefix;
	}

	/**
	 * The kinds of resources.
	 */
	public enum Kind {

		VOLUME("volume/"),

		NETWORK("network/");

		private final String prefix;

		Kind(String prefix) {
			this.prefix = prefix;
		}

	}

	/** The wire format: nodes of other versions read these field names. */
	static final class Serializer implements CompactSerializer<ResourceEntry> {

		@Override
		public ResourceEntry read(CompactReader reader) {
			String away = CompactFields.text(reader, "awayProject");
			return new ResourceEntry(CompactFields.text(reader, "kind").equals("volume") ? Kind.VOLUME : Kind.NETWORK,
					CompactFields.text(reader, "name"), new NodeName(CompactFields.text(reader, "node")),
					away.isEmpty() ? CompactFields.text(reader, "project") : away, owner(reader),
					VolumeStorage.parse(CompactFields.text(reader, "storage")),
					NetworkDefinition.ofText(CompactFields.text(reader, "network")))
				.withHome(CompactFields.text(reader, "home"));
		}

		private static @Nullable String owner(CompactReader reader) {
			String owner = reader.readString("owner");
			return (owner != null) ? owner.intern() : null;
		}

		@Override
		public void write(CompactWriter writer, ResourceEntry entry) {
			writer.writeString("kind", (entry.kind() == Kind.VOLUME) ? "volume" : "network");
			writer.writeString("name", entry.name());
			writer.writeString("node", entry.node().value());
			// the release reads the project of a volume that is away from a field of its
			// own
			boolean isAway = !entry.home().equals(entry.node());
			writer.writeString("project", isAway ? "" : entry.project());
			writer.writeString("awayProject", isAway ? entry.project() : null);
			writer.writeString("home", isAway ? entry.home().value() : null);
			writer.writeString("owner", entry.owner());
			writer.writeString("storage", entry.storage().toString());
			writer.writeString("network", (entry.network() != null) ? entry.network().text() : null);
		}

		@Override
		public String getTypeName() {
			return "dockermod.resource";
		}

		@Override
		public Class<ResourceEntry> getCompactClass() {
			return ResourceEntry.class;
		}

	}

}
