package com.deblox.dockermod.core.index;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static com.deblox.dockermod.core.index.IndexFixtures.entry;
import static com.deblox.dockermod.core.index.IndexFixtures.running;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests that a container is found by each kind of reference, whatever changes.
 */
class ContainerIndexTests {

	private static final NodeName NODE1 = new NodeName("node1");

	private static final NodeName NODE2 = new NodeName("node2");

	private ShardedMap<ContainerEntry> map;

	private ContainerIndex index;

	@BeforeEach
	void create() {
		this.map = IndexFixtures.containers("node2");
		this.index = IndexFixtures.index(this.map);
	}

	@Test
	void containerIsFoundByIdNameAndPrefix() {
		ContainerEntry web = entry("abc123", "node1", "web", "also-web");
		this.map.put("abc123", web);
		assertThat(this.index.byId("abc123")).containsExactly(web);
		assertThat(this.index.byId("abc")).isEmpty();
		assertThat(this.index.byName("web")).containsExactly(web);
		assertThat(this.index.byName("also-web")).containsExactly(web);
		assertThat(this.index.byName("we")).isEmpty();
		assertThat(this.index.byPrefix("abc", 10, Caller.TOKEN)).containsExactly(web);
		assertThat(this.index.byPrefix("abd", 10, Caller.TOKEN)).isEmpty();
		assertThat(this.index.byPrefix("abc1234", 10, Caller.TOKEN)).isEmpty();
	}

	@Test
	void byNameWhenContainerHasRestartedElsewhereIsTheNewCopy() {
		ContainerEntry old = entry("old", "node1", "web");
		ContainerEntry next = entry("next", "node2", "web");
		this.map.put("old", old);
		this.map.put("next", next);
		assertThat(this.index.byName("web")).containsOnly(old, next);
		this.index.addSuperseded((node, id) -> id.equals("old"));
		assertThat(this.index.byName("web")).containsExactly(next);
		assertThat(this.index.byId("old")).containsExactly(old);
		this.map.remove("old");
		this.map.remove("next");
		assertThat(this.index.formerlyShared("web")).as("the name ties no new container to a host").isEmpty();
	}

	@Test
	void byProjectFollowsChangesAndKeepsOwnersApart() {
		Function<Map<String, String>, ContainerEntry> web = (labels) -> new ContainerEntry("a", NODE1, List.of("web"),
				"alpine", "running", labels, 1, List.of());
		this.map.put("a", web.apply(Map.of(Labels.PROJECT, "shop")));
		this.map.put("a", web.apply(Map.of(Labels.PROJECT, "shop", Labels.SERVICE, "web")));
		this.map.put("b", entry("b", "node1", "alone"));
		assertThat(this.index.byProject("shop")).map(ContainerEntry::id).containsExactly("a");
		assertThat(this.index.byProject("")).isEmpty();
		this.map.put("a", web.apply(Map.of(Labels.PROJECT, "shop", Caller.OWNER, "ann")));
		assertThat(this.index.byProject("shop")).isEmpty();
		assertThat(this.index.byProject("ann/shop")).hasSize(1);
		this.map.remove("a");
		assertThat(this.index.byProject("ann/shop")).isEmpty();
	}

	@Test
	void byNetworkFollowsConnectsAndDisconnects() {
		Function<List<String>, ContainerEntry> web = (networks) -> new ContainerEntry("a", NODE1, List.of("web"),
				"alpine", "running", Map.of(), 1, networks);
		this.map.put("a", web.apply(List.of("front")));
		this.map.put("a", web.apply(List.of("front", "back")));
		assertThat(this.index.byNetwork("front")).map(ContainerEntry::id).containsExactly("a");
		this.map.put("a", web.apply(List.of("back")));
		assertThat(this.index.byNetwork("front")).isEmpty();
		assertThat(this.index.byNetwork("back")).hasSize(1);
		this.map.remove("a");
		assertThat(this.index.byNetwork("back")).isEmpty();
	}

