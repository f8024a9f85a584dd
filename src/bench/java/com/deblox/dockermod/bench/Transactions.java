package com.deblox.dockermod.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * The client of a database of pgbench. It sends 100 transactions a second to the host
 * that answers. Each changes a random account, and adds a row with its own number.
 */
final class Transactions implements AutoCloseable {

	static final int PORT = 15432;

	private static final long INTERVAL = Duration.ofMillis(10).toNanos();

	/** The client catches up on no more than this after a late answer. */
	private static final long BACKLOG = Duration.ofMillis(200).toNanos();

	private final List<BenchHost> hosts;

	private final int accounts;

	private final AtomicInteger numbers = new AtomicInteger();

	private final Set<String> confirmed = ConcurrentHashMap.newKeySet();

	private final AtomicLong lastAnswer = new AtomicLong();

	private final AtomicLong longestGap = new AtomicLong();

	private volatile boolean closed;

	Transactions(List<BenchHost> hosts, int accounts) {
		this.hosts = hosts;
		this.accounts = accounts;
		Thread.ofPlatform().daemon().start(this::run);
	}

	private void run() {
		for (int i = 0; !this.closed; i++) {
			try (PostgresConnection connection = connect(this.hosts.get(i % this.hosts.size()))) {
				send(connection);
			}
			catch (IOException ex) {
				LockSupport.parkNanos(INTERVAL);
			}
		}
	}

	private void send(PostgresConnection connection) throws IOException {
		long next = System.nanoTime();
		while (!this.closed) {
			int number = this.numbers.incrementAndGet();
			connection.query("""
					UPDATE pgbench_accounts SET abalance = abalance + 1 WHERE aid = %1$d;
					INSERT INTO pgbench_history (tid, aid, delta, mtime) VALUES (%2$d, %1$d, 1, now())"""
				.formatted(1 + ThreadLocalRandom.current().nextInt(this.accounts), number));
			long now = System.nanoTime();
			this.longestGap.accumulateAndGet(now - this.lastAnswer.getAndSet(now), Math::max);
			this.confirmed.add(Integer.toString(number));
			next = Math.max(next + INTERVAL, now - BACKLOG);
			LockSupport.parkNanos(next - now);
		}
	}

	private static PostgresConnection connect(BenchHost host) throws IOException {
		return new PostgresConnection(host.node().host(), PORT);
	}

	int confirmed() {
		return this.confirmed.size();
	}

	void awaitMore(int count) throws IOException {
		int wanted = confirmed() + count;
		Wait.until("the database confirms " + count + " transactions", () -> confirmed() >= wanted);
	}

	/** The longest time between two confirmations since the last call, in seconds. */
	double takeLongestGap() {
		return this.longestGap.getAndSet(0) / 1e9;
	}

	/** The number of confirmed rows that the database on this host lacks. */
	int lost(BenchHost host) throws IOException {
		Set<String> lost = new HashSet<>(this.confirmed);
		try (PostgresConnection connection = connect(host)) {
			connection.query("SELECT tid FROM pgbench_history").forEach(lost::remove);
		}
		return lost.size();
	}

	@Override
	public void close() {
		this.closed = true;
	}

}
