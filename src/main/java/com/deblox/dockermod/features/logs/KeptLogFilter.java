package com.deblox.dockermod.features.logs;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.docker.LogReader;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.core.index.ContainerEntry;

/**
 * Lists, reads and deletes the kept logs of this host for other nodes. It checks the
 * rights itself, by the owner that each container had.
 */
public final class KeptLogFilter implements EngineFilter {

	/**
	 * Takes a {@link LogSelector} to list, or {@code owner} and {@code project} to
	 * delete.
	 */
	static final DockerPath LOGS = DockerPath.of("host", "logs");

	/**
	 * Takes the parameters of {@link LogSearchFilter#SEARCH}, and answers like it.
	 * Without a search, it sends all lines.
	 */
	static final DockerPath LINES = DockerPath.of("host", "logs", "lines");

	/** The header that says what is missing of a log. Its value is URL-encoded. */
	static final String LOSS = "X-DockerMod-Loss";

	private static final String LIST = "GET /host/logs";

	private static final String DELETE = "DELETE /host/logs";

	private static final Set<String> OPERATIONS = Set.of(LIST, DELETE, "GET /host/logs/lines");

	private final NodeName self;

	private final LogStore store;

	private final PermitPool readers;

	KeptLogFilter(NodeName self, LogStore store) {
		this.self = self;
		this.store = store;
		this.readers = new PermitPool(self, "This host reads too many kept logs", 300, 100);
	}

	@Override
	public boolean concerns(Operation operation) {
		return OPERATIONS.contains(operation.name());
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		if (!request.caller().may(request.operation())) {
			return EngineResponse.error(this.self, ErrorCode.FORBIDDEN.status(),
					"Your role does not allow " + request.operation().name());
		}
		DockerPath path = request.path();
		try {
			return switch (request.operation().name()) {
				case LIST -> list(LogSelector.of(path).matcher(request.caller()));
				case DELETE -> delete(Objects.requireNonNullElse(path.parameter("owner"), ""), path.values("project"));
				default -> read(path, request.caller());
			};
		}
		catch (IOException ex) {
			throw new EngineException(ErrorCode.INTERNAL, this.self,
					this.self + " cannot use its kept logs (" + ex + "): check its disk", ex);
		}
	}

	private EngineResponse list(Predicate<ContainerEntry> isWanted) {
		return EngineResponse.json(this.self,
				this.store.all().filter((log) -> isWanted.test(log.toEntry(this.self))).toList());
	}

	private EngineResponse delete(String owner, List<String> projects) throws IOException {
		return EngineResponse.json(this.self, Map.of("deleted",
				this.store.deleteAll((log) -> log.owner().equals(owner) && projects.contains(log.project()))));
	}

	private EngineResponse read(DockerPath path, Caller caller) throws IOException {
		String id = String.valueOf(path.parameter("container"));
		KeptLog log = this.store.find(id).filter((found) -> found.toEntry(this.self).isVisibleTo(caller)).orElse(null);
		if (log == null) {
			return EngineResponse.error(this.self, ErrorCode.NOT_FOUND.status(), "No such container: " + id);
		}
		LogSearch search = LogSearch.of(path);
		Predicate<LogReader.Line> part = partOf(log, search.log(path));
		PermitPool.Permit permit = this.readers.acquire(caller);
		try {
			InputStream lines = this.store.open(log);
			return EngineResponse.ndjson(this.self, new SearchedLog(lines, part, search), () -> close(lines, permit))
				.withHeader(LOSS, URLEncoder.encode(log.describeLoss(this.self), StandardCharsets.UTF_8));
		}
		catch (IOException ex) {
			permit.close();
			throw ex;
		}
	}

	/** Selects the lines that a daemon would send for a request. */
	private static Predicate<LogReader.Line> partOf(KeptLog log, DockerPath request) {
		String tail = request.parameter("tail");
		AtomicInteger toSkip = new AtomicInteger((tail != null) ? log.content().lines() - Integer.parseInt(tail) : 0);
		Instant since = LogQuery.timeOf(request.parameter("since"), Instant.MIN);
		Instant until = LogQuery.timeOf(request.parameter("until"), Instant.MAX);
		AtomicBoolean isBegun = new AtomicBoolean();
		return (line) -> {
			if (toSkip.get() > 0) {
				toSkip.decrementAndGet();
				return false;
			}
			Instant time = line.time();
			// as in a daemon, "since" only finds the first line, because later ones can
			// be out of order
			isBegun.compareAndSet(false, !time.isBefore(since));
			return isBegun.get() && !time.isAfter(until);
		};
	}

	private static void close(InputStream lines, PermitPool.Permit permit) {
		try (permit) {
			lines.close();
		}
		catch (IOException ex) {
			// the file was only read
		}
	}

}
