package com.deblox.dockermod.scale;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Compares the index of each node with the stand-ins. It reads
 * {@code /cluster/containers}, which a node answers from its index alone.
 *
 * <p>
 * A small cluster is compared container by container. In a large one, that would cost the
 * nodes more than the change itself. There it compares the numbers of all and of running
 * containers for each host, and the last changed containers of each host.
 */
final class Indexes {

	private static final int SMALL = 5000;

	private static final int PAGE = 1000;

	private static final int MOST_IDS = 100;

	private final Fleet fleet;

	private final List<ScaleNode> lost;

	/** These nodes answer nothing yet, and the others need not list them as up. */
	private Set<String> starting = Set.of();

	private @Nullable String lastDifference;

	/** The indexes must show the lost nodes as lost, and still have their containers. */
	Indexes(Fleet fleet, ScaleNode... lost) {
		this.fleet = fleet;
		this.lost = List.of(lost);
	}

	/**
	 * Waits until new processes serve, and all indexes show this. A node becomes a member
	 * in the middle of its start, and nobody sees its index until the end. So its first
	 * answer must be right.
	 * @return the moment at which they had read the index, and all others were right
	 */
	double awaitStarts(List<SeparateNode> nodes, Symptoms findings) throws IOException {
		this.starting = nodes.stream().map(ScaleNode::name).collect(Collectors.toSet());
		double right = await();
		for (SeparateNode node : nodes) {
			right = Math.max(right, node.awaitIndex());
			node.awaitReady();
			String difference = difference(node);
			findings.check(difference == null, "new processes whose first index was right",
					"new processes whose first index was wrong", String.valueOf(difference));
		}
		this.starting = Set.of();
		await();
		return right;
	}

	/**
	 * Waits for one node after the other, so that most of them are asked only once.
	 * @return the moment at which the last one was right
	 */
	double await() throws IOException {
		for (ScaleNode node : living()) {
			Time.await(() -> difference(node));
		}
		return Time.now();
	}

	/** Returns the first difference of any node, or {@code null} if all are right. */
	@Nullable String difference() {
		return living().stream().flatMap((node) -> Stream.ofNullable(difference(node))).findFirst().orElse(null);
	}

	/** Tells what a wait has waited for, if for anything. */
	@Nullable String lastDifference() {
		return this.lastDifference;
	}

	private List<ScaleNode> living() {
		return this.fleet.nodes()
			.stream()
			.filter((node) -> !this.lost.contains(node) && !this.starting.contains(node.name()))
			.toList();
	}

	private @Nullable String difference(ScaleNode node) {
		try {
			compareRecent(node);
			List<StandInContainer> truth = this.fleet.containers();
			if (truth.size() <= SMALL) {
				compareAll(node, truth);
			}
			else {
				compareCounts(node, truth);
			}
			return null;
		}
		catch (IOException ex) {
			this.lastDifference = "the index of " + node + " is wrong: " + ex.getMessage();
			return this.lastDifference;
		}
	}

	/** Comes first, because a node answers it without a walk through its index. */
	private void compareRecent(ScaleNode node) throws IOException {
		List<StandIn> daemons = this.fleet.daemons();
		StringBuilder query = new StringBuilder("limit=" + MOST_IDS);
		List<StandInContainer> truth = new ArrayList<>();
		for (StandIn daemon : daemons.reversed().stream().limit(MOST_IDS).toList()) {
			for (String id : daemon.recent().stream().limit(Math.max(1, MOST_IDS / 2 / daemons.size())).toList()) {
				query.append("&id=").append(id);
				Stream.ofNullable(daemon.byId(id)).forEach(truth::add);
			}
		}
		JsonNode page = page(node, query.toString());
		Map<String, String> states = new HashMap<>();
		page.path("nodes").forEach((one) -> states.put(host(one), one.path("state").asString()));
		this.starting.forEach((name) -> states.put(name, "up"));
		compare(this.fleet.nodes()
			.stream()
			.collect(Collectors.toMap(ScaleNode::name, (one) -> this.lost.contains(one) ? "lost" : "up")), states);
		compare(describe(truth), describe(page));
	}

	private void compareAll(ScaleNode node, List<StandInContainer> truth) throws IOException {
		Map<String, String> found = new HashMap<>();
		int total = 1;
		for (int offset = 0; offset < total; offset += PAGE) {
			JsonNode page = page(node, "limit=" + PAGE + "&offset=" + offset);
			found.putAll(describe(page));
			total = page.path("total").asInt();
		}
		compare(describe(truth), found);
	}

	/** A node has these numbers ready, and need not walk through its index. */
	private void compareCounts(ScaleNode node, List<StandInContainer> truth) throws IOException {
		Map<String, String> found = new HashMap<>();
		for (JsonNode one : read(node, "/cluster/nodes").path("nodes")) {
			if (hasStandIn(one) && one.path("containers").asLong() > 0) {
				found.put(host(one), one.path("running").asLong() + " of " + one.path("containers").asLong());
			}
		}
		Map<String, String> counts = new HashMap<>(counts(truth));
		// a new node is not listed yet, and its last containers stand for all
		counts.keySet().removeIf((name) -> this.starting.contains(name) && !found.containsKey(name));
		compare(counts, found);
	}

	private static Map<String, String> counts(List<StandInContainer> truth) {
		return truth.stream()
			.collect(Collectors.groupingBy(StandInContainer::node,
					Collectors.teeing(Collectors.filtering(StandInContainer::isRunning, Collectors.counting()),
							Collectors.counting(), (running, all) -> running + " of " + all)));
	}

	private static Map<String, String> describe(List<StandInContainer> containers) {
		Map<String, String> described = new HashMap<>();
		containers.forEach((one) -> described.put(one.id(), one.node() + "/" + one.name() + " " + one.state()));
		return described;
	}

	private static Map<String, String> describe(JsonNode page) {
		Map<String, String> described = new HashMap<>();
		for (JsonNode one : page.path("containers")) {
			if (hasStandIn(one)) {
				described.put(one.path("containerId").asString(),
						host(one) + "/" + one.path("name").asString() + " " + one.path("state").asString());
			}
		}
		return described;
	}

	/** The containers of the lab's real engines are left out. */
	private static boolean hasStandIn(JsonNode item) {
		return !host(item).startsWith("node");
	}

	private static String host(JsonNode item) {
		return item.path("dockerInstance").asString();
	}

	private static <V> void compare(Map<String, V> truth, Map<String, V> found) throws IOException {
		Set<String> keys = new HashSet<>(truth.keySet());
		keys.addAll(found.keySet());
		keys.removeIf((key) -> Objects.equals(truth.get(key), found.get(key)));
		if (!keys.isEmpty()) {
			String key = keys.iterator().next();
			throw new IOException("for %s it has '%s' instead of '%s' (differences: %d)".formatted(key, found.get(key),
					truth.get(key), keys.size()));
		}
	}

	private static JsonNode page(ScaleNode node, String query) throws IOException {
		return read(node, "/cluster/containers?" + query);
	}

	private static JsonNode read(ScaleNode node, String path) throws IOException {
		Answer answer = node.get(path);
		if (!answer.isOk()) {
			throw new IOException("it answers " + answer);
		}
		return answer.json();
	}

}
