package com.deblox.dockermod.scale;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntConsumer;

import com.deblox.dockermod.DockerModApplication;
import com.deblox.dockermod.TestPorts;
import com.hazelcast.core.DistributedObject;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.map.LocalMapStats;
import com.hazelcast.spring.context.SpringManagedContext;
import com.sun.management.ThreadMXBean;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/**
 * Two whole nodes in this process, with stand-ins for their daemons. It counts the calls
 * that each daemon gets, the messages that each node reads, and the allocated bytes.
 */
final class CountedCluster implements AutoCloseable {

	private static final String TOKEN = "the-token-of-the-test";

	private static final String MEMBERS = """
			hazelcast:
			  properties:
			    hazelcast.wait.seconds.before.join: 0
			  network:
			    port: { port: OWN, auto-increment: false }
			    join:
			      multicast: { enabled: false }
			      tcp-ip: { enabled: true, member-list: ["127.0.0.1:FIRST"] }
			""";

	private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

	private final int firstPort = TestPorts.reserve();

	private final Queue<String> work = new ConcurrentLinkedQueue<>();

	private final List<ConfigurableApplicationContext> nodes = new ArrayList<>();

	private final List<StandIn> daemons = new ArrayList<>();

	private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private volatile CompletableFuture<Boolean> mayFollow = CompletableFuture.completedFuture(true);

	/** Starts a node whose daemon has ten containers. */
	void start(String name, Path folder) throws IOException {
		StandIn daemon = new StandIn(name, 10);
		daemon.onRequest((request) -> {
			this.work
				.add(name + " calls " + request.replaceAll("/containers/(?!json|create)[^/]+", "/containers/{id}"));
			if (request.equals("GET /containers/json?filters")) {
				this.mayFollow.join();
			}
		});
		StandInServer.start(daemon, folder.resolve(name + ".sock"));
		this.daemons.add(daemon);
		Path members = Files.writeString(folder.resolve(name + ".yaml"),
				MEMBERS.replace("OWN", String.valueOf(this.nodes.isEmpty() ? this.firstPort : 0))
					.replace("FIRST", String.valueOf(this.firstPort)));
		this.nodes.add(new SpringApplicationBuilder(DockerModApplication.class)
			.initializers((context) -> context.getBeanFactory().addBeanPostProcessor(new MessageCounter(name)))
			.run("--server.port=0", "--spring.hazelcast.config=file:" + members, "--dockermod.node.name=" + name,
					"--dockermod.cluster-address=work" + ProcessHandle.current().pid(),
					"--dockermod.members.interface=127.0.0.1",
					"--dockermod.docker.host=unix://" + folder.resolve(name + ".sock"),
					"--dockermod.security.token=" + TOKEN,
					"--dockermod.security.secret-file=" + Files.writeString(folder.resolve("secret"), TOKEN + TOKEN)));
	}

	StandIn daemon(int index) {
		return this.daemons.get(index);
	}

	/** Sends a request to the first node. */
	HttpResponse<String> send(String method, String path, String json) {
		String port = this.nodes.getFirst().getEnvironment().getProperty("local.server.port");
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
			.header("Authorization", "Bearer " + TOKEN)
			.header("Content-Type", "application/json")
			.method(method, HttpRequest.BodyPublishers.ofString(json))
			.timeout(Duration.ofSeconds(30))
			.build();
		return this.client.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
	}

	/** Returns the calls and messages since the start of the present measurement. */
	List<String> soFar() {
		return List.copyOf(this.work);
	}

