package com.deblox.dockermod.features.stats;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.bytes.ProducedStream;
import org.jspecify.annotations.Nullable;

/**
 * The newest stats of containers and of the host, every two seconds. One thread reads,
 * and any thread may close it.
 */
final class StatsBody extends ProducedStream {

	private static final long INTERVAL = Duration.ofSeconds(2).toNanos();

	private static final long MILLIS_BETWEEN_LOOKS = 250;

	private final ContainerMeters meters;

	private final Map<String, ContainerMeter> containers = new LinkedHashMap<>();

	private final @Nullable HostLoad load;

	/** The last line of each container. */
	private final Map<String, String> sent = new HashMap<>();

	private final CountDownLatch closed = new CountDownLatch(1);

	private long sentAt = System.nanoTime() - INTERVAL;

	StatsBody(ContainerMeters meters, List<String> ids, @Nullable HostLoad load) {
		this.meters = meters;
		this.load = load;
		ids.stream().distinct().forEach((id) -> this.containers.put(id, meters.subscribe(id)));
	}

	@Override
	protected byte[] next() throws IOException {
		try {
			while (!this.closed.await(MILLIS_BETWEEN_LOOKS, TimeUnit.MILLISECONDS)) {
				String lines = (System.nanoTime() - this.sentAt >= INTERVAL) ? lines() : "";
				if (!lines.isEmpty()) {
					this.sentAt = System.nanoTime();
					return lines.getBytes(StandardCharsets.UTF_8);
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		throw new IOException("Nobody looks at these numbers any more");
	}

	private String lines() {
		StringBuilder lines = new StringBuilder();
		this.containers.forEach((id, meter) -> {
			String latest = meter.latest();
			if (latest != null && !latest.equals(this.sent.put(id, latest))) {
				lines.append(latest);
			}
		});
		String load = (this.load != null) ? this.load.line() : null;
		return ((load != null) ? lines.append(load) : lines).toString();
	}

	@Override
	public void close() {
		synchronized (this.closed) {
			if (this.closed.getCount() > 0) {
				this.closed.countDown();
				this.containers.keySet().forEach(this.meters::unsubscribe);
			}
		}
	}

}
