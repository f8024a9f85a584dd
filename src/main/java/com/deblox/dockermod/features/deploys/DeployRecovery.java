package com.deblox.dockermod.features.deploys;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the deploys of this host that a crash has interrupted, and tries again when a host
 * that they need is back.
 */
final class DeployRecovery implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(DeployRecovery.class);

	private final NodeName self;

	private final Deployer.Parts parts;

	/**
	 * The journals that this process has already tried to settle without all their hosts.
	 * It tries them again only when all hosts are up.
	 */
	private final Set<Deploy.Journal> tried = new HashSet<>();

	private final BackgroundTask task = BackgroundTask.of("deploy-recovery", this::run)
		.every(Duration.ofSeconds(10))
		.onFailure((ex) -> logger.debug("An interrupted deploy waits: {}", ex.toString()));

	DeployRecovery(NodeName self, Deployer.Parts parts) {
		this.self = self;
		this.parts = parts;
		this.task.start();
	}

	private void run() {
		List<Deploy> own = this.parts.history()
			.unfinished()
			.stream()
			.filter((deploy) -> deploy.project().node().equals(this.self.value()))
			.toList();
		this.tried.retainAll(own.stream().map(Deploy::journal).toList());
		for (Deploy deploy : own) {
			RequestContext context = RequestContext.ofNode();
			if (this.parts.runs().isIdle(deploy.project()) && this.parts.containers().isUp(this.self)
					&& (DeploySettlement.hasAllHosts(deploy, this.parts.containers())
							|| this.tried.add(deploy.journal()))) {
				this.parts.runs().start(deploy.project(), context, (progress) -> {
				}, (progress) -> settle(deploy, context, progress));
			}
		}
	}

	private @Nullable String settle(Deploy deploy, RequestContext context, RunOutput progress) {
		// the deploy's own run may have finished it meanwhile
		if (!this.parts.history().unfinished().contains(deploy)) {
			return null;
		}
		boolean isDone = deploy.state() == Deploy.State.DONE;
		logger.info("A deploy of {} was interrupted, and this node {}", deploy.project().name(),
				isDone ? "finishes it" : "rolls it back");
		String left = new DeploySettlement(this.parts, deploy, context.id(), progress).run(false);
		if (left != null) {
			logger.warn("The deploy of {} has not ended well: {}", deploy.project().name(), DockerFormat.oneLine(left));
		}
		return isDone ? left : "The deploy was interrupted, and is rolled back"
				+ ((left != null) ? " except for " + left : "") + ": deploy the project again";
	}

	@Override
	public void close() {
		this.task.close();
	}

}
