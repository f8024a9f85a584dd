package com.deblox.dockermod.scale;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Measures a join, a loss and an idle minute at each size of one growing cluster.
 */
final class Growth {

	/** The time after a change of members whose traffic counts. Repairs can come late. */
	private static final double AFTERMATH = 35;

	private static final Duration SETTLING = Duration.ofSeconds(10);

	/** Two whole tracking intervals. */
	private static final Duration IDLE = Duration.ofSeconds(20);

	private final Fleet fleet;

	private final GrowthTable table = new GrowthTable();

	Growth(Fleet fleet) {
		this.fleet = fleet;
	}

	/** Prints the smaller sizes even if a larger one fails. */
	void run(List<Integer> sizes) throws IOException {
		try {
			for (int size : sizes) {
				this.fleet.grow(size);
				new Indexes(this.fleet).await();
				Out.progress(size + " nodes are up");
				Time.pause(SETTLING);
				this.table.addSize(size);
				measure(this.fleet.nodes());
			}
		}
		finally {
			this.table.print();
		}
	}

	private void measure(List<Node> nodes) throws IOException {
		this.table.add("containers", this.fleet.containers().size());
		SeparateNode guest = this.fleet.addSeparate();
		Usage beforeJoin = Usage.read(nodes);
		double joined = join(guest, nodes.size() + 1);
		Usage afterJoin = Usage.read(this.fleet.nodes());
		this.table.add("join: its processor time with its start, s", afterJoin.of(guest).processor());
		this.table.add("join: its memory, MB", Usage.residentMegabytes(guest));
		double guestSeconds = afterJoin.seconds() - joined;
		Usage beforeLoss = Usage.read(nodes);
		lose(guest);
		Usage loss = Usage.read(nodes).since(beforeLoss);
		// no wait for the indexes can be shorter than this
		double begin = Time.now();
		this.table.add("check of all indexes, part of these times, s", new Indexes(this.fleet, guest).await() - begin);
		Usage beforeIdle = Usage.read(nodes);
		Time.pause(IDLE);
		Usage idle = Usage.read(nodes).since(beforeIdle);
		this.table.add("join: the new node receives, MB",
				(afterJoin.of(guest).bytes() - idle.mean(nodes, Usage.Used::bytes) * guestSeconds / idle.seconds())
						/ 1e6);
		addChange("join", afterJoin.since(beforeJoin).without(idle), nodes);
		addChange("loss", loss.without(idle), nodes);
		addIdle(idle, nodes);
		comeBack(guest, nodes, idle);
		// comes last, because the removal of its containers would disturb the idle time
		this.fleet.forget(guest);
	}

	/** Returns the moment at which the new node had the whole list of members. */
	private double join(SeparateNode guest, int size) throws IOException {
		double launched = Time.now();
		guest.launch();
		double joined = guest.awaitMembers(size);
		double right = new Indexes(this.fleet).await();
		this.table.add("join: from the start to the whole member list, s", joined - launched);
		this.table.add("join: from there until it has read the index, s", guest.awaitIndex() - joined);
		this.table.add("join: from there until all indexes are right, s", right - joined);
		Time.pauseUntil(joined + AFTERMATH);
		return joined;
	}

	private void lose(SeparateNode guest) throws IOException {
		double killed = Time.now();
		guest.kill();
		double right = new Indexes(this.fleet, guest).await();
		this.table.add("loss: until all indexes are right, s", right - killed);
		Time.pauseUntil(right + AFTERMATH);
	}

	/** The others know its containers already. */
	private void comeBack(SeparateNode guest, List<Node> nodes, Usage idle) throws IOException {
		Usage before = Usage.read(nodes);
		guest.launch();
		double joined = guest.awaitMembers(nodes.size() + 1);
		new Indexes(this.fleet).await();
		Time.pauseUntil(joined + AFTERMATH);
		this.table.add("return: each other node receives, MB",
				Usage.read(nodes).since(before).without(idle).mean(nodes, Usage.Used::bytes) / 1e6);
		guest.kill();
		new Indexes(this.fleet, guest).await();
	}

	private void addChange(String change, Usage usage, List<Node> nodes) {
		this.table.add(change + ": each other node receives, MB", usage.mean(nodes, Usage.Used::bytes) / 1e6);
		this.table.add(change + ": the most that one of them receives, MB", usage.most(nodes, Usage.Used::bytes) / 1e6);
		this.table.add(change + ": packets for each of them", usage.mean(nodes, Usage.Used::packets));
		this.table.add(change + ": processor time of a lab host, s", usage.mean(labHosts(nodes), Usage.Used::work));
		this.table.add(change + ": processor time, mean of all, s", usage.mean(nodes, Usage.Used::work));
	}

	private void addIdle(Usage idle, List<Node> nodes) throws IOException {
		double minutes = idle.seconds() / 60;
		double percent = 100 / idle.seconds();
		List<Node> hosts = labHosts(nodes);
		List<Node> full = nodes.stream().filter(SeparateNode.class::isInstance).toList();
		this.table.add("idle: a node receives, KB a minute", idle.mean(nodes, Usage.Used::bytes) / 1e3 / minutes);
		this.table.add("idle: packets a minute", idle.mean(nodes, Usage.Used::packets) / minutes);
		this.table.add("idle: a lab host, % of a core", idle.mean(hosts, Usage.Used::work) * percent);
		this.table.add("idle: its compilers besides, % of a core", idle.mean(hosts, Usage.Used::compilers) * percent);
		this.table.add("idle: a node with containers, % of a core", idle.mean(full, Usage.Used::work) * percent);
		this.table.add("memory: the largest lab host, MB", mostMemory(hosts));
		this.table.add("memory: a node with containers, MB", mostMemory(full));
	}

	private static List<Node> labHosts(List<Node> nodes) {
		return nodes.stream().filter(LabNode.class::isInstance).toList();
	}

	private static double mostMemory(List<Node> nodes) throws IOException {
		double most = nodes.isEmpty() ? Double.NaN : 0;
		for (Node node : nodes) {
			most = Math.max(most, Usage.residentMegabytes(node));
		}
		return most;
	}

}
