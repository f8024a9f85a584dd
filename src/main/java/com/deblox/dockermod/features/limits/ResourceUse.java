package com.deblox.dockermod.features.limits;

import java.util.Objects;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.CompactFields;
import com.hazelcast.nio.serialization.compact.CompactReader;
import com.hazelcast.nio.serialization.compact.CompactSerializer;
import com.hazelcast.nio.serialization.compact.CompactWriter;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A container, a network or a volume of an owner, with what it counts against the limits.
 * A <em>claim</em> is the same for a request that is still in flight.
 *
 * @param owner a user, or a group after {@code @}
 * @param kind {@link Limit#CONTAINERS}, {@link Limit#NETWORKS} or {@link Limit#VOLUMES}
 * @param id the id of a container, else the name
 * @param size the limits and ports of a container that runs, else {@code null}
 */
record ResourceUse(String owner, Limit kind, String id, String name, NodeName node, @Nullable Size size) {

	/** The prefix by which all nodes tell a reservation from a container. */
	private static final String RESERVED = "reserved-";

	/** The key in the shared map. The entries of one owner are adjacent. */
	String key() {
		return prefix(this.owner) + this.kind.key() + "/" + this.id + "/" + this.node;
	}

	/**
	 * The key of a claim. It comes before the other keys of the owner. So a reader that
	 * no longer finds a claim still finds its result.
	 */
	String keyOfClaim(String id) {
		return prefix(this.owner) + "-" + id;
	}

	static boolean isClaim(String key, ResourceUse use) {
		return key.startsWith(prefix(use.owner) + "-");
	}

	/**
	 * Returns the room that a stopped container keeps. A container of the same name can
	 * use it, on any host.
	 */
	ResourceUse reserved() {
		return new ResourceUse(this.owner, this.kind, RESERVED + this.id, this.name, this.node, this.size);
	}

	boolean isReservation() {
		return this.kind == Limit.CONTAINERS && this.id.startsWith(RESERVED);
	}

	ResourceUse stopped() {
		return new ResourceUse(this.owner, this.kind, this.id, this.name, this.node, null);
	}

	/** No owner has a line break in the name. */
	static String prefix(String owner) {
		return owner + "\n";
	}

	/**
	 * The limits and the ports of a container.
	 *
	 * @param memory its memory in bytes, or 0 without a limit
	 * @param processors its CPUs in billionths, or 0 without a limit
	 * @param ports the number of its published ports
	 */
	record Size(long memory, long processors, long ports) {

		/** The default {@code CpuPeriod}, in microseconds. */
		static final long PERIOD = 100_000;

		/** Sums of absurd values must not overflow. */
		private static final long MOST = 1L << 50;

		static Size of(ContainerDetails container) {
			JsonNode config = container.hostConfig();
			JsonNode bindings = container.settings().portBindings();
			long ports = bindings.valueStream().mapToLong((port) -> Math.max(1, port.size())).sum();
			if (config.path("PublishAllPorts").asBoolean(false)) {
				ports += container.config()
					.path("ExposedPorts")
					.propertyNames()
					.stream()
					.filter((port) -> !bindings.has(port))
					.count();
			}
			long period = amount(config, "CpuPeriod");
			double byQuota = (double) amount(config, "CpuQuota") / ((period > 0) ? period : PERIOD) * Limit.PROCESSOR;
			return new Size(amount(config, "Memory"),
					Math.max(amount(config, "NanoCpus"), Math.min(Math.round(byQuota), MOST)), ports);
		}

		private static long amount(JsonNode config, String field) {
			return Math.clamp(config.path(field).asLong(0), 0, MOST);
		}

	}

	/** The format between nodes: other versions read these names. */
	static final class Serializer implements CompactSerializer<ResourceUse> {

		@Override
		public ResourceUse read(CompactReader reader) {
			return new ResourceUse(CompactFields.text(reader, "owner"),
					Limit.valueOf(CompactFields.text(reader, "kind")), CompactFields.text(reader, "id"),
					CompactFields.text(reader, "name"), new NodeName(CompactFields.text(reader, "node")),
					!reader.readBoolean("runs") ? null : new Size(reader.readInt64("memory"),
							reader.readInt64("processors"), reader.readInt64("ports")));
		}

		@Override
		public void write(CompactWriter writer, ResourceUse use) {
			Size size = Objects.requireNonNullElse(use.size(), new Size(0, 0, 0));
			writer.writeString("owner", use.owner());
			writer.writeString("kind", use.kind().name());
			writer.writeString("id", use.id());
			writer.writeString("name", use.name());
			writer.writeString("node", use.node().value());
			writer.writeBoolean("runs", use.size() != null);
			writer.writeInt64("memory", size.memory());
			writer.writeInt64("processors", size.processors());
			writer.writeInt64("ports", size.ports());
		}

		@Override
		public String getTypeName() {
			return "dockermod.use";
		}

		@Override
		public Class<ResourceUse> getCompactClass() {
			return ResourceUse.class;
		}

	}

}
