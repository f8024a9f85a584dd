package com.deblox.dockermod.core.holds;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.cluster.replication.MemoryMap;
import com.deblox.dockermod.core.index.ProjectHomes;
import com.deblox.dockermod.core.routing.FakeCluster;
import org.jspecify.annotations.Nullable;
import org.mockito.Answers;
import org.mockito.Mockito;

import static org.mockito.Mockito.mock;

/**
 * The holds of one node, in memory. The test decides when the recovery runs.
 */
public final class TestHolds {

	public final Holds holds;

	public final HoldScopes scopes;

	private final DurableMap<HoldRecord> map;

	private final Map<String, NodeState> states;

	private final Nodes nodes;

	private final HoldStore store;

	public TestHolds(String node) {
		this(node, new MemoryMap<HoldRecord>().map, new ConcurrentHashMap<>());
	}

	TestHolds(String node, DurableMap<HoldRecord> map, Map<String, NodeState> states) {
		this.map = map;
		this.states = states;
		states.put(node, NodeState.UP);
		this.nodes = mock(Nodes.class,
				Mockito.withSettings().stubOnly().defaultAnswer((call) -> switch (call.getMethod().getName()) {
					case "self" -> new NodeName(node);
					case "find" -> find(call.<NodeName>getArgument(0).value());
					default -> Answers.RETURNS_DEFAULTS.answer(call);
				}));
		this.store = new HoldStore(map, new NodeName(node), Clock.systemUTC());
		this.holds = new Holds(this.store, this.nodes);
		this.scopes = new HoldScopes(new ProjectHomes(this.nodes, mock(), mock()));
	}

	private @Nullable Node find(String name) {
		NodeState state = this.states.get(name);
		return (state != null) ? FakeCluster.node(name, state) : null;
	}

	/**
	 * Starts a node of the same cluster. Under a known name, it is that node after a
	 * crash.
	 */
	public TestHolds start(String node) {
		return new TestHolds(node, this.map, this.states);
	}

	/** Sets how all nodes see a node. With {@code null}, they forget it. */
	public void see(String node, @Nullable NodeState state) {
		this.states.compute(node, (same, before) -> state);
	}

	/** Makes one attempt to end each interrupted change, and waits for it. */
	public void recover(Journals... journals) {
		try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
			ChangeRecovery recovery = new ChangeRecovery(this.store, this.holds, this.nodes, List.of(journals),
					threads);
			recovery.engineUp(Objects.requireNonNull(FakeCluster.node("a", NodeState.UP).engine()));
			recovery.tick();
		}
	}

	/** Returns the holds of all nodes. */
	public List<HoldRecord> all() {
		return this.store.all().toList();
	}

}
