package com.deblox.dockermod.base.docker;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

import com.deblox.dockermod.base.engine.ApiVersion;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DeadlineWatch;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;

/**
 * The Docker daemon of this host.
 * <p>
 * A call ends with its deadline, when its caller is interrupted, or when the daemon is
 * down. A request that only reads runs on the caller's thread, if that can be
 * interrupted: another thread would cost more than the call. A request that changes
 * something runs on a thread of its own. It goes on for a while after its caller has
 * left, since the daemon may abort it when the connection closes. The number of
 * concurrent calls is limited.
 */
public final class DockerEngine implements Engine, DaemonListener, MeterBinder, AutoCloseable {

	/** A call with a time limit is refused if it waits longer than this for a permit. */
	private static final Duration PERMIT_TIMEOUT = Duration.ofSeconds(1);

	/** How long a change may go on after its caller has left. */
	private static final Duration CHANGE_GRACE = Duration.ofSeconds(60);

	private static final int MONITOR_REQUESTS = 8;

	private final NodeName node;

	private final DockerTransport transport;

	private final Semaphore permits;

	private final int maxRequests;

	private final ScheduledExecutorService scheduler;

	private final DeadlineWatch watch;

	private final WaitingCalls calls;

	private final DaemonStreams streams;

	private final InfoCache infoCache = new InfoCache();

	/** The oldest API version that the daemon supports, once it is known. */
	private volatile @Nullable ApiVersion oldest;

	/** The newest API version that the daemon supports, once it is known. */
	private volatile @Nullable ApiVersion newest;

	private final ExecutorService threads = Executors
		.newThreadPerTaskExecutor(Thread.ofVirtual().name("docker-", 0).factory());

	DockerEngine(NodeName node, DockerTransport transport, int maxRequests, ScheduledExecutorService scheduler,
			DeadlineWatch watch, WaitingCalls calls, DaemonStreams streams) {
		this.node = node;
		this.transport = transport;
		this.permits = new Semaphore(maxRequests);
		this.maxRequests = maxRequests;
		this.scheduler = scheduler;
		this.watch = watch;
		this.calls = calls;
		this.streams = streams;
	}

	/**
	 * The same daemon for {@link DaemonMonitor}: with permits of its own, so that many
	 * clients cannot block it, and with calls that go on while the daemon hangs.
	 */
	Engine forMonitor() {
		return new DockerEngine(this.node, this.transport, MONITOR_REQUESTS, this.scheduler, this.watch,
				new WaitingCalls(this.node), this.streams);
	}

	InfoCache infoCache() {
		return this.infoCache;
	}

	@Override
	public EngineResponse execute(EngineRequest request) {
		return this.infoCache.execute(request, this::sendSupported);
	}

	private EngineResponse sendSupported(EngineRequest request) {
		ApiVersion version = request.path().version();
		ApiVersion oldest = this.oldest;
		ApiVersion newest = this.newest;
		if (version == null || oldest == null || newest == null) {
			return send(request);
		}
		EngineRequest supported = request.withPath(request.path().withVersion(version.clamp(oldest, newest)));
		return (version.compareTo(newest) > 0)
				? new OlderDaemon(this.node, this::send, newest, version).execute(supported) : send(supported);
	}

	private EngineResponse send(EngineRequest request) {
		// a list is a stream only between nodes: as a call, it ends with its deadline
		boolean isStream = request.streaming() != null && !request.operation().isContainerList();
		return ImageMetadataLimit.apply(request, isStream ? this.streams.execute(request) : call(request));
	}

	@Override
	public void engineUp(DaemonInfo info) {
		this.oldest = ApiVersion.parse(info.minApiVersion());
		this.newest = ApiVersion.parse(info.apiVersion());
	}

	@Override
	public void engineDown(String reason) {
		// the versions stay valid until the daemon answers again
	}

