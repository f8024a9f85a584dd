package com.deblox.dockermod.core.index;

import java.io.InputStream;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.ContainerOwners;
import com.deblox.dockermod.core.networks.ChosenAddresses;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the response to {@code GET /containers/json} one container at a time, so that
 * long lists need little memory.
 */
final class ContainerListReader {

	/** More than a cluster ever has; limits the memory. */
	private static final int MOST_SHARED = 10_000;

	/** Enough to tell the files of two containers apart. */
	static final int MOST_FILES = 16;

	private static final Map<List<String>, List<String>> SHARED = new ConcurrentHashMap<>();

	private final JsonMapper json;

	private final NodeName node;

	private final ContainerOwners owners;

	private final ChosenAddresses chosen;

	ContainerListReader(JsonMapper json, NodeName node, ContainerOwners owners, ChosenAddresses chosen) {
		this.chosen = chosen;
		this.json = json;
		this.node = node;
		this.owners = owners;
	}

	Map<String, ContainerEntry> read(InputStream list, StateTimes times) {
		Map<String, ContainerEntry> entries = new LinkedHashMap<>();
		try (JsonParser parser = this.json.createParser(list)) {
			if (parser.nextToken() != JsonToken.START_ARRAY) {
				throw new StreamReadException(parser, "Not an array");
			}
			// most containers have one of a few texts
			Map<String, StatusText> statuses = new HashMap<>();
			while (parser.nextToken() != JsonToken.END_ARRAY) {
				ListedContainer container = new ListedContainer(parser);
				entries.put(container.id,
						entry(container, statuses.computeIfAbsent(container.status, StatusText::parse), times));
			}
		}
		return entries;
	}

	private ContainerEntry entry(ListedContainer container, StatusText status, StateTimes times) {
		String state = container.state.intern();
		return new ContainerEntry(container.id, this.node, names(container), container.image.intern(), state,
				status.health(), status.exitCode(), times.since(container.id, state, container.created, status),
				labels(container), container.created, networks(container), files(container));
	}

	/** Leaves out the links of other containers, as in {@code /other/alias}. */
	private static List<String> names(ListedContainer container) {
		container.names.removeIf((name) -> name.lastIndexOf('/') > 0);
		container.names.replaceAll(DockerFormat::withoutSlash);
		return List.copyOf(container.names);
	}

	private static List<String> networks(ListedContainer container) {
		container.networks.removeIf(ContainerEntry.PREDEFINED_NETWORKS::contains);
		return shared(container.networks);
	}

	/** Leaves out anonymous volumes: no other container refers to them. */
	private static List<String> files(ListedContainer container) {
		if (container.mounts.isEmpty()) {
			return List.of();
		}
		return shared(container.mounts.stream()
			.map(ContainerEntry::indexed)
			.filter((file) -> !file.isEmpty() && !DockerFormat.isId(file))
			.distinct()
			.sorted()
			.limit(MOST_FILES)
			.toList());
	}

	/** Returns an equal list that containers with the same networks or files share. */
	static List<String> shared(List<String> names) {
		if (names.isEmpty()) {
			return List.of();
		}
		if (SHARED.size() > MOST_SHARED) {
			SHARED.clear();
		}
		return SHARED.computeIfAbsent(List.copyOf(names), (list) -> list);
	}

	private Map<String, String> labels(ListedContainer container) {
		// the label can come from the image
		container.labels.computeIfPresent(Caller.OWNER, (label, claimed) -> this.owners.ownerOf(container.id));
		for (String address : container.addresses) {
			if (!this.chosen.isChosen(container.id, address)) {
				container.traits.add(ReplicaTrait.FIXED_ADDRESS);
			}
		}
		if (container.isOfCompose) {
			container.labels.put(ReplicaTrait.KEY, ReplicaTrait.write(container.traits));
		}
		if (!container.readOnly.isEmpty()) {
			container.labels.put(ContainerEntry.ACCESS,
					files(container).stream()
						.map((file) -> (Collections.frequency(container.readOnly, file) == Collections
							.frequency(container.mounts, file)) ? "r" : "w")
						.collect(Collectors.joining()));
		}
		container.labels.replaceAll((label, value) -> ContainerEntry.indexed(value).intern());
		return Map.copyOf(container.labels);
	}

}
