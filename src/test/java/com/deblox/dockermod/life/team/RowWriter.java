package com.deblox.dockermod.life.team;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;

/**
 * Writes numbered rows all the time, from each replica of the site in turn, to whatever
 * has the name {@code db} there.
 */
final class RowWriter implements AutoCloseable {

	private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

	/**
	 * The start times of the servers that have taken rows, with one entry for each turn.
	 */
	private final List<String> servers = new ArrayList<>();

	private final TeamProject site;

	private final Hosts hosts;

	private final Terminal terminal;

	private int number;

	RowWriter(TeamProject site, Hosts hosts, Terminal terminal) {
		this.site = site;
		this.hosts = hosts;
		this.terminal = terminal;
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	void start() {
		this.thread.scheduleWithFixedDelay(this::write, 0, 1, TimeUnit.SECONDS);
	}

	private void write() {
		String row = "row-" + ++this.number;
		LabNode node = this.hosts.via(Lab.NODES.get(this.number % Lab.NODES.size()));
		try {
			List<String> replicas = LabTests.lab
				.docker(node.name(), "ps", "-q", "-f", "label=" + Labels.PROJECT + "=site", "-f",
						"label=" + Labels.SERVICE + "=web")
				.output()
				.lines()
				.filter((line) -> line.matches("\\p{XDigit}{12}"))
				.toList();
			if (!replicas.isEmpty()) {
				Instant start = Instant.now();
				Docker answer = this.terminal.exec(node, replicas.get(this.number % replicas.size()),
						this.site.write(row));
				if (answer.exit() == 0 && answer.output().matches("\\d{4}-.*\\s*")) {
					this.site.ledger.acknowledge(row, Ledger.Span.since(start));
					noteServer(answer.output().strip(), row);
				}
			}
		}
		catch (IllegalStateException ex) {
			this.terminal.note("the client got no answer for " + row + ": " + ex.getMessage());
		}
	}

	private synchronized void noteServer(String server, String row) {
		if (this.servers.isEmpty() || !this.servers.getLast().equals(server)) {
			this.servers.add(server);
			this.terminal.note("from " + row + " on, the database that has started at " + server + " takes the rows");
		}
	}

	synchronized List<String> servers() {
		return List.copyOf(this.servers);
	}

	@Override
	public void close() {
		this.thread.close();
	}

}
