package com.deblox.dockermod.core.index;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.CompactFields;
import com.hazelcast.nio.serialization.compact.CompactReader;
import com.hazelcast.nio.serialization.compact.CompactSerializer;
import com.hazelcast.nio.serialization.compact.CompactWriter;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads entries without their ids, which are the keys of the map. Nodes of
 * other versions know the names of type and fields.
 */
final class ContainerEntrySerializer implements CompactSerializer<ContainerEntry> {

	/** The field by which the cluster removes the entries of a forgotten node. */
	private static final String NODE = "node";

	private static final String FILES = "files";

	/** More than a cluster ever has; limits the memory. */
	private static final int MOST_NAMES = 10_000;

	/** All entries of a node share one object for its name. */
	private final Map<String, NodeName> nodes = new ConcurrentHashMap<>();

	@Override
	public ContainerEntry read(CompactReader reader) {
		return new ContainerEntry("", node(CompactFields.text(reader, NODE)), CompactFields.list(reader, "names"),
				CompactFields.text(reader, "image").intern(), CompactFields.text(reader, "state").intern(),
				health(reader), reader.readNullableInt32("exitCode"), reader.readInt64("since"), labels(reader),
				reader.readInt64("created"), ContainerListReader.shared(CompactFields.list(reader, "networks")),
				files(reader));
	}

	private static @Nullable String health(CompactReader reader) {
		String health = reader.readString("health");
		return (health != null) ? health.intern() : null;
	}

	private NodeName node(String name) {
		if (this.nodes.size() > MOST_NAMES) {
			this.nodes.clear();
		}
		return this.nodes.computeIfAbsent(name, NodeName::new);
	}

	private static @Nullable List<String> files(CompactReader reader) {
		String[] files = reader.readArrayOfString(FILES);
		return (files != null) ? ContainerListReader.shared(List.of(files)) : null;
	}

	/** Most containers share the names of a few projects and services. */
	private static Map<String, String> labels(CompactReader reader) {
		return CompactFields.map(reader, "labels")
			.entrySet()
			.stream()
			.collect(Collectors.toUnmodifiableMap((label) -> label.getKey().intern(),
					(label) -> label.getValue().intern()));
	}

	@Override
	public void write(CompactWriter writer, ContainerEntry entry) {
		writer.writeString(NODE, entry.node().value());
		CompactFields.list(writer, "names", entry.names());
		writer.writeString("image", entry.image());
		writer.writeString("state", entry.state());
		writer.writeString("health", entry.health());
		writer.writeNullableInt32("exitCode", entry.exitCode());
		writer.writeInt64("since", entry.since());
		CompactFields.map(writer, "labels", entry.labels());
		writer.writeInt64("created", entry.created());
		CompactFields.list(writer, "networks", entry.networks());
		// every entry of a class must have the same fields
		writer.writeArrayOfString(FILES, (entry.files() != null) ? entry.files().toArray(String[]::new) : null);
	}

	@Override
	public String getTypeName() {
		return "dockermod.container";
	}

	@Override
	public Class<ContainerEntry> getCompactClass() {
		return ContainerEntry.class;
	}

}
