package com.deblox.dockermod.features.deploys.settlement;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.MatchedPhrases;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.plan.DeployRun;
import com.deblox.dockermod.features.deploys.runs.DeployFailure;

/**
 * Rolls a deploy back while its client still waits, and checks whether all is as it was.
 *
 * @param before the containers before the rollout
 */
record FailedRun(DeployRun run, Deploy deploy, List<ContainerDetails> before, EngineClient client) {

	/** Longer than Docker's default interval between two health checks. */
	private static final Duration RECOVERY = Duration.ofSeconds(35);

	/** Returns the failure for the client. */
	DeployFailure rollBack(DeploySettlement settlement, RuntimeException cause) {
		boolean hasBegun = !Objects.requireNonNull(this.deploy.journal()).replicas().isEmpty();
		this.run.progress().print(hasBegun ? MatchedPhrases.ROLLING_BACK : "");
		DeploySettlement.Outcome outcome = settlement.settle(this.deploy, this.run.context(), this.run.progress());
		advise(hasBegun);
		Optional<String> fault = outcome.faults()
			.stream()
			.findFirst()
			.or(() -> hasBegun ? compare() : Optional.empty());
		if (fault.isPresent()) {
			return DeployFailure.partial(cause.getMessage()
					+ "\nThe rollback to the former version is not complete, because of " + fault.get() + ". "
					+ (outcome.isOver() ? "" : "The node keeps trying. ") + "'dockermod ps -a' shows the containers.",
					List.of());
		}
		return new DeployFailure(cause.getMessage() + (!hasBegun ? "" : "\n" + MatchedPhrases.ROLLED_BACK + (this.run
			.plan()
			.goal()
			.waiting()
			.lost()
			.isEmpty() ? "."
					: " on the available hosts. The replicas of the others may be given up, until the next deploy creates them again.")));
	}

	private void advise(boolean hasBegun) {
		if (this.run.request().rollbackTo() != null) {
			this.deploy.described()
				.changes()
				.keySet()
				.stream()
				.filter(this.run::isInitService)
				.forEach((init) -> this.run.progress()
					.print("If the init service " + init + " refuses the newer data, add --skip " + init + "."));
		}
		else if (hasBegun && !this.deploy.described().newImages().isEmpty()) {
			this.run.progress()
				.print("The tags still mean the new images, so the next deploy or 'docker compose up' can start those again.");
		}
	}

	/**
	 * Stops the old containers that the deploy has started, and names one that was well,
	 * and does not recover.
	 */
	private Optional<String> compare() {
		Deadline deadline = Deadline.in(RECOVERY);
		for (ContainerDetails one : this.before.stream()
			.filter((each) -> !this.run.isInitService(each.label(Labels.SERVICE)))
			.toList()) {
			try {
				if (!one.isRunningOrRestarting()
						&& this.deploy.described().changes().containsKey(one.label(Labels.SERVICE))) {
					this.client.stop(one);
				}
				boolean wasWell = one.isWell() && !Objects.requireNonNull(this.deploy.journal()).wasUnwell(one);
				while (wasWell && Stream.ofNullable(this.client.find(one.id())).anyMatch((now) -> !now.isWell())) {
					if (deadline.isExpired()) {
						return Optional
							.of(one.name() + ", which was well before, and is not now: read its log, and restart it");
					}
					this.client.pause(Duration.ofMillis(500));
				}
			}
			catch (DaemonError | EngineException ex) {
				return Optional.of(one.name() + ": " + ex.getMessage());
			}
		}
		return Optional.empty();
	}

}
