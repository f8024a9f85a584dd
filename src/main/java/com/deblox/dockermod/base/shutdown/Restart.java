package com.deblox.dockermod.base.shutdown;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restarts this node, at most once. A supervised process exits with an error. Nothing
 * would start any other process again, so there the node stops and starts within it.
 */
public final class Restart {

	private static final Logger logger = LoggerFactory.getLogger(Restart.class);

	/** Twice the time of a graceful shutdown. */
	private static final Duration EXIT = Duration.ofSeconds(20);

	private final AtomicReference<@Nullable Runnable> action = new AtomicReference<>();

	/** Whether systemd, or Docker with the node as PID 1, restarts this process. */
	public static boolean isSupervised() {
		return System.getenv("NOTIFY_SOCKET") != null || ProcessHandle.current().pid() == 1;
	}

	/**
	 * Allows the restart. Only a node that has its process for itself does this.
	 * @param inProcess stops the node, and starts a new one
	 */
	public void allow(Runnable inProcess) {
		this.action.set(isSupervised() ? Restart::exit : inProcess);
	}

	/** Does not block. */
	public void request(String reason) {
		Runnable action = this.action.getAndSet(null);
		if (action != null) {
			logger.error("This node restarts, because {}", reason);
			// the thread keeps the process alive while it has no node
			Thread thread = Thread.ofPlatform().daemon(false).name("restart").unstarted(action);
			thread.setContextClassLoader(Restart.class.getClassLoader());
			thread.start();
		}
	}

	/** The cause of the restart can also block the shutdown. */
	private static void exit() {
		CompletableFuture.delayedExecutor(EXIT.toSeconds(), TimeUnit.SECONDS, Runnable::run)
			.execute(() -> Runtime.getRuntime().halt(1));
		System.exit(1);
	}

}
