package com.deblox.dockermod.core.networks;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.MirroredMap;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The hosts whose containers cannot reach each other, as each node has measured it for
 * its own host. Thread-safe.
 */
public final class BrokenPaths {

	/** The JSON of a {@link PathReport} by the name of its node, if anything is wrong. */
	private final MirroredMap<String> shared;

	private final Nodes nodes;

	BrokenPaths(MirroredMap<String> shared, Nodes nodes) {
		this.shared = shared;
		this.nodes = nodes;
	}

	/** Shares what is wrong on this host. Blocks, unless that is known already. */
	public void share(PathReport report) {
		String self = this.nodes.self().value();
		String text = report.isFine() ? null : JsonMapper.shared().writeValueAsString(report);
		if (!Objects.equals(text, this.shared.get(self))) {
			this.shared.replace((text != null) ? Map.of(self, text) : Map.of(), List.of(self));
		}
	}

	/** Returns the reports of the nodes that are not lost. It answers from memory. */
	public Map<NodeName, PathReport> reports() {
		Map<NodeName, PathReport> reports = new TreeMap<>();
		this.shared.all().forEach((name, text) -> {
			Node node = this.nodes.find(new NodeName(name));
			if (node != null && !node.isLost()) {
				reports.put(node.name(), JsonMapper.shared().readValue(text, PathReport.class));
			}
		});
		return reports;
	}

	/**
	 * Finds the hosts that should get no new containers of a network.
	 * @param home the home of the containers' project, or {@code null}
	 * @param containers the number of a host's containers in the network
	 * @return the reason for each such host
	 */
	public Map<NodeName, String> findCutOff(String network, @Nullable NodeName home,
			ToLongFunction<NodeName> containers) {
		Map<NodeName, PathReport> reports = reports();
		Map<NodeName, String> reasons = new TreeMap<>();
		List<Pair> pairs = pairs(reports, (path) -> path.networks().contains(network));
		// the others need the data of the home, however many hosts cannot reach it
		Comparator<NodeName> guilt = Comparator
			.comparing((NodeName node) -> !node.equals(home) || containers.applyAsLong(node) == 0)
			.thenComparing(byBrokenPaths(pairs))
			.thenComparingLong((node) -> -containers.applyAsLong(node));
		pairs.stream()
			.map((pair) -> pair.blaming(guilt))
			.forEach((pair) -> reasons.putIfAbsent(pair.host(), pair.path().describe("it and " + pair.other())));
		reports.forEach((node, report) -> {
			if (report.lacksRules()) {
				reasons.putIfAbsent(node, PathReport.LOST_RULES);
			}
			if (report.dropsSince() != null) {
				reasons.putIfAbsent(node, PathReport.DROPS);
			}
		});
		return reasons;
	}

	/** Returns each broken path once, with the host first that is the likelier cause. */
	public List<Pair> all() {
		List<Pair> pairs = pairs(reports(), (path) -> true);
		return pairs.stream().map((pair) -> pair.blaming(byBrokenPaths(pairs))).toList();
	}

	private static Comparator<NodeName> byBrokenPaths(List<Pair> pairs) {
		Map<NodeName, Long> counts = pairs.stream()
			.flatMap((pair) -> Stream.of(pair.host(), pair.other()))
			.collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
		return Comparator.comparing((node) -> counts.getOrDefault(node, 0L));
	}

	/** Both hosts usually report a path. */
	private static List<Pair> pairs(Map<NodeName, PathReport> reports, Predicate<PathReport.Path> counts) {
		Map<List<Object>, Pair> pairs = new LinkedHashMap<>();
		reports.forEach((node, report) -> report.paths().stream().filter(counts).forEach((path) -> {
			NodeName other = new NodeName(path.other());
			pairs.putIfAbsent(List.of(new TreeSet<>(List.of(node, other)), path.port()), new Pair(node, other, path));
		}));
		return List.copyOf(pairs.values());
	}

	/** Two hosts without a working path. */
	public record Pair(NodeName host, NodeName other, PathReport.Path path) {

		private Pair blaming(Comparator<NodeName> guilt) {
			return (guilt.thenComparing(Comparator.naturalOrder()).compare(this.host, this.other) > 0) ? this
					: new Pair(/* host= */ this.other, /* other= */ this.host, this.path);
		}

	}

}
