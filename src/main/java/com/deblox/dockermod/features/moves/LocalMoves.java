package com.deblox.dockermod.features.moves;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.LogContext;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.features.helpers.DataHost;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs the moves whose source is this host. Each one has a thread, and continues if its
 * client disconnects. When the daemon is up, this class resumes the moves that a crash
 * has interrupted. Thread-safe.
 */
final class LocalMoves implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(LocalMoves.class);

	private static final int MOST = 4;

	private static final int REMEMBERED = 20;

	private static final Duration AGAIN = Duration.ofSeconds(2);

	private final Move.Parts parts;

	private final MovePlanner planner;

	/** The moves by their ids, the oldest first. */
	private final Map<String, Move> moves = new LinkedHashMap<>();

	private final ExecutorService threads = Executors
		.newThreadPerTaskExecutor(Thread.ofVirtual().name("move-", 0).factory());

	LocalMoves(Move.Parts parts, MovePlanner planner) {
		this.parts = parts;
		this.planner = planner;
	}

	JsonNode preview(MoveOrder order, Caller caller) {
		return plan(order, caller).preview(this.parts.hosts().nodes().self());
	}

	private MovePlan plan(MoveOrder order, Caller caller) {
		checkFree(
				(other) -> other.subject().name().equals(order.name()) && other.subject().kind().equals(order.kind()));
		MovePlan plan = this.planner.plan(order, caller);
		checkFree(plan.journal()::overlaps);
		return plan;
	}

	JsonNode start(MoveOrder order, RequestContext context) {
		MovePlan plan = plan(order, context.caller());
		MoveJournal journal = plan.journal();
		Move move = new Move(journal, this.parts);
		move.status().expect(plan);
		synchronized (this) {
			checkFree(journal::overlaps);
			add(move);
		}
		logger.info("{} moves the {} {} to {} [{}]", context.caller().name(), order.kind(), order.name(),
				journal.target(), journal.request());
		CompletableFuture<Void> written = new CompletableFuture<>();
		this.threads.execute(() -> settle(move, !copy(move, plan, written)));
		// Answer only after the journal exists, so that the move survives a crash.
		written.join();
		return move.status().toJson();
	}

	private boolean copy(Move move, MovePlan plan, CompletableFuture<Void> written) {
		try (LogContext _ = LogContext.of(plan.journal().context().id())) {
			plan.journal().write(this.parts.hosts().self(plan.journal().context()), MoveJournal.Phase.COPYING);
			written.complete(null);
			move.copy(plan);
			return true;
		}
		catch (RuntimeException ex) {
			move.status().fail(describe(ex));
			return false;
		}
		finally {
			written.complete(null);
		}
	}

	private String describe(RuntimeException ex) {
		if (!(ex instanceof EngineException || ex instanceof DaemonError || this.threads.isShutdown())) {
			logger.error("A step of a move failed", ex);
		}
		return Objects.toString(ex.getMessage(), ex.toString());
	}

	private void settle(Move move, boolean isRepair) {
		MoveStatus status = move.status();
		try (LogContext _ = LogContext.of(status.journal().context().id())) {
			for (boolean isAgain = isRepair; !this.threads.isShutdown() && !trySettle(move, isAgain); isAgain = true) {
				Thread.sleep(AGAIN);
			}
		}
		catch (InterruptedException ex) {
			// After a restart, the node resumes the move from its journal.
			Thread.currentThread().interrupt();
		}
	}

	private boolean trySettle(Move move, boolean isRepair) {
		MoveStatus status = move.status();
		String name = status.journal().subject().name();
		try {
			move.settle(isRepair);
		}
		catch (RuntimeException ex) {
			if (status.waitFor(Objects.toString(ex.getMessage(), ex.toString()))) {
				logger.warn("The move of {} cannot end yet, and this node tries it again: {}", name,
						DockerFormat.oneLine(describe(ex)));
			}
			return false;
		}
		status.end();
		JsonNode end = status.toJson();
		logger.info("The move of {} to {} is {}", name, status.journal().target(),
				end.has("error") ? "rolled back: " + DockerFormat.oneLine(end.path("error").asString("")) : "done");
		return true;
	}

	private synchronized void checkFree(Predicate<MoveJournal> overlaps) {
		List<MoveJournal> running = running().stream().map((move) -> move.status().journal()).toList();
		for (MoveJournal other : running) {
			if (overlaps.test(other)) {
				throw DataHost.refusal("A move of " + other.subject().name() + " to " + other.target()
						+ " goes on: wait for its end ('dockermod move --list' shows it)");
			}
		}
		if (running.size() >= MOST) {
			throw new EngineException(ErrorCode.BUSY, null, this.parts.hosts().nodes().self() + " already runs " + MOST
					+ " moves: wait for the end of one ('dockermod move --list' shows them)");
		}
	}

	private synchronized void add(Move move) {
		this.moves.values().removeIf((other) -> this.moves.size() >= REMEMBERED && other.status().isOver());
		this.moves.put(move.status().id(), move);
	}

	/** Resumes each move that has a journal in the daemon, but no thread here. */
	void resume(DataHost self) {
		MoveJournal.readAll(self).forEach((id, entry) -> {
			Move move = new Move(entry.journal(), this.parts);
			move.enter(entry);
			synchronized (this) {
				if (this.moves.containsKey(id) && !this.moves.get(id).status().isOver()) {
					return;
				}
				add(move);
			}
			logger.info("The move of {} was interrupted, and this node ends it", entry.journal().subject().name());
			this.threads.execute(() -> settle(move, true));
		});
	}

	synchronized List<Move> running() {
		return this.moves.values().stream().filter((move) -> !move.status().isOver()).toList();
	}

	synchronized List<ObjectNode> list() {
		return this.moves.values().stream().map((move) -> {
			ObjectNode status = move.status().toJson();
			return Moves.isRunning(status) ? status.put("cancellable", move.isCancellable()) : status;
		}).toList();
	}

	synchronized JsonNode cancel(String id, Caller caller) {
		Move move = this.moves.get(id);
		if (move == null) {
			throw Moves.noSuchMove(id);
		}
		move.cancel(caller);
		return move.status().toJson();
	}

	@Override
	public void close() {
		this.threads.shutdownNow();
	}

}
