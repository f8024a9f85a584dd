package com.deblox.dockermod.features.deploys;

import java.time.Duration;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.projects.RecordsHome;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches the records that belong to this host, so that no job waits for a request. */
final class RecordsWatch implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(RecordsWatch.class);

	private final RecordsHome homes;

	private final RecordsTransfer transfer;

	private final Holds holds;

	private final NodeName self;

	private final BackgroundTask task = BackgroundTask.of("records", this::run).every(Duration.ofSeconds(5));

	RecordsWatch(RecordsHome homes, RecordsTransfer transfer, Holds holds, NodeName self) {
		this.homes = homes;
		this.transfer = transfer;
		this.holds = holds;
		this.self = self;
	}

	RecordsWatch start() {
		this.task.startIdle();
		return this;
	}

	/** Leaves a held project alone, because a move or a restore chooses its home. */
	void run() {
		for (RecordsHome.Transfer due : this.homes.all()) {
			if (due.to().home().equals(this.self) && !this.holds.isChanging(due.to().owner(), due.to().name())) {
				try {
					this.transfer.carryOut(due);
				}
				catch (RuntimeException ex) {
					logger.warn("This node cannot fetch the records of {}, and tries again: {}", due.from().key(),
							ex.toString());
				}
			}
		}
	}

	@Override
	public void close() {
		this.task.closeWithoutInterrupt();
	}

}
