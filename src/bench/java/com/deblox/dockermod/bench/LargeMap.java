package com.deblox.dockermod.bench;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

import com.deblox.dockermod.TestPorts;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.LoopbackMember;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.TrackedContainers;
import com.deblox.dockermod.core.routing.IndexLookup;

/**
 * Measures the shared index with 100,000 containers on three nodes. The nodes are members
 * in this process, and their engines are fakes that only have a list.
 */
final class LargeMap implements AutoCloseable {

	private static final int NODES = 3;

	private static final int CONTAINERS = 33_333;

	private static final int FULL_ID = 64;

	private static final int SHORT_ID = 12;

	private static final int ROUNDS = 31;

	private final List<LoopbackMember> members = new ArrayList<>();

	private final List<FakeEngine> engines = new ArrayList<>();

	private final List<TrackedContainers> tracked = new ArrayList<>();

	private LargeMap() {
	}

	/** The time of a lookup, the heap, and the operations while no container changes. */
	static Measurement create() {
		Figure resolve = Figure.atMost("map.100000.resolve", 5, "us");
		Figure heap = Figure.atMost("map.100000.heap", 60, "MB");
		Figure quiet = Figure.atMost("map.100000.quiet", 0, "operations");
		return new Measurement(List.of(resolve, heap, quiet), (lab, report) -> {
			try (LargeMap map = new LargeMap()) {
				map.start();
				Nodes nodes = map.members.stream().map(LoopbackMember::nodes).toList().getFirst();
				long empty = usedHeap();
				map.tracked.forEach(TrackedContainers::reconcile);
				Wait.until("each node knows all containers",
						() -> map.tracked.stream().allMatch((containers) -> containers.size() == NODES * CONTAINERS));
				// this process has the mirrors, the indexes and the backups of all three
				// nodes
				double megabytes = (usedHeap() - empty) / 1e6 / NODES;
				long operations = map.operations();
				map.tracked.forEach(TrackedContainers::reconcile);
				IndexLookup index = new IndexLookup(nodes, map.tracked.getFirst().index());
				double fullId = map.lookupTime(index, FULL_ID);
				report.add(resolve, fullId, "a full id; its first %d digits %.1f us", SHORT_ID,
						map.lookupTime(index, SHORT_ID));
				report.add(heap, megabytes, "");
				report.add(quiet, (double) (map.operations() - operations), "%d operations filled it", operations);
			}
		});
	}

	private void start() throws IOException {
		List<Integer> ports = new ArrayList<>();
		for (int i = 0; i < NODES; i++) {
			ports.add(TestPorts.reserve());
		}
		for (int port : ports) {
			NodeName self = new NodeName("node" + (this.members.size() + 1));
			this.members.add(LoopbackMember.join(self, port, ports, TrackedContainers.serializer()));
			this.engines.add(new FakeEngine(self));
		}
		Wait.until("the members see each other",
				() -> this.members.stream().allMatch((member) -> member.members() == NODES));
		for (int i = 0; i < NODES; i++) {
			FakeEngine engine = this.engines.get(i);
			this.tracked.add(new TrackedContainers(engine.node(), this.members.get(i), engine));
		}
	}

	private long operations() {
		return this.tracked.stream().mapToLong(TrackedContainers::operations).sum();
	}

	private static long usedHeap() throws IOException {
		for (int i = 0; i < 3; i++) {
			System.gc();
			Wait.pause(Duration.ofMillis(200));
		}
		return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
	}

	/** The median time of a lookup in microseconds. A random order defeats the caches. */
	private double lookupTime(IndexLookup index, int digits) throws IOException {
		List<Integer> order = new ArrayList<>(IntStream.range(0, NODES * CONTAINERS).boxed().toList());
		Collections.shuffle(order, new Random(42));
		List<String> references = new ArrayList<>();
		List<NodeName> expected = new ArrayList<>();
		for (int i : order) {
			FakeEngine engine = this.engines.get(i % NODES);
			references.add(engine.id(i / NODES).substring(0, digits));
			expected.add(engine.node());
		}
		return Comparison.of(ROUNDS, () -> {
			long start = System.nanoTime();
			for (int i = 0; i < references.size(); i++) {
				if (!index.node(references.get(i)).equals(expected.get(i))) {
					throw new IllegalStateException("The index has a wrong node for " + references.get(i));
				}
			}
			return (System.nanoTime() - start) / 1e3 / references.size();
		}).median(0);
	}

	@Override
	public void close() {
		this.members.forEach(LoopbackMember::close);
	}

	/**
	 * A daemon with more containers than this machine could run. It creates its list for
	 * each call, so that the list uses no memory.
	 *
	 * @param node the node of the daemon
	 */
	private record FakeEngine(NodeName node) implements Engine {

		@Override
		public EngineResponse execute(EngineRequest request) {
			ByteArrayOutputStream list = new ByteArrayOutputStream();
			for (int i = 0; i < CONTAINERS; i++) {
				list.write((i == 0) ? '[' : ',');
				list.writeBytes(container(i).getBytes(StandardCharsets.UTF_8));
			}
			list.write(']');
			return EngineResponse.of(this.node, 200, Map.of("Content-Type", List.of("application/json")),
					list.toByteArray());
		}

		private String container(int index) {
			return """
					{"Id":"%s","Names":["/service-%d-%s"],"Image":"registry.example.com/team/service-%d:1.4.2",\
					"ImageID":"sha256:%1$s","Command":"java -jar service.jar","Created":%d,\
					"Ports":[{"PrivatePort":8080,"Type":"tcp"}],"Labels":{"org.opencontainers.image.version":"1.4.2"},\
					"State":"running","Status":"Up 3 days","HostConfig":{"NetworkMode":"default"},\
					"NetworkSettings":{"Networks":{"bridge":{"IPAddress":"172.17.0.2"}}},"Mounts":[]}"""
				.formatted(id(index), index, this.node, index % 50, 1_700_000_000 + index);
		}

		/** An id that looks as random as Docker's, and is the same in each call. */
		private String id(int index) {
			try {
				return HexFormat.of()
					.formatHex(MessageDigest.getInstance("SHA-256")
						.digest((this.node + "/" + index).getBytes(StandardCharsets.UTF_8)));
			}
			catch (NoSuchAlgorithmException ex) {
				throw new IllegalStateException(ex);
			}
		}

	}

}