	@Slow
	@Test
	void readerNeverMissesANameOrANetworkThatStays() {
		Function<String, ContainerEntry> web = (state) -> new ContainerEntry("a", NODE1, List.of("web"), "alpine",
				state, Map.of(), 1, List.of("net"));
		CompletableFuture<Void> changes = CompletableFuture.runAsync(() -> {
			for (int change = 0; change < 50_000; change++) {
				this.map.put("a", web.apply((change % 2 == 0) ? "running" : "paused"));
			}
		});
		do {
			if (this.index.isInNetwork("a", "net")) {
				assertThat(this.index.nodesOfNetwork("net")).containsExactly(NODE1);
				assertThat(this.index.byName("web")).hasSize(1);
			}
		}
		while (!changes.isDone());
		assertThat(changes).isCompleted();
	}

	@Test
	void formerlyRemembersTheContainerThatLostItsName() {
		ContainerEntry web = entry("a", "node1", "web");
		this.map.put("a", web);
		assertThat(this.index.formerly("web")).isNull();
		this.map.put("a", entry("a", "node1", "old"));
		assertThat(this.index.formerly("web")).isEqualTo(web);
		this.map.remove("a");
		assertThat(this.index.formerly("old")).isNotNull();
		assertThat(this.index.wasSharedBy("web", web.node())).isFalse();
	}

	@Test
	void nodesOfNetworkAndHomesFollowTheContainers() {
		this.map.put("a", new ContainerEntry("a", NODE2, List.of(), "alpine", "created",
				Map.of("com.docker.compose.project", "shop", "dockermod.home", "node1"), 0, List.of("back")));
		assertThat(this.index.nodesOfNetwork("back")).containsExactly(NODE2);
		assertThat(this.index.homes("shop")).extracting(NodeName::value).containsExactly("node1");
		this.map.remove("a");
		soon(() -> assertThat(this.index.nodesOfNetwork("back")).isEmpty());
		soon(() -> assertThat(this.index.homes("shop")).isEmpty());
	}

	@Test
	void formerHomesAreThoseThatOthersOutlived() {
		this.map.put("a", ofShop("a", "node1"));
		this.map.remove("a");
		assertThat(this.index.formerHomes("shop")).as("the project was ended").isEmpty();
		this.map.put("b", ofShop("b", "node2"));
		this.map.put("c", ofShop("c", "node1"));
		this.map.remove("c");
		soon(() -> assertThat(this.index.formerHomes("shop")).containsExactly(NODE1));
	}

	private static ContainerEntry ofShop(String id, String node) {
		return new ContainerEntry(id, new NodeName(node), List.of(), "alpine", "running",
				Map.of("com.docker.compose.project", "shop"), 1, List.of());
	}

	@Test
	void byPrefixGivesNoMoreThanTheLimit() {
		for (int i = 0; i < 9; i++) {
			this.map.put("ab" + i, entry("ab" + i, "node1"));
		}
		this.map.put("b", entry("b", "node1"));
		assertThat(this.index.byPrefix("ab", 3, Caller.TOKEN)).hasSize(3);
		assertThat(this.index.byPrefix("ab", 100, Caller.TOKEN)).hasSize(9);
		assertThat(this.index.byPrefix("", 100, Caller.TOKEN)).hasSize(10);
	}

	@Test
	void byNameWhenSeveralShareItGivesAll() {
		this.map.put("a", entry("a", "node1", "web"));
		this.map.put("b", entry("b", "node2", "web"));
		soon(() -> assertThat(this.index.byName("web")).extracting(ContainerEntry::id)
			.containsExactlyInAnyOrder("a", "b"));
		this.map.remove("a");
		soon(() -> assertThat(this.index.byName("web")).extracting(ContainerEntry::id).containsExactly("b"));
		this.map.remove("b");
		soon(() -> assertThat(this.index.byName("web")).isEmpty());
	}

