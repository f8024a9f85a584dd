package com.deblox.dockermod.features.moves;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link RebalancePlanner}, {@link MoveGroup} and {@link BridgeNetworks}.
 */
class RebalancePlannerTests {

	private static final int SEEDS = 500;

	private static final NodeName FIRST = node(0);

	private static final BridgeNetworks BRIDGES = new BridgeNetworks(Map.of("front", "1", "back", "2"));

	private static NodeName node(int number) {
		return new NodeName("node" + number);
	}

	private static List<NodeName> nodes(int count) {
		return IntStream.range(0, count).mapToObj(RebalancePlannerTests::node).toList();
	}

	private static MoveGroup group(String name, NodeName node, List<String> services, Set<String> ports) {
		return new MoveGroup(new MoveOrder(MoveOrder.CONTAINER, name, null, null, node.value(), List.of(), false), node,
				List.of(name), services, ports);
	}

	private static List<MoveGroup> randomUnits(Random random, List<NodeName> nodes, int heaviest) {
		return IntStream.range(0, random.nextInt(40))
			.mapToObj((i) -> group("c" + i, nodes.get(random.nextInt(1 + random.nextInt(nodes.size()))),
					Collections.nCopies(1 + random.nextInt(heaviest), "service" + random.nextInt(4)),
					(heaviest > 1 && random.nextInt(5) == 0) ? Set.of("80/tcp") : Set.of()))
			.toList();
	}

	private static List<MoveGroup> after(List<MoveGroup> groups, RebalancePlanner.Result plan) {
		return groups.stream()
			.map((group) -> group(group.order().name(), plan.moves().getOrDefault(group, group.node()),
					group.services(), group.ports()))
			.toList();
	}

	private static List<Integer> loads(List<NodeName> nodes, List<MoveGroup> groups) {
		return nodes.stream()
			.map((node) -> groups.stream()
				.filter((group) -> group.node().equals(node))
				.mapToInt(MoveGroup::weight)
				.sum())
			.toList();
	}

	@Test
	@Timeout(60)
	void planEndsNeverWorsensTheSpreadAndLeavesNothingForASecondRun() {
		for (int seed = 0; seed < SEEDS; seed++) {
			Random random = new Random(seed);
			List<NodeName> nodes = nodes(1 + random.nextInt(6));
			List<MoveGroup> groups = randomUnits(random, nodes, 5);
			Set<String> refused = groups.stream()
				.flatMap((group) -> nodes.stream()
					.filter((node) -> random.nextInt(4) == 0)
					.map((node) -> group.order().name() + node))
				.collect(Collectors.toSet());
			BiPredicate<MoveGroup, NodeName> isAllowed = (group,
					node) -> !refused.contains(group.order().name() + node);
			RebalancePlanner.Result plan = RebalancePlanner.plan(nodes, groups, isAllowed);
			List<MoveGroup> moved = after(groups, plan);
			List<Integer> before = loads(nodes, groups);
			assertThat(loads(nodes, moved)).as("seed %d", seed)
				.containsExactlyElementsOf(plan.spread().values())
				.allMatch((load) -> load >= Collections.min(before) && load <= Collections.max(before));
			assertThat(plan.moves().entrySet()).as("seed %d", seed)
				.allMatch((move) -> isAllowed.test(move.getKey(), move.getValue())
						&& (move.getKey().ports().isEmpty() || moved.stream()
							.filter((other) -> other.node().equals(move.getValue()) && !other.ports().isEmpty())
							.count() == 1));
			assertThat(RebalancePlanner.plan(nodes, moved, isAllowed).moves()).as("seed %d", seed).isEmpty();
		}
	}

	@Test
	@Timeout(60)
	void singleContainersBecomeEvenWithTheFewestMoves() {
		for (int seed = 0; seed < SEEDS; seed++) {
			Random random = new Random(seed);
			List<NodeName> nodes = nodes(1 + random.nextInt(6));
			List<MoveGroup> groups = randomUnits(random, nodes, 1);
			List<Integer> before = loads(nodes, groups).stream().sorted(Comparator.reverseOrder()).toList();
			List<Integer> even = IntStream.range(0, nodes.size())
				.mapToObj((i) -> (groups.size() + nodes.size() - 1 - i) / nodes.size())
				.toList();
			RebalancePlanner.Result plan = RebalancePlanner.plan(nodes, groups, (group, node) -> true);
			assertThat(plan.spread().values()).as("seed %d", seed).containsExactlyInAnyOrderElementsOf(even);
			assertThat(plan.moves()).as("seed %d", seed)
				.hasSize(IntStream.range(0, nodes.size()).map((i) -> Math.max(0, before.get(i) - even.get(i))).sum());
		}
	}

