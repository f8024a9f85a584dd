package com.deblox.dockermod.frontends.dockerapi;

import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.placement.Locations;
import com.deblox.dockermod.core.routing.JsonArrayStream;
import com.deblox.dockermod.core.routing.JsonSlice;
import com.deblox.dockermod.core.routing.NodeLists;
import org.jspecify.annotations.Nullable;

/**
 * {@code GET /containers/json}: merges the containers of all nodes, the newest first. If
 * two containers share a name, the list shows {@code node/name}.
 */
final class ContainerList implements Engine {

	/** The most containers of one second that are inspected to sort them exactly. */
	private static final int MAX_INSPECTED = 32;

	/** The estimated number of bytes that this class adds to a row. */
	private static final int ADDED = 64;

	private final ClusterRequests requests;

	private final PublishedPorts ports;

	private final ProjectFilter projects;

	ContainerList(ClusterRequests requests, PublishedPorts ports, ProjectFilter projects) {
		this.requests = requests;
		this.ports = ports;
		this.projects = projects;
	}

	@Override
	public EngineResponse execute(EngineRequest request) {
		int limit = limit(request.path().parameter("limit"));
		AgeFilter ages = AgeFilter.of(request, this.requests);
		Locations.ProjectCopy copy = this.projects.of(request);
		BiPredicate<NodeName, String> isHidden = this.projects.superseded(request);
		Predicate<ContainerRow> isShown = (row) -> ages.accepts(row.node(), row.id(), row.created())
				&& (copy == null || row.isIn(copy)) && !isHidden.test(row.node(), row.id());
		NodeLists lists = this.requests.cluster().listOnAll(ages.strip(request, limit));
		try {
			// only a daemon knows the exact order that these need
			List<Row> absent = (limit < Integer.MAX_VALUE || !ages.isEmpty()) ? List.of()
					: read(lists, new AbsentContainers(this.requests.cluster(), this.projects.locations()).find(request,
							lists.responses()), isShown);
			EngineResponse response = new ResponseMerger(this.requests.cluster()).merge(request, lists.responses(),
					(answered) -> read(lists, lists.of(answered.node()), isShown),
					(parts, head) -> write(lists, newest(lists, parts, absent, ages, limit), head));
			if (response.bodyInMemory() != null) {
				lists.close();
			}
			return response;
		}
		catch (RuntimeException ex) {
			lists.close();
			throw ex;
		}
	}

	private static int limit(@Nullable String text) {
		try {
			int limit = (text != null) ? Integer.parseInt(text) : 0;
			return (limit > 0) ? limit : Integer.MAX_VALUE;
		}
		catch (NumberFormatException ex) {
			// the daemons refuse it
			return Integer.MAX_VALUE;
		}
	}

	private static List<Row> read(NodeLists lists, List<NodeLists.Item> items, Predicate<ContainerRow> isShown) {
		List<Row> rows = new ArrayList<>();
		for (NodeLists.Item item : items) {
			JsonSlice json = lists.read(item);
			if (json.isObject()) {
				ContainerRow row = new ContainerRow(item.node(), json);
				if (isShown.test(row)) {
					rows.add(new Row(item, row.created(), row.hasPorts(), hashes(row.names())));
				}
			}
		}
		return rows;
	}

	private static List<Row> newest(NodeLists lists, List<ResponseMerger.Part<List<Row>>> parts, List<Row> absent,
			AgeFilter ages, int limit) {
		List<Row> rows = new ArrayList<>(absent);
		parts.forEach((part) -> rows.addAll(part.content()));
		rows.sort(Comparator.comparingLong(Row::created).reversed());
		if (limit < rows.size()) {
			sortExactly(lists, rows, rows.get(limit - 1).created(), ages);
		}
		return rows.subList(0, Math.min(limit, rows.size()));
	}

	/**
	 * A list has whole seconds only. If the limit cuts between containers of several
	 * nodes that were created in the same second, only inspecting them tells which one is
	 * newer.
	 */
	private static void sortExactly(NodeLists lists, List<Row> rows, long oldest, AgeFilter ages) {
		List<Row> candidates = rows.stream().takeWhile((row) -> row.created() >= oldest).toList();
		if (candidates.size() > MAX_INSPECTED || candidates.stream().map(Row::node).distinct().count() < 2) {
			return;
		}
		Map<Row, Instant> created = new HashMap<>();
		try {
			for (Row row : candidates) {
				created.put(row, ages.created(row.node(), new ContainerRow(row.node(), lists.read(row.item())).id()));
			}
		}
		catch (EngineException ex) {
			// a container was removed in the meantime: keep the order by seconds
			return;
		}
		rows.subList(0, candidates.size()).sort(Comparator.comparing(created::get, Comparator.reverseOrder()));
	}

	private EngineResponse write(NodeLists lists, List<Row> rows, EngineResponse head) {
		LongPredicate isAmbiguous = ambiguous(rows);
		JsonArrayStream<Row> array = new JsonArrayStream<>(rows, (row, out) -> {
			JsonSlice json = lists.read(row.item());
			if (row.hasPorts() || row.hasName(isAmbiguous)) {
				new ContainerRow(row.node(), json).write(out, (name) -> isAmbiguous.test(hash(name)), this.ports);
			}
			else {
				ContainerRow.writeRest(json, json.start(), row.node(), out);
			}
		});
		if (!lists.isShort()) {
			return new EngineResponse(head.node(), head.status(), head.headers(), array, lists::close);
		}
		ByteArrayOutputStream list = new ByteArrayOutputStream((int) lists.bytes() + rows.size() * ADDED + 2);
		array.writeAll(list);
		return EngineResponse.of(head.node(), head.status(), head.headers(), list.toByteArray());
	}

	/** Returns the test for the hashes of the names that several rows have. */
	private static LongPredicate ambiguous(List<Row> rows) {
		long[] all = rows.stream().flatMapToLong((row) -> Arrays.stream(row.names())).toArray();
		Arrays.sort(all);
		long[] repeated = IntStream.range(1, all.length)
			.filter((i) -> all[i] == all[i - 1])
			.mapToLong((i) -> all[i])
			.toArray();
		return (name) -> Arrays.binarySearch(repeated, name) >= 0;
	}

	private static long[] hashes(List<String> names) {
		long[] hashes = new long[names.size()];
		Arrays.setAll(hashes, (i) -> hash(names.get(i)));
		return hashes;
	}

	/**
	 * FNV-1a with 64 bits. The names themselves would double the memory of a row, and a
	 * collision only shows {@code node/name}, which means the same container.
	 */
	private static long hash(String name) {
		long hash = 0xcbf29ce484222325L;
		for (int i = 0; i < name.length(); i++) {
			hash = (hash ^ name.charAt(i)) * 0x100000001b3L;
		}
		return hash;
	}

	/**
	 * What stays in memory of a container until it is written.
	 *
	 * @param created seconds since 1970
	 * @param names the hashes of its names
	 */
	private record Row(NodeLists.Item item, long created, boolean hasPorts,
			@SuppressWarnings("ArrayRecordComponent") long[] names) {

		NodeName node() {
			return this.item.node();
		}

		boolean hasName(LongPredicate test) {
			for (long name : this.names) {
				if (test.test(name)) {
					return true;
				}
			}
			return false;
		}

	}

}
