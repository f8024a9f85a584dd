package com.deblox.dockermod.base.formats;

import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

import com.deblox.dockermod.base.engine.ApiVersion;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The answer to {@code GET /system/df} in both of its forms. Since version 1.52, clients
 * read the sums of each kind, which older daemons do not send. The sums are those that
 * Docker's own client computes from an older daemon's lists.
 */
public final class DiskUsage {

	/** The first version with sums. */
	public static final ApiVersion SUMS = new ApiVersion(1, 52);

	/** The newest version with nothing but lists. */
	public static final ApiVersion LISTS = new ApiVersion(1, 51);

	private static final Set<String> ACTIVE = Set.of("running", "paused", "restarting");

	private static final String SIZE = "Size";

	private DiskUsage() {
	}

	/**
	 * Adds the sums to the lists.
	 * @param answer the answer with the lists, which is changed
	 * @param isVerbose whether the client wants the lists in the new form only
	 */
	public static void addSums(ObjectNode answer, boolean isVerbose) {
		if (answer.get("Images") instanceof ArrayNode images) {
			add(answer, "ImageUsage", images, answer.path("LayersSize").asLong(0), count(images, DiskUsage::isUsed),
					sum(images, DiskUsage::reclaimableOfImage), isVerbose);
		}
		if (answer.get("Containers") instanceof ArrayNode containers) {
			Predicate<JsonNode> isActive = (container) -> ACTIVE.contains(container.path("State").asString(""));
			addSized(answer, "ContainerUsage", containers, isActive, (container) -> container.path("SizeRw").asLong(0),
					isVerbose);
		}
		if (answer.get("Volumes") instanceof ArrayNode volumes) {
			addSized(answer, "VolumeUsage", volumes,
					(volume) -> volume.path("UsageData").path("RefCount").asLong(0) > 0,
					(volume) -> Math.max(0, volume.path("UsageData").path(SIZE).asLong(0)), isVerbose);
		}
		if (answer.get("BuildCache") instanceof ArrayNode records) {
			addSized(answer, "BuildCacheUsage", records, (item) -> item.path("InUse").asBoolean(false),
					(item) -> item.path("Shared").asBoolean(false) ? 0 : item.path(SIZE).asLong(0), isVerbose);
		}
		if (isVerbose) {
			answer.remove(Set.of("LayersSize", "Images", "Containers", "Volumes", "BuildCache"));
		}
	}

	private static boolean isUsed(JsonNode image) {
		return image.path("Containers").asLong(0) > 0;
	}

	/** A negative number means that the daemon does not know. */
	private static long reclaimableOfImage(JsonNode image) {
		long size = image.path(SIZE).asLong(0);
		long shared = image.path("SharedSize").asLong(0);
		return (image.path("Containers").asLong(0) == 0 && size >= 0 && shared >= 0) ? size - shared : 0;
	}

	private static void addSized(ObjectNode answer, String name, ArrayNode items, Predicate<JsonNode> isActive,
			ToLongFunction<JsonNode> size, boolean isVerbose) {
		add(answer, name, items, sum(items, size), count(items, isActive),
				sum(items, (item) -> isActive.test(item) ? 0 : size.applyAsLong(item)), isVerbose);
	}

	private static void add(ObjectNode answer, String name, ArrayNode items, long size, long active, long reclaimable,
			boolean isVerbose) {
		ObjectNode usage = answer.putObject(name)
			.put("ActiveCount", active)
			.put("TotalCount", items.size())
			.put("Reclaimable", reclaimable)
			.put("TotalSize", size);
		if (isVerbose) {
			usage.set("Items", items);
		}
	}

	private static long count(ArrayNode items, Predicate<JsonNode> isCounted) {
		return items.valueStream().filter(isCounted).count();
	}

	private static long sum(ArrayNode items, ToLongFunction<JsonNode> size) {
		return items.valueStream().mapToLong(size).sum();
	}

}
