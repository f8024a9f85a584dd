package com.deblox.dockermod.features.charts;

import java.time.Duration;

import com.deblox.dockermod.base.docker.DaemonSubscription;
import com.deblox.dockermod.base.labels.ContainerOwners;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.core.index.ContainerIndex;

/**
 * Fills the history of this host in the background.
 */
final class Recorder implements AutoCloseable {

	private final BackgroundTask sampling;

	private final BackgroundTask marking;

	private final Marker marker;

	Recorder(HostHistory history, Sampler sampler, ContainerOwners owners, ContainerIndex index) {
		// a read of a file occupies its thread, also a virtual one's carrier
		this.sampling = BackgroundTask.of("history", sampler::run)
			.every(Duration.ofSeconds(Series.STEP_SECONDS))
			.onPlatformThread();
		this.marking = BackgroundTask.of("history-marks", this::mark);
		this.marker = new Marker(history, owners, index, this.marking::wake);
	}

	Recorder start(DaemonSubscription events) {
		this.sampling.start();
		this.marking.startIdle();
		events.addListener(this.marker);
		return this;
	}

	private void mark() {
		this.marker.run();
	}

	@Override
	public void close() {
		this.sampling.close();
		this.marking.close();
	}

}
