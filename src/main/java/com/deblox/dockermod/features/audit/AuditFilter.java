package com.deblox.dockermod.features.audit;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.server.observability.AuditSink;
import com.deblox.dockermod.server.security.RoleRights;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Answers the searches in the audit records of this host, which only nodes send. It runs
 * one search at a time, on a thread of its own, so that a disk that hangs blocks no
 * request thread.
 */
public final class AuditFilter implements EngineFilter, AutoCloseable {

	static final DockerPath PATH = DockerPath.of("audit", "records");

	/** The parameter that limits the records in the answer, in characters. */
	static final String SIZE = "size";

	/** Names the operation in the error for clients that are not administrators. */
	static final String USE = "read the audit";

	private static final Duration FLUSH = Duration.ofSeconds(2);

	/** The time reserved for reading the last file and sending the response. */
	private static final Duration RESERVE = Duration.ofSeconds(2);

	private static final int MOST_WAITING = 16;

	private final NodeName self;

	private final RoleRights rights;

	private final @Nullable AuditWriter writer;

	private final ThreadPoolExecutor searches = new ThreadPoolExecutor(0, 1, 1, TimeUnit.MINUTES,
			new ArrayBlockingQueue<>(MOST_WAITING), Thread.ofPlatform().daemon().name("audit-search").factory(),
			(search, executor) -> {
				throw new EngineException(ErrorCode.BUSY, null,
						"Too many searches in the audit are under way: try again later");
			});

	AuditFilter(NodeName self, RoleRights rights, @Nullable AuditWriter writer) {
		this.self = self;
		this.rights = rights;
		this.writer = writer;
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("GET /audit/records");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		this.rights.checkAdministration(request.context(), USE);
		if (!AuditSink.isSwitchedOn()) {
			throw unsupported("has switched its audit off: remove its setting logging.level." + AuditSink.LOGGER);
		}
		AuditWriter writer = this.writer;
		if (writer == null) {
			throw unsupported("has no folder for audit records: set dockermod.audit.folder there");
		}
		AuditFileSearch search = new AuditFileSearch(this.self, AuditQuery.of(request.path()),
				Long.parseLong(String.valueOf(request.path().parameter(SIZE))));
		Duration time = request.deadline().remaining();
		Deadline deadline = Deadline.in(time.minus(RESERVE));
		ObjectNode answer = await(this.searches.submit(() -> search(search, writer, deadline)),
				time.minus(RESERVE.dividedBy(2)));
		return EngineResponse.json(this.self, answer);
	}

	private ObjectNode search(AuditFileSearch search, AuditWriter writer, Deadline deadline)
			throws IOException, InterruptedException {
		long waiting = writer.flush(FLUSH);
		if (waiting > 0) {
			search.fail("The newest records of " + this.self + " still wait for its disk: search again later");
		}
		search.add(writer.loss());
		return search.run(writer.folder(), deadline);
	}

	private ObjectNode await(Future<ObjectNode> search, Duration time) {
		try {
			return search.get(time.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (ExecutionException ex) {
			throw new EngineException(ErrorCode.INTERNAL, this.self, this.self + " cannot read its audit records ("
					+ ex.getCause() + "): check its disk, and dockermod.audit.folder", ex);
		}
		catch (TimeoutException ex) {
			throw new EngineException(ErrorCode.BUSY, this.self,
					this.self + " has not read its audit records in time: check its disk, and search again", ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw EngineException.callerLeft(this.self, ex);
		}
		finally {
			search.cancel(true);
			this.searches.purge();
		}
	}

	private EngineException unsupported(String reason) {
		return new EngineException(ErrorCode.NOT_SUPPORTED, this.self, this.self + " " + reason);
	}

	@Override
	public void close() {
		this.searches.shutdownNow();
	}

}
