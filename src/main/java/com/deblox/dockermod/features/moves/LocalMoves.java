package com.deblox.dockermod.features.moves;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.LogContext;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.core.holds.Hold;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.core.holds.HoldScopes;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.holds.Journals;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HostVolumes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs the moves whose source is this host. Each one has a thread, and continues if its
 * client disconnects. It keeps its hold until its journal is gone. Thread-safe.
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

	/** The moves from before a crash that wait for their hold. */
	private final Set<Move> interrupted = ConcurrentHashMap.newKeySet();

	private final Holds holds;

	private final HoldScopes scopes;

	LocalMoves(Move.Parts parts, MovePlanner planner, Holds holds, HoldScopes scopes) {
		this.holds = holds;
		this.scopes = scopes;
		this.parts = parts;
		this.planner = planner;
	}

	JsonNode preview(MoveOrder order, Caller caller) {
		return plan(order, caller).preview(this.parts.hosts().nodes().self());
	}

	private MovePlan plan(MoveOrder order, Caller caller) {
		checkRoom();
		RequestContext context = RequestContext.ofNode();
		return this.planner.plan(order, caller, context, (selection) -> this.holds.checkFree(ProjectChange
			.of(ProjectChange.Kind.MOVE, context, scopesOf(selection.containers(), selection.volumes()).toList())));
	}

	private Stream<HoldScope> scopesOf(List<ContainerDetails> containers, List<VolumeDetails> volumes) {
		return Stream.concat(this.scopes.of(containers).stream(),
				volumes.stream()
					.filter((volume) -> !HostVolumes.isShared(volume))
					.flatMap((volume) -> this.scopes.of(this.parts.hosts().nodes().self(), volume)));
	}

	/** A move holds its things on both hosts. */
	private static ProjectChange changeOf(MoveJournal journal, Stream<HoldScope> atSource) {
		return new ProjectChange(ProjectChange.Kind.MOVE, journal.request(), journal.subject().by(),
				atSource.flatMap(
						(one) -> Stream.of(one, new HoldScope(one.type(), one.owner(), one.name(), journal.target())))
					.toList(),
				false);
	}

	JsonNode start(MoveOrder order, RequestContext context) {
		MovePlan plan = plan(order, context.caller());
		MoveJournal journal = plan.journal();
		Move move = new Move(journal, this.parts);
		move.status().expect(plan);
		Hold hold = this.holds
			.take(changeOf(journal, scopesOf(plan.selection().containers(), plan.selection().volumes())));
		try {
			synchronized (this) {
				checkRoom();
				add(move);
			}
		}
		catch (EngineException ex) {
			hold.close();
			throw ex;
		}
		logger.info("{} moves the {} {} to {} [{}]", context.caller().name(), order.kind(), order.name(),
				journal.target(), journal.request());
		CompletableFuture<Void> written = new CompletableFuture<>();
		this.threads.execute(() -> settle(move, hold, !copy(move, plan, written)));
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

	private void settle(Move move, Hold hold, boolean isRepair) {
		MoveStatus status = move.status();
		try (LogContext _ = LogContext.of(status.journal().context().id())) {
			for (boolean isAgain = isRepair; !this.threads.isShutdown()
					&& !trySettle(move, hold, isAgain); isAgain = true) {
				Thread.sleep(AGAIN);
			}
		}
		catch (InterruptedException ex) {
			// After a restart, the node resumes the move from its journal.
			Thread.currentThread().interrupt();
		}
		finally {
			hold.interrupt("");
		}
	}

	private boolean trySettle(Move move, Hold hold, boolean isRepair) {
		MoveStatus status = move.status();
		String name = status.journal().subject().name();
		try {
			move.settle(isRepair);
		}
		catch (RuntimeException ex) {
			String reason = Objects.toString(ex.getMessage(), ex.toString());
			hold.report(reason, move.isCleaning());
			if (status.waitFor(reason)) {
				logger.warn("The move of {} cannot end yet, and this node tries it again: {}", name,
						DockerFormat.oneLine(describe(ex)));
			}
			return false;
		}
		hold.close();
		status.end();
		JsonNode end = status.toJson();
		logger.info("The move of {} to {} is {}", name, status.journal().target(),
				end.has("error") ? "rolled back: " + DockerFormat.oneLine(end.path("error").asString("")) : "done");
		return true;
	}

	private void checkRoom() {
		if (running().size() >= MOST) {
			throw new EngineException(ErrorCode.BUSY, null, this.parts.hosts().nodes().self() + " already runs " + MOST
					+ " moves: wait for the end of one ('dockermod move --list' shows them)");
		}
	}

	private synchronized void add(Move move) {
		this.moves.values().removeIf((other) -> this.moves.size() >= REMEMBERED && other.status().isOver());
		this.moves.put(move.status().id(), move);
	}

	/**
	 * Freezes the containers of each move that has a journal in the daemon, but no
	 * thread.
	 */
	List<Journals.Unfinished> findInterrupted() {
		DataHost self = this.parts.hosts().self(RequestContext.ofNode());
		// a move that ends during the read must not start again from an earlier phase
		Set<String> over = list().stream()
			.filter((one) -> !Moves.isRunning(one))
			.map((one) -> one.path("id").asString(""))
			.collect(Collectors.toSet());
		MoveJournal.readAll(self).forEach((id, entry) -> {
			Move move = new Move(entry.journal(), this.parts);
			move.enter(entry);
			synchronized (this) {
				if (!this.moves.containsKey(id) || over.contains(id)) {
					add(move);
					this.interrupted.add(move);
				}
			}
		});
		return this.interrupted.stream().map((move) -> {
			MoveJournal journal = move.status().journal();
			Stream<HoldScope> named = Stream.concat(
					journal.members()
						.stream()
						.flatMap((one) -> Optional.ofNullable(self.client().find(one.id()))
							.map((found) -> this.scopes.of(self.name(), found))
							.orElseGet(() -> Stream.of(HoldScope.container("", one.name(), self.name())))),
					journal.volumes().stream().map((name) -> HoldScope.volume("", name, self.name())));
			return new Journals.Unfinished(changeOf(journal, named), (hold) -> {
				if (this.interrupted.remove(move)) {
					logger.info("The move of {} was interrupted, and this node ends it", journal.subject().name());
					settle(move, hold, true);
				}
			});
		}).toList();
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