	private EngineResponse call(EngineRequest request) {
		Duration time = request.deadline().remaining();
		DaemonCall call = new DaemonCall(this.node, request, this.transport, this.scheduler, this.calls,
				this.permits::release);
		PendingCall pending = new PendingCall(call, request.isRead());
		try (WaitingCalls.Call _ = this.calls.add(request, pending::end);
				DeadlineWatch.Watched _ = this.watch.watch(request.deadline(),
						() -> pending.end(EngineException.timeout(this.node, time, request.id())))) {
			acquirePermit(request.deadline(), pending);
			if (time.isZero()) {
				call.abandon();
				throw EngineException.outOfTime(this.node);
			}
			Future<?> running = pending;
			if (request.isRead() && isInterruptible()) {
				pending.runHere();
			}
			else {
				running = this.threads.submit(pending);
			}
			return await(pending, running, call, request, time);
		}
	}

	private EngineResponse await(PendingCall pending, Future<?> running, DaemonCall call, EngineRequest request,
			Duration time) {
		try {
			return pending.get(request.deadline().remaining().toNanos(), TimeUnit.NANOSECONDS);
		}
		catch (TimeoutException | CancellationException ex) {
			pending.end(EngineException.timeout(this.node, time, request.id()));
		}
		catch (InterruptedException ex) {
			pending.end(EngineException.callerLeft(this.node, ex));
			Thread.currentThread().interrupt();
		}
		catch (ExecutionException ex) {
			throw (ex.getCause() instanceof EngineException cause) ? cause
					: new EngineException(ErrorCode.INTERNAL, this.node, "Calling the Docker engine failed", ex);
		}
		call.abandon();
		if (!request.isRead()) {
			this.scheduler.schedule(() -> running.cancel(true), CHANGE_GRACE.toMillis(), TimeUnit.MILLISECONDS);
		}
		throw pending.reason();
	}

	/** A platform thread that waits for a TCP socket cannot be interrupted. */
	private boolean isInterruptible() {
		return Thread.currentThread().isVirtual() || this.transport.isUnixSocket();
	}

	/** A call without a time limit waits for a permit as long as the daemon works. */
	private void acquirePermit(Deadline deadline, PendingCall pending) {
		try {
			do {
				Duration left = deadline.remaining();
				Duration timeout = (left.compareTo(PERMIT_TIMEOUT) < 0) ? left : PERMIT_TIMEOUT;
				if (this.permits.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
					return;
				}
			}
			while (deadline.isPatient() && !pending.isCancelled());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw EngineException.callerLeft(this.node, ex);
		}
		throw deadline.isPatient() ? pending.reason() : new EngineException(ErrorCode.BUSY, this.node,
				"Too many requests are waiting for the Docker engine of " + this.node + ": try again later");
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		Gauge
			.builder("dockermod.engine.requests.active", this.permits,
					(permits) -> this.maxRequests - permits.availablePermits())
			.description("Requests in progress at this host's Docker daemon, without streams")
			.register(registry);
		Gauge.builder("dockermod.engine.requests.waiting", this.permits, Semaphore::getQueueLength)
			.description("Requests that wait for their turn at this host's Docker daemon")
			.register(registry);
		Gauge.builder("dockermod.engine.requests.limit", () -> this.maxRequests)
			.description("The limit of requests at this host's Docker daemon (`dockermod.docker.max-requests`)")
			.register(registry);
	}

	@Override
	public void close() {
		this.threads.shutdownNow();
	}

	/**
	 * A call whose caller waits. Other threads can end the wait, which cancels a read but
	 * lets a change go on.
	 */
	private static final class PendingCall extends FutureTask<EngineResponse> {

		private final boolean isRead;

		private final AtomicReference<@Nullable EngineException> reason = new AtomicReference<>();

		PendingCall(DaemonCall call, boolean isRead) {
			super(call);
			this.isRead = isRead;
		}

		void runHere() {
			run();
			if (isCancelled()) {
				// the interrupt ended the call; the thread goes on
				Thread.interrupted();
			}
		}

		/** The first reason counts. */
		void end(EngineException reason) {
			this.reason.compareAndSet(null, reason);
			cancel(this.isRead);
		}

		EngineException reason() {
			return Objects.requireNonNull(this.reason.get());
		}

	}

}
