package com.deblox.dockermod.scale;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.springframework.util.FileSystemUtils;

/**
 * The nodes of a run, with their stand-ins, processes and namespaces.
 */
final class Fleet implements AutoCloseable {

	/** The addresses below this one belong to {@code script/cluster}. */
	private static final int FIRST_ADDRESS = 100;

	static final int MOST_NODES = 100;

	private final ScaleLab lab;

	private final int containers;

	private final String cluster;

	private final List<ScaleNode> nodes = new CopyOnWriteArrayList<>();

	private final Map<String, StandIn> daemons = new ConcurrentHashMap<>();

	private final List<SeparateNode> separate = new CopyOnWriteArrayList<>();

	private final List<Crowd> crowds = new CopyOnWriteArrayList<>();

	private final List<Namespace> namespaces = new CopyOnWriteArrayList<>();

	/** The last part of the newest address. It is also in the name of its node. */
	private int number = FIRST_ADDRESS;

	private int crowded;

	private Fleet(ScaleLab lab, int containers, String cluster, List<String> members) throws IOException {
		this.lab = lab;
		this.containers = containers;
		this.cluster = cluster;
		FileSystemUtils.deleteRecursively(lab.folder());
		Files.createDirectories(lab.folder());
		// the same discovery as that of the lab's own nodes
		Files.writeString(lab.folder().resolve("hazelcast.yaml"), """
				hazelcast:
				  properties:
				    hazelcast.wait.seconds.before.join: 0
				  network:
				    port: { port: 5701, auto-increment: false }
				    join:
				      multicast: { enabled: false }
				      tcp-ip: { enabled: true, connection-timeout-seconds: 2, member-list: %s }
				""".formatted(members));
		Runtime.getRuntime().addShutdownHook(new Thread(this::close));
	}

	/** A cluster that begins with the three hosts of the lab. */
	static Fleet withLabHosts(ScaleLab lab, int containers) throws IOException {
		List<ScaleNode> hosts = List.of(new FaultNode(lab, 1), new FaultNode(lab, 2), new FaultNode(lab, 3));
		for (ScaleNode host : hosts) {
			host.namespace().count(host.address());
		}
		Fleet fleet = new Fleet(lab, containers, "deblox", hosts.stream().map(ScaleNode::address).toList());
		fleet.nodes.addAll(hosts);
		return fleet;
	}

	/** A cluster of its own, for this many nodes. */
	static Fleet apart(ScaleLab lab, int containers, int size) throws IOException {
		return new Fleet(lab, containers, "apart",
				IntStream.rangeClosed(1, size).mapToObj((i) -> lab.address(FIRST_ADDRESS + i)).toList());
	}

	List<ScaleNode> nodes() {
		return List.copyOf(this.nodes);
	}

	/** The stand-ins, in the order of their nodes. */
	List<StandIn> daemons() {
		return this.nodes.stream().flatMap((node) -> Stream.ofNullable(this.daemons.get(node.name()))).toList();
	}

	List<StandInContainer> containers() {
		return daemons().stream().flatMap((daemon) -> daemon.containers().stream()).toList();
	}

	StandIn daemonOf(StandInContainer container) {
		return Objects.requireNonNull(this.daemons.get(container.node()));
	}

	SeparateNode firstSeparate() {
		return this.separate.getFirst();
	}

	Crowd firstCrowd() {
		return this.crowds.getFirst();
	}

	/** Adds a node in a process of its own. The caller starts it. */
	SeparateNode addSeparate() throws IOException {
		String name = "own" + ++this.number;
		Namespace namespace = namespace();
		String address = addAddress(namespace);
		SeparateNode node = new SeparateNode(name, address, namespace, prepare(name, address));
		this.separate.add(node);
		this.nodes.add(node);
		return node;
	}

	/**
	 * Starts nodes until the cluster has this size. The first one gets its own process:
	 * it shows what a node with many containers costs, as the lab's hosts have none.
	 */
	void grow(int size) throws IOException {
		if (this.nodes.size() < size && daemons().isEmpty()) {
			addSeparate().start();
		}
		while (this.nodes.size() < size) {
			String name = "many" + ++this.number;
			if (this.crowded++ % Crowd.SIZE == 0) {
				this.crowds.add(new Crowd(namespace()));
			}
			Crowd crowd = this.crowds.getLast();
			String address = addAddress(crowd.namespace());
			this.nodes.add(crowd.node(name, address, prepare(name, address)));
			this.nodes.getLast().start();
		}
	}

	/** Makes the cluster forget a lost node and its containers. */
	void forget(SeparateNode lost) throws IOException {
		Answer answer = this.nodes.getFirst().call("POST", "/cluster/nodes/" + lost.name() + "/unregister", "");
		if (!answer.isOk()) {
			throw new IOException(lost + " cannot be unregistered: " + answer);
		}
		this.nodes.remove(lost);
	}

	/** With such a name, {@code script/cluster down} removes what a killed run left. */
	private Namespace namespace() throws IOException {
		this.namespaces.add(Namespace.create(this.lab, "node" + this.number));
		return this.namespaces.getLast();
	}

	private String addAddress(Namespace namespace) throws IOException {
		String address = this.lab.address(this.number);
		namespace.addAddress(address);
		namespace.count(address);
		return address;
	}

	/** Starts the stand-in of a node, and returns the settings of the node. */
	private List<String> prepare(String name, String address) throws IOException {
		Path folder = Files.createDirectories(this.lab.folder().resolve(name));
		StandIn daemon = new StandIn(name, this.containers);
		this.daemons.put(name, daemon);
		StandInServer.start(daemon, folder.resolve("docker.sock"));
		return List.of("--server.address=" + address, "--dockermod.node.name=" + name,
				"--dockermod.cluster-address=" + this.cluster, "--dockermod.socket=",
				"--dockermod.docker.host=unix://" + folder.resolve("docker.sock"),
				"--dockermod.members.interface=" + address,
				"--dockermod.members.remembered=" + folder.resolve("members"),
				"--dockermod.compose.folder=" + folder.resolve("compose"),
				"--dockermod.security.secret-file=" + this.lab.state().resolve("secret"),
				"--dockermod.security.token-file=" + this.lab.state().resolve("token"));
	}

	/** Runs after Ctrl-C, too. The logs stay until the next run. */
	@Override
	public synchronized void close() {
		this.separate.forEach(SeparateNode::kill);
		this.crowds.forEach(Crowd::kill);
		try {
			while (!this.namespaces.isEmpty()) {
				this.namespaces.removeLast().delete();
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