	@Test
	void byNameWhenManyShareItMissesNoneThatStays() {
		for (String id : List.of("a", "b", "c")) {
			this.map.put(id, entry(id, "node1", "web"));
		}
		soon(() -> assertThat(this.index.byName("web")).extracting(ContainerEntry::id)
			.containsExactlyInAnyOrder("a", "b", "c"));
		this.map.remove("b");
		this.map.remove("a");
		soon(() -> assertThat(this.index.byName("web")).extracting(ContainerEntry::id).containsExactly("c"));
	}

	@Test
	void entryThatReplacesAnotherSharesItsTexts() {
		ContainerEntry before = entry("a", "node1", "web");
		ContainerEntry now = running(entry(new String("a"), "node1", new String("web")));
		ContainerEntry shared = now.sharing(new String("a"), before);
		assertThat(shared).isEqualTo(now);
		assertThat(shared.id()).isSameAs(before.id());
		assertThat(shared.names()).isSameAs(before.names());
		String key = new String("a");
		assertThat(now.sharing(key, null).id()).isSameAs(key);
	}

	@Test
	void renamedContainerIsFoundByItsNewNameOnly() {
		this.map.put("a", entry("a", "node1", "old", "kept"));
		this.map.put("a", entry("a", "node1", "new", "kept"));
		soon(() -> assertThat(this.index.byName("old")).isEmpty());
		soon(() -> assertThat(this.index.byName("new")).hasSize(1));
		soon(() -> assertThat(this.index.byName("kept")).hasSize(1));
	}

	@Test
	void loadCountsContainersAndThoseThatRun() {
		soon(() -> assertThat(this.index.load(NODE1)).isEqualTo(new NodeLoad(0, 0)));
		ContainerEntry a = entry("a", "node1");
		this.map.put("a", a);
		this.map.put("b", running(entry("b", "node1")));
		this.map.put("c", entry("c", "node2"));
		soon(() -> assertThat(this.index.load(NODE1)).isEqualTo(new NodeLoad(2, 1)));
		this.map.put("a", running(a));
		this.map.put("a", running(a));
		soon(() -> assertThat(this.index.load(NODE1)).isEqualTo(new NodeLoad(2, 2)));
		this.map.put("a", running(entry("a", "node2")));
		assertThat(this.index.byId("a")).extracting(ContainerEntry::node).containsExactly(NODE1, NODE2);
		this.index.remove(NODE1, "a");
		soon(() -> assertThat(this.index.load(NODE1)).isEqualTo(new NodeLoad(1, 1)));
		soon(() -> assertThat(this.index.load(NODE2)).isEqualTo(new NodeLoad(2, 1)));
		this.map.remove("b");
		this.map.remove("b");
		soon(() -> assertThat(this.index.load(NODE1)).isEqualTo(new NodeLoad(0, 0)));
	}

	@Test
	void newIndexHasWhatIsThere() {
		this.map.put("a", entry("a", "node1", "web"));
		ContainerIndex later = IndexFixtures.index(this.map);
		assertThat(later.byName("web")).hasSize(1);
		assertThat(later.load(NODE1)).isEqualTo(new NodeLoad(1, 0));
	}

	@Test
	void addTellsWhereAContainerIs() {
		this.index.add(entry("a", "node2", "web"));
		assertThat(this.index.byName("web")).hasSize(1);
	}

	@Test
	void addWhenItsNodeWasFasterKeepsWhatTheNodeSaid() {
		ContainerEntry said = running(entry("a", "node2", "docker-chose-it"));
		this.map.put("a", said);
		this.index.add(entry("a", "node2"));
		assertThat(this.index.byId("a")).containsExactly(said);
	}

	/** A written entry returns as an event, which may be older than the entry. */
	private static void soon(ThrowingRunnable assertion) {
		await().untilAsserted(assertion);
	}

}
