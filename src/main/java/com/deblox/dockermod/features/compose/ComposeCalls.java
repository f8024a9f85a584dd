package com.deblox.dockermod.features.compose;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.formats.ComposeSteps;
import com.deblox.dockermod.core.projects.DeployInputs;
import com.deblox.dockermod.server.web.PrivateSockets;

/**
 * Calls the commands of compose that talk to Docker. Each call reaches the cluster
 * through a socket of its own, with the rights of one client. Thread-safe.
 */
public final class ComposeCalls {

	/** The longest time of one call. */
	public static final Duration LIMIT = Duration.ofMinutes(30);

	private static final int KILLED = 137;

	/** Compose asks this about a changed volume, gets no answer, and keeps the volume. */
	private static final String QUESTION = "Recreate (data will be lost)?";

	private final ComposeProgram program;

	private final PrivateSockets sockets;

	ComposeCalls(ComposeProgram program, PrivateSockets sockets) {
		this.program = program;
		this.sockets = sockets;
	}

	/** Fails if this host cannot run compose. */
	public void checkInstalled() {
		this.program.checkInstalled();
	}

	/**
	 * Calls compose once.
	 * @param filter sees each request of compose first
	 * @throws ComposeFailure if compose fails
	 */
	public void call(ComposeProgram.Command command, Caller caller, UnaryOperator<Engine> filter,
			Consumer<String> lines) {
		AtomicReference<String> last = new AtomicReference<>("Compose has failed");
		Deadline end = Deadline.in(LIMIT);
		ComposeSteps steps = new ComposeSteps(lines);
		try (Workspace workspace = new Workspace();
				Closeable _ = this.sockets.open(workspace.socket(), caller, (next) -> filter
					.apply((request) -> next.execute(request.withHeader(DeployInputs.HEADER, "1"))))) {
			int status = this.program.run(workspace, command, LIMIT, (printed) -> {
				String line = ModelLoader.plain(printed).replace(QUESTION, "It stays as it is.");
				last.set(line.isBlank() ? last.get() : line);
				steps.accept(line);
			});
			if (status != 0) {
				throw new ComposeFailure((status != KILLED) ? String.valueOf(last.get()) : explainKill(end));
			}
		}
		catch (IOException ex) {
			throw new ComposeFailure("Compose did not run to its end: " + ex.getMessage());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw EngineException.stopping();
		}
	}

	private static String explainKill(Deadline end) {
		return end.isExpired()
				? "Compose was killed, which happens after " + LIMIT.toMinutes()
						+ " minutes: apply the files again to continue"
				: "Compose was killed before its time limit. The kernel does that first when a host has no memory left, "
						+ "which 'dmesg' shows there: free some memory before you deploy again";
	}

}
