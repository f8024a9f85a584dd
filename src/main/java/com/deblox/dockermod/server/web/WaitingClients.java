package com.deblox.dockermod.server.web;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.base.tasks.TaskClock;
import jakarta.servlet.http.HttpServletRequest;
import org.apache.coyote.ActionCode;
import org.apache.coyote.Request;
import org.jspecify.annotations.Nullable;

/**
 * The clients that wait for a response. Tomcat does not report that such a client has
 * left, so a thread looks at the connections of those that wait for more than a second.
 * Thread-safe.
 */
public final class WaitingClients implements AutoCloseable {

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private final Set<Client> clients = ConcurrentHashMap.newKeySet();

	private final TaskClock clock;

	private final BackgroundTask task;

	public WaitingClients(TaskClock clock) {
		this.clock = clock;
		this.task = BackgroundTask.of("waiting-clients", () -> this.clients.forEach(Client::check))
			.every(INTERVAL)
			.onPlatformThread()
			.withClock(clock)
			.startIdle();
	}

	/**
	 * Adds a client until it is closed.
	 * @param request its request, whose body was read
	 * @param left runs if the client leaves; must not block
	 * @return the client; the thread that serves it closes it before it writes the
	 * response
	 */
	public Client add(HttpServletRequest request, Runnable left) {
		Client client = new Client(CoyoteRequests.of(request), left);
		this.clients.add(client);
		return client;
	}

	@Override
	public void close() {
		this.task.close();
	}

	/**
	 * A client that waits.
	 */
	public final class Client implements AutoCloseable {

		private final @Nullable Request connection;

		private final Runnable left;

		private final long since = WaitingClients.this.clock.now();

		private boolean closed;

		private Client(@Nullable Request connection, Runnable left) {
			this.connection = connection;
			this.left = left;
		}

		/** Tomcat's buffer is not thread-safe: {@link #close} waits for this. */
		private synchronized void check() {
			if (!this.closed && WaitingClients.this.clock.now() - this.since > INTERVAL.toNanos()
					&& this.connection != null && hasLeft(this.connection)) {
				this.closed = true;
				WaitingClients.this.clients.remove(this);
				this.left.run();
			}
		}

		/**
		 * Tomcat reports one byte if reading fails. The beginning of a next request is
		 * longer, and stays in Tomcat's buffer.
		 */
		private static boolean hasLeft(Request client) {
			client.action(ActionCode.AVAILABLE, true);
			return client.getAvailable() == 1;
		}

		@Override
		public synchronized void close() {
			this.closed = true;
			WaitingClients.this.clients.remove(this);
		}

	}

}