	@Test
	void planSeparatesReplicas() {
		List<MoveGroup> groups = Stream.of("a1", "a2", "b1", "b2")
			.map((name) -> group(name, FIRST, List.of(name.substring(0, 1)), Set.of()))
			.toList();
		assertThat(RebalancePlanner.plan(nodes(2), groups, (group, node) -> true).moves().keySet())
			.flatMap(MoveGroup::services)
			.containsExactlyInAnyOrder("a", "b");
	}

	private static ObjectNode row(String name, boolean hasPolicy, String project, String... networks) {
		ObjectNode row = JsonNodeFactory.instance.objectNode().put("State", "running");
		row.putArray("Names").add("/" + name);
		row.putObject("Labels").put(Labels.FAILOVER, hasPolicy ? "{}" : "").put(Labels.PROJECT, project);
		Stream.of(networks).forEach(row.putObject("NetworkSettings").putObject("Networks")::putObject);
		return row;
	}

	@Test
	void unitsFollowProjectsAndBridgesButNoOverlays() {
		List<MoveGroup> groups = MoveGroup.of(FIRST,
				Stream
					.of(row("a", true, "", "front"), row("b", true, "", "back"), row("c", true, "", "front", "back"),
							row("d", true, "", "overlay"), row("e", true, "", "overlay"), row("f", false, ""),
							row("g", true, "shop"), row("h", false, "shop"), row("i", true, "").put("State", "exited"))
					.map(ContainerSummary::new)
					.toList(),
				BRIDGES);
		assertThat(groups).map((group) -> group.order().name() + group.names() + group.weight())
			.containsExactly("a[a, b, c]3", "d[d]1", "e[e]1", "shop[g, h]1");
	}

	@Test
	void bridgeTiesOnlyPlainContainersWithAPolicy() {
		ContainerSummary web = new ContainerSummary(row("web", true, "", "front", "overlay"));
		assertThat(BRIDGES.ties(web, new ContainerSummary(row("db", true, "", "front")))).isTrue();
		assertThat(List.of(row("db", false, "", "front"), row("db", true, "shop", "front"),
				row("db", true, "", "back", "overlay")))
			.noneMatch((other) -> BRIDGES.ties(web, new ContainerSummary(other)));
	}

	@Test
	void unitStaysIfItsMoveWouldTouchOrLeaveAContainerWithoutPolicy() {
		ContainerSummary web = new ContainerSummary(row("web", true, "", "front"));
		ContainerSummary db = new ContainerSummary(row("db", false, "", "front"));
		MoveGroup alone = MoveGroup.of(FIRST, List.of(web), BRIDGES).getFirst();
		MoveGroup both = MoveGroup.of(FIRST, List.of(web, db), BRIDGES).getFirst();
		alone.checkMovesAs(selection(alone, web));
		assertThatThrownBy(() -> alone.checkMovesAs(selection(alone, web, db))).hasMessageContaining("tied to db");
		assertThatThrownBy(() -> both.checkMovesAs(selection(both, web))).hasMessageContaining("web is tied to db");
	}

	@Test
	void placementSeesThePromiseAlsoWithoutRules() {
		ContainerDetails web = inspected(new ContainerSummary(row("web", true, "shop")));
		ObjectNode labels = web.config().withObjectProperty("Labels").put(ReschedulePolicy.LABEL, "[]");
		assertThat(TargetSelector.spec(web, List.of()).path("Labels").propertyNames()).containsExactly(Labels.FAILOVER,
				ReschedulePolicy.LABEL);
		labels.remove(Labels.FAILOVER);
		assertThat(TargetSelector.spec(web, List.of()).has("Labels")).as("the words alone").isFalse();
	}

	private static MoveSelection selection(MoveGroup group, ContainerSummary... rows) {
		return new MoveSelection(group.order(), Stream.of(rows).map(RebalancePlannerTests::inspected).toList(),
				List.of(), List.of());
	}

	private static ContainerDetails inspected(ContainerSummary row) {
		ObjectNode json = JsonNodeFactory.instance.objectNode().put("Name", "/" + row.name());
		json.putObject("HostConfig");
		json.putObject("Config").set("Labels", row.labels());
		return new ContainerDetails(json);
	}

}
