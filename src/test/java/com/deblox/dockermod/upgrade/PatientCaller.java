package com.deblox.dockermod.upgrade;

import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabNode;
import tools.jackson.databind.JsonNode;

/**
 * Clients that keep working while nodes are replaced. They keep their connections open,
 * and retry at the next node if a response says that a retry can help. Any other error is
 * a failure, and so is a connection that breaks off during a response.
 */
final class PatientCaller implements AutoCloseable {

	private static final int MOST_TRIES = 600;

	/** A test that has failed need not wait for a node that will never answer. */
	private static final int LAST_TRIES = 30;

	/** The test must remove the containers again, so a few in a second are enough. */
	private static final int CREATE_PAUSE = 5000;

	private static final int READ_PAUSE = 200;

	private static final int KEPT_ONE_IN = 6;

	/** Java's message for a connection that closed before the response began. */
	private static final String NO_ANSWER = "received no bytes";

	private final List<LabNode> nodes;

	private final List<Thread> threads = new ArrayList<>();

	private final AtomicInteger names = new AtomicInteger();

	final Queue<String> failures = new ConcurrentLinkedQueue<>();

	/** The ids of created containers, each once. */
	final Set<String> made = ConcurrentHashMap.newKeySet();

	/** Those of them that a daemon had, and has removed again. */
	final Set<String> removed = ConcurrentHashMap.newKeySet();

	final AtomicInteger calls = new AtomicInteger();

	final AtomicInteger asked = new AtomicInteger();

	/** Those of them that must outlive all later restarts. */
	private final Set<String> kept = ConcurrentHashMap.newKeySet();

	private volatile boolean over;

	PatientCaller(List<LabNode> nodes) {
		this.nodes = List.copyOf(nodes);
	}

	/** One that reads, and three that create, at each node. */
	void begin(List<String> known) {
		for (int i = 0; i < this.nodes.size(); i++) {
			int first = i;
			loop("reads-" + i, READ_PAUSE, () -> {
				for (String id : known) {
					expect(200, read(first, (node) -> node.action("inspect-container", "id", id)));
				}
				list(first);
			});
			loop("single-" + i, CREATE_PAUSE,
					() -> single(call(first, (node) -> node.action("create-container", "template", "test"))));
			loop("named-" + i, CREATE_PAUSE, () -> {
				String name = "named-" + this.names.incrementAndGet();
				single(call(first, (node) -> node.action("create-container", "template", "test", "name", name)));
			});
			loop("bulk-" + i, CREATE_PAUSE, () -> bulk(
					call(first, (node) -> node.action("create-container", "template", "test", "instances", 3))));
		}
	}

	/**
	 * Keeps removing most of the containers that the clients have got. With containerd's
	 * image store, a busy daemon lists 200 of them more slowly than a node waits.
	 */
	void removeAt(LabDaemon daemon) {
		repeat("remove-" + daemon.name(), CREATE_PAUSE,
				() -> daemon.ids()
					.stream()
					.filter((id) -> this.made.contains(id) && !this.kept.contains(id))
					.forEach((id) -> {
						expect(204, daemon.delete("/containers/" + id + "?force=1"));
						this.removed.add(id);
					}));
	}

	private void loop(String name, int pause, Runnable call) {
		repeat(name, pause, () -> {
			call.run();
			this.calls.incrementAndGet();
		});
	}

	private void repeat(String name, int pause, Runnable work) {
		this.threads.add(Thread.ofVirtual().name(name).start(() -> {
			while (!this.over) {
				try {
					work.run();
				}
				catch (RuntimeException ex) {
					this.failures.add(name + ": " + ex);
				}
				pause(pause);
			}
		}));
	}

	private Answer read(int first, Function<LabNode, Answer> call) {
		Answer answer = call(first, call);
		// a daemon can pause for longer than a read may take
		return (answer.status() == 504) ? call(first + 1, call) : answer;
	}

	private Answer call(int first, Function<LabNode, Answer> call) {
		for (int i = 0; i < (this.over ? LAST_TRIES : MOST_TRIES); i++) {
			LabNode node = this.nodes.get((first + i) % this.nodes.size());
			try {
				this.asked.incrementAndGet();
				Answer answer = call.apply(node);
				if (answer.status() != 503 || answer.header("Retry-After").isEmpty()
						|| answer.json().has("requestId")) {
					return answer;
				}
				// another node is asked in the meantime, but not at once
				pause(Long.parseLong(answer.header("Retry-After")) * 1000);
			}
			catch (UncheckedIOException ex) {
				// no server listens, or it has closed an idle connection just now. Had
				// it run a create, the test would find a container too many
				if (!(ex.getCause() instanceof ConnectException) && !ex.toString().contains(NO_ANSWER)) {
					throw ex;
				}
			}
			pause(100);
		}
		throw new IllegalStateException("no answer but 503");
	}

	private void list(int first) {
		Answer list = read(first, LabNode::list);
		if (list.status() == 207 && !list.json().path("complete").asBoolean(true)) {
			return;
		}
		expect(200, list);
	}

	private void single(Answer answer) {
		expect(200, answer);
		made(answer.body().path("Id").asString(""));
	}

	/**
	 * A part that reports that it was not executed is not a failure, because it can be
	 * retried.
	 */
	private void bulk(Answer answer) {
		if (answer.status() != 200 && answer.status() != 207) {
			expect(200, answer);
		}
		for (JsonNode one : answer.json().path("containers")) {
			if (one.path("statusCode").asInt() == 201) {
				made(one.path("Response").path("Body").path("Id").asString(""));
			}
			else if (one.path("statusCode").asInt() != 503 || one.has("requestId")) {
				this.failures.add("bulk: " + one);
			}
		}
	}

	private void made(String id) {
		if (this.made.size() % KEPT_ONE_IN == 0) {
			this.kept.add(id);
		}
		if (id.isEmpty() || !this.made.add(id)) {
			this.failures.add("made twice, or without an id: " + id);
		}
	}

	private void expect(int status, Answer answer) {
		if (answer.status() != status) {
			this.failures.add(Thread.currentThread().getName() + ": " + answer);
		}
	}

	private static void pause(long millis) {
		try {
			Thread.sleep(millis);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/** Each client finishes its current request. */
	@Override
	public void close() {
		this.over = true;
		try {
			for (Thread thread : this.threads) {
				thread.join();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
