package com.deblox.dockermod.cluster.membership;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.linux.Inodes;
import com.hazelcast.nio.serialization.compact.CompactReader;
import com.hazelcast.nio.serialization.compact.CompactSerializer;
import com.hazelcast.nio.serialization.compact.CompactWriter;
import org.jspecify.annotations.Nullable;

/**
 * A node's description of itself, shared under the node's name. Only the node writes it,
 * except for {@code lostSince}, which other nodes add.
 *
 * @param member the id of the node's Hazelcast member
 * @param address the {@code host:port} at which the node serves clients
 * @param engineUp whether its daemon answers
 * @param since the time of the last change of {@code engineUp}
 * @param lostSince the time at which the other nodes lost it, or {@code null}
 * @param engine the description of its daemon, or {@code null} if that never answered
 * @param version its DockerMod version
 * @param tracking how current the index of its containers is
 * @param leaving whether the node is stopping
 * @param page the address at which browsers reach the node's web UI, or empty
 * @param disk the disk of its daemon, or {@code null} if the node cannot measure it
 * @param identity the identity of its host, or {@code null} if it is unknown
 */
record NodeRecord(NodeName name, UUID member, String address, Map<String, String> labels, boolean engineUp,
		Instant since, @Nullable Instant lostSince, @Nullable DaemonInfo engine, String version,
		TrackingStatus tracking, boolean leaving, String page, @Nullable DiskSpace disk,
		@Nullable HostIdentity identity) {

	NodeRecord lost(Instant when) {
		return new NodeRecord(this.name, this.member, this.address, this.labels, this.engineUp, this.since, when,
				this.engine, this.version, this.tracking, this.leaving, this.page, this.disk, this.identity);
	}

	/** No real member has this id. */
	static UUID rememberedMember(NodeName name) {
		return UUID.nameUUIDFromBytes(name.value().getBytes(StandardCharsets.UTF_8));
	}

	/**
	 * Whether the record comes from the disk of another node. It can be of any age, so it
	 * yields to every host that is present.
	 */
	boolean isRemembered() {
		return this.member.equals(rememberedMember(this.name));
	}

	String host() {
		return this.address.substring(0, Math.max(this.address.lastIndexOf(':'), 0));
	}

	/**
	 * Returns the last known id of the daemon, also if it has not answered since the
	 * node's start.
	 */
	@Nullable String engineId() {
		if (this.engine != null) {
			return this.engine.id();
		}
		return (this.identity != null && !this.identity.engineId().isEmpty()) ? this.identity.engineId() : null;
	}

	/** The format between nodes: other versions read these names. */
	static final class Serializer implements CompactSerializer<NodeRecord> {

		/** Written for a daemon that never answered. It has no id. */
		private static final DaemonInfo UNKNOWN = new DaemonInfo("", "", "", "", "", 0, 0, "", "", "", "", "",
				Map.of());

		@Override
		public NodeRecord read(CompactReader reader) {
			String lostSince = reader.readString("lostSince");
			return new NodeRecord(new NodeName(CompactFields.text(reader, "name")),
					UUID.fromString(CompactFields.text(reader, "member")), CompactFields.text(reader, "address"),
					CompactFields.map(reader, "labels"), reader.readBoolean("engineUp"),
					Instant.parse(CompactFields.text(reader, "since")),
					(lostSince != null) ? Instant.parse(lostSince) : null, readEngine(reader),
					CompactFields.text(reader, "dockermodVersion"), readTracking(reader), reader.readBoolean("leaving"),
					CompactFields.text(reader, "page"), readDisk(reader),
					HostIdentity.parse(CompactFields.text(reader, "identity")));
		}

		private static @Nullable DiskSpace readDisk(CompactReader reader) {
			if (reader.readInt64("diskTotal") == 0) {
				return null;
			}
			String fullSince = reader.readString("diskFullSince");
			long free = reader.readInt64("diskFree");
			long total = reader.readInt64("diskTotal");
			DiskSpace disk = !CompactFields.isThere(reader, "diskUsed") ? new DiskSpace(free, total, null)
					: new DiskSpace(free, reader.readInt64("diskUsed"), total,
							new Inodes(reader.readInt64("inodesFree"), reader.readInt64("inodesTotal")), null, "");
			return disk.with((fullSince != null) ? Instant.parse(fullSince) : null,
					CompactFields.text(reader, "diskUsage"));
		}

		private static TrackingStatus readTracking(CompactReader reader) {
			String last = reader.readString("trackedLast");
			return new TrackingStatus(Duration.ofMillis(reader.readInt64("trackingInterval")),
					reader.readBoolean("tracked"), (last != null) ? Instant.parse(last) : null,
					Duration.ofMillis(reader.readInt64("listTime")));
		}

		private static @Nullable DaemonInfo readEngine(CompactReader reader) {
			String id = reader.readString("engineId");
			if (id == null) {
				return null;
			}
			return new DaemonInfo(id, CompactFields.text(reader, "version"), CompactFields.text(reader, "apiVersion"),
					CompactFields.text(reader, "minApiVersion"), CompactFields.text(reader, "engineName"),
					reader.readInt32("cpus"), reader.readInt64("memory"), CompactFields.text(reader, "operatingSystem"),
					CompactFields.text(reader, "architecture"), CompactFields.text(reader, "kernelVersion"),
					CompactFields.text(reader, "storageDriver"), CompactFields.text(reader, "osType"),
					CompactFields.map(reader, "engineLabels"));
		}

		@Override
		public void write(CompactWriter writer, NodeRecord node) {
			writer.writeString("name", node.name().value());
			writer.writeString("member", node.member().toString());
			writer.writeString("address", node.address());
			CompactFields.map(writer, "labels", node.labels());
			writer.writeBoolean("engineUp", node.engineUp());
			writer.writeString("since", node.since().toString());
			writer.writeString("lostSince", (node.lostSince() != null) ? node.lostSince().toString() : null);
			writer.writeString("engineId", (node.engine() != null) ? node.engine().id() : null);
			writer.writeString("identity", (node.identity() != null) ? node.identity().toJson() : null);
			writer.writeString("dockermodVersion", node.version());
			TrackingStatus tracking = node.tracking();
			writer.writeInt64("trackingInterval", tracking.interval().toMillis());
			writer.writeInt64("listTime", tracking.listTime().toMillis());
			writer.writeBoolean("tracked", tracking.current());
			writer.writeString("trackedLast", (tracking.last() != null) ? tracking.last().toString() : null);
			writer.writeBoolean("leaving", node.leaving());
			writer.writeString("page", node.page());
			DiskSpace disk = (node.disk() != null) ? node.disk() : new DiskSpace(0, 0, null);
			writer.writeInt64("diskFree", disk.free());
			writer.writeInt64("diskTotal", disk.total());
			writer.writeInt64("diskUsed", disk.used());
			writer.writeInt64("inodesFree", disk.inodes().free());
			writer.writeInt64("inodesTotal", disk.inodes().total());
			writer.writeString("diskUsage", disk.usage());
			writer.writeString("diskFullSince", (disk.fullSince() != null) ? disk.fullSince().toString() : null);
			write(writer, (node.engine() != null) ? node.engine() : UNKNOWN);
		}

		private static void write(CompactWriter writer, DaemonInfo engine) {
			writer.writeString("version", engine.version());
			writer.writeString("apiVersion", engine.apiVersion());
			writer.writeString("minApiVersion", engine.minApiVersion());
			writer.writeString("engineName", engine.name());
			writer.writeInt32("cpus", engine.cpus());
			writer.writeInt64("memory", engine.memory());
			writer.writeString("operatingSystem", engine.operatingSystem());
			writer.writeString("architecture", engine.architecture());
			writer.writeString("kernelVersion", engine.kernelVersion());
			writer.writeString("storageDriver", engine.storageDriver());
			writer.writeString("osType", engine.osType());
			CompactFields.map(writer, "engineLabels", engine.labels());
		}

		@Override
		public String getTypeName() {
			return "dockermod.node";
		}

		@Override
		public Class<NodeRecord> getCompactClass() {
			return NodeRecord.class;
		}

	}

}