	/**
	 * Repeats a step, and returns the work that each repetition had. That leaves out what
	 * the nodes do periodically, and what they do only the first time.
	 */
	Work measure(int times, IntConsumer step) {
		List<String> common = new ArrayList<>();
		long bytes = Long.MAX_VALUE;
		for (int i = 0; i < times; i++) {
			this.work.clear();
			Map<String, Long> operations = mapOperations();
			long before = THREADS.getTotalThreadAllocatedBytes();
			step.accept(i);
			bytes = Math.min(bytes, THREADS.getTotalThreadAllocatedBytes() - before);
			List<String> seen = new ArrayList<>(this.work);
			mapOperations().forEach((map, count) -> seen.addAll(Collections
				.nCopies(Math.toIntExact(count - operations.getOrDefault(map, 0L)), "a call to " + map)));
			if (i == 0) {
				common.addAll(seen);
			}
			common.removeIf((one) -> !seen.remove(one));
		}
		return new Work(common, bytes / 1000);
	}

	/**
	 * Measures while the nodes learn of no change at their daemons. They follow changes
	 * in batches, so the share of each step would depend on the speed of the machine.
	 */
	Work measureWithoutFollowing(int times, IntConsumer step) {
		this.mayFollow = new CompletableFuture<>();
		this.daemons.forEach((daemon) -> daemon.events().setDropping(true));
		try {
			return measure(times, step);
		}
		finally {
			this.daemons.forEach((daemon) -> daemon.events().setDropping(false));
			this.mayFollow.complete(true);
		}
	}

	/**
	 * Counts the operations on each of Hazelcast's maps, which can go to another node.
	 */
	private Map<String, Long> mapOperations() {
		Map<String, Long> counts = new HashMap<>();
		for (ConfigurableApplicationContext node : this.nodes) {
			for (DistributedObject object : node.getBean(HazelcastInstance.class).getDistributedObjects()) {
				if (object instanceof IMap<?, ?> map) {
					LocalMapStats stats = map.getLocalMapStats();
					counts.merge(map.getName(),
							stats.getGetOperationCount() + stats.getPutOperationCount() + stats.getSetOperationCount()
									+ stats.getRemoveOperationCount() + stats.getOtherOperationCount(),
							Long::sum);
				}
			}
		}
		return counts;
	}

	@Override
	public void close() {
		this.nodes.forEach(ConfigurableApplicationContext::close);
		this.client.close();
	}

	/**
	 * What one step costs.
	 *
	 * @param calls the calls to daemons and the messages between nodes
	 * @param kilobytes the memory that both nodes, their stand-ins and the client
	 * allocate
	 */
	record Work(List<String> calls, long kilobytes) {
	}

	/** Hazelcast shows each message that a node reads to its managed context. */
	private final class MessageCounter implements BeanPostProcessor {

		private final String node;

		/** Hazelcast shows one message several times. */
		private final Set<Object> known = Collections
			.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));

		MessageCounter(String node) {
			this.node = node;
		}

		@Override
		public Object postProcessAfterInitialization(Object bean, String name) {
			if (!(bean instanceof HazelcastConfigCustomizer own)) {
				return bean;
			}
			return (HazelcastConfigCustomizer) (config) -> {
				own.customize(config);
				config.getMapConfigs().values().forEach((map) -> map.setStatisticsEnabled(true));
				if (config.getManagedContext() instanceof SpringManagedContext spring) {
					config.setManagedContext((read) -> spring.initialize(count(read)));
				}
			};
		}

		private @Nullable Object count(@Nullable Object read) {
			String message = (read != null) ? describe(read) : null;
			if (message != null && this.known.add(read)) {
				CountedCluster.this.work.add(this.node + " gets " + message);
			}
			return read;
		}

		/** Returns {@code null} for replies, and for the parts of messages. */
		private static @Nullable String describe(Object read) {
			String type = read.getClass().getSimpleName();
			if (type.equals("ShardMessage")) {
				return String.valueOf(ReflectionTestUtils.getField(read, "kind")).equals("REPLY") ? null
						: "changes of " + ReflectionTestUtils.getField(read, "map");
			}
			boolean isTask = read instanceof Callable || read instanceof EntryProcessor;
			return (isTask || type.equals("EventMessage")) ? type : null;
		}

	}

}
