package com.deblox.dockermod.features.overlay;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Supplier;

import com.deblox.dockermod.base.bytes.ProducedStream;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.core.networks.OverlayHost;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends this host's report to a neighbour: at once, and after each change. An empty line
 * each second is the heartbeat.
 */
final class ReportStream extends ProducedStream {

	/**
	 * The path at which a neighbour follows the report. The parameter
	 * {@link OverlayHost#NETWORKS} selects segments.
	 */
	static final DockerPath PATH = DockerPath.of("networks", "overlay", "report");

	static final Duration HEARTBEAT = Duration.ofSeconds(1);

	private final Supplier<OverlayReport> report;

	private final ChangeSignal signal;

	private @Nullable OverlayReport sent;

	private volatile boolean isClosed;

	ReportStream(Supplier<OverlayReport> report, ChangeSignal signal) {
		this.report = report;
		this.signal = signal;
	}

	@Override
	protected byte @Nullable [] next() {
		boolean isNew = this.signal.await(() -> this.isClosed || !this.report.get().equals(this.sent), HEARTBEAT);
		// an interrupted thread cannot wait, and would send heartbeats without a pause
		if (this.isClosed || Thread.currentThread().isInterrupted()) {
			return null;
		}
		String line = "";
		if (isNew) {
			OverlayReport now = this.report.get();
			line = JsonMapper.shared()
				.writeValueAsString(now.since((this.sent != null) ? this.sent : OverlayReport.NONE));
			this.sent = now;
		}
		return (line + "\n").getBytes(StandardCharsets.UTF_8);
	}

	@Override
	public void close() {
		this.isClosed = true;
		this.signal.send();
	}

}
