package com.deblox.dockermod.core.provisioning;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies images between nodes. Requests for the same image on the same node share one
 * copy, and only a few copies run at once. A copy can take as long as bytes arrive, and
 * is finished even if the client disconnects.
 */
public final class ImageCopier implements MeterBinder, AutoCloseable {

	/** The copies before it can be large. */
	private static final Duration PATIENCE = Duration.ofHours(1);

	/** The interval between two checks for a stalled copy. */
	private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

	private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

	private static final Logger logger = LoggerFactory.getLogger(ImageCopier.class);

	private final Map<RequestId, Consumer<String>> watchers = new ConcurrentHashMap<>();

	private final Function<NodeName, Engine> engines;

	private final Supplier<Deadline> deadlines;

	private final UnaryOperator<EngineRequest> login;

	private final PermitPool permits = new PermitPool(null, "This node copies too many images", 4, 1);

	private final SingleFlight<Target, Copy> inFlight = new SingleFlight<>();

	/** The copies by their target and the person who needs them. */
	private final SingleFlight<List<Object>, Copy> waiting = new SingleFlight<>();

	private final LongAdder copied = new LongAdder();

	private final LongAdder succeeded = new LongAdder();

	private final LongAdder failed = new LongAdder();

	private final ExecutorService threads = Executors
		.newThreadPerTaskExecutor(Thread.ofVirtual().name("image-copy-", 0).factory());

	/**
	 * Creates a copier.
	 * @param deadlines creates the deadline of a copy, which limits the time without a
	 * byte
	 * @param login adds the login of its registry to a pull
	 */
	public ImageCopier(Function<NodeName, Engine> engines, Supplier<Deadline> deadlines,
			UnaryOperator<EngineRequest> login) {
		this.login = login;
		this.engines = engines;
		this.deadlines = deadlines;
	}

	/**
	 * Copies an image, and waits for the end of the copy.
	 * @param image the name of the image, which the copy gets, too; or its id
	 * @param source a node that has the image
	 * @param target a node that lacks it
	 * @param context the context of the request that needs the image. The copy has all
	 * rights
	 */
	Copy copy(String image, NodeName source, NodeName target, RequestContext context) {
		Target key = new Target(image, target);
		// others join only a copy that runs, and none that waits for this person's share
		return shared(this.waiting, List.of(key, context.caller().account()), () -> {
			try (PermitPool.Permit _ = this.permits.acquire(context.caller(), PATIENCE)) {
				return shared(this.inFlight, key, () -> {
					Copy copy = run(image, source, target, context);
					((copy.failure() != null) ? this.failed : this.succeeded).increment();
					return copy;
				});
			}
			catch (EngineException ex) {
				return new Copy(ex, null);
			}
		});
	}

	private static <K> Copy shared(SingleFlight<K, Copy> flights, K key, Supplier<Copy> copy) {
		return Objects.requireNonNull(flights.get(key, () -> {
			try {
				return copy.get();
			}
			finally {
				flights.forget(key);
			}
		}));
	}

	/**
	 * Copies an image by its name or id, and throws if that fails.
	 * @return the name or id by which the target knows the copy
	 */
	public String bring(String image, NodeName source, NodeName target, RequestContext context) {
		Copy copy = copy(image, source, target, context);
		if (copy.failure() != null) {
			throw copy.failure();
		}
		return Objects.requireNonNullElse(copy.id(), image);
	}

	/** Creates the error for a copy that has arrived, and has not helped. */
	static EngineException notRecognized(String image, NodeName target) {
		return new EngineException(ErrorCode.NOT_COPIED, target, target + " got a copy of the image " + image
				+ ", but does not take it for the newest image of that name: "
				+ "wait until no build or pull changes it, and check that all nodes have the same version of DockerMod");
	}

	/**
	 * Reports the progress of the long copies of a request, which otherwise goes to the
	 * log.
	 */
	public Watch watch(RequestId request, Consumer<String> progress) {
		this.watchers.put(request, progress);
		return () -> this.watchers.remove(request);
	}

	private Copy run(String image, NodeName source, NodeName target, RequestContext context) {
		String failed = "The image " + image + " could not be copied from " + source + " to " + target + ": ";
		try {
			ImageTransfer transfer = new ImageTransfer(image, this.engines.apply(source), this.engines.apply(target),
					target, context.privileged(), this.deadlines.get(), this.copied, this.login);
			String refusal = await(transfer, this.threads.submit(transfer), () -> this.watchers
				.getOrDefault(context.id(), logger::info)
				.accept("Image " + image + "  Copying from " + source + " to " + target + ": " + transfer.progress()));
			return (refusal == null) ? new Copy(null, transfer.id())
					: new Copy(new EngineException(ErrorCode.NOT_COPIED, target, failed + refusal), null);
		}
		catch (EngineException ex) {
			return new Copy(new EngineException(ex.errorCode(), ex.node(), failed + ex.getMessage(), ex), null);
		}
	}

	private static @Nullable String await(ImageTransfer transfer, Future<@Nullable String> pending, Runnable report) {
		Deadline nextReport = Deadline.in(PROGRESS_INTERVAL);
		try {
			while (true) {
				try {
					return pending.get(CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
				}
				catch (TimeoutException ex) {
					if (transfer.isStalled()) {
						pending.cancel(true);
						throw new EngineException(ErrorCode.TIMEOUT, null, "nothing moved for too long", ex);
					}
					if (nextReport.isExpired()) {
						report.run();
						nextReport = Deadline.in(PROGRESS_INTERVAL);
					}
				}
			}
		}
		catch (ExecutionException ex) {
			throw (ex.getCause() instanceof EngineException cause) ? cause
					: new EngineException(ErrorCode.INTERNAL, null, "the copying itself failed", ex);
		}
		catch (InterruptedException ex) {
			pending.cancel(true);
			Thread.currentThread().interrupt();
			throw new EngineException(ErrorCode.INTERNAL, null, "this node stops", ex);
		}
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		FunctionCounter.builder("dockermod.images.copied", this.copied, LongAdder::sum)
			.description("Bytes of images that this node copied from one host to another")
			.baseUnit(BaseUnits.BYTES)
			.register(registry);
		copies(this.succeeded, "copied").register(registry);
		copies(this.failed, "failed").register(registry);
	}

	private static FunctionCounter.Builder<LongAdder> copies(LongAdder count, String result) {
		return FunctionCounter.builder("dockermod.image.copies", count, LongAdder::sum)
			.description("Images that this node copied from one host to another. `result` is `copied` or `failed`")
			.tag("result", result);
	}

	@Override
	public void close() {
		this.threads.shutdownNow();
	}

	/**
	 * The result of a copy.
	 *
	 * @param failure the error, or {@code null} if the target has the image now
	 * @param id the id under which the target has it; {@code null} if the target knows
	 * the image by the name that was asked for
	 */
	record Copy(@Nullable EngineException failure, @Nullable String id) {
	}

	/** Ends the reports of progress. */
	public interface Watch extends AutoCloseable {

		@Override
		void close();

	}

	/** Identifies a copy. */
	private record Target(String image, NodeName node) {
	}

}
