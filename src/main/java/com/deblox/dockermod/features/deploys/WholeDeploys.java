package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.deploys.journal.JournalEntries;
import com.deblox.dockermod.features.deploys.plan.DeployRun;
import com.deblox.dockermod.features.deploys.rollout.Rollouts;
import com.deblox.dockermod.features.deploys.rollout.WholeStart;
import com.deblox.dockermod.features.deploys.runs.DeployFailure;
import com.deblox.dockermod.features.deploys.settlement.DeployEndings;

/** The last phases of a deploy that starts its whole project, and so has no rollback. */
record WholeDeploys(Rollouts rollouts, JournalEntries entries, DeployHistory history, DeployEndings endings) {

	void start(DeployRun run, Deploy deploy) {
		try {
			attempt(run, deploy, WholeStart::isCutOff);
		}
		catch (DaemonError | EngineException ex) {
			throw DeployFailure.partial(
					ex.getMessage() + "\nThis deploy has no rollback, so what it has created of the new version stays.",
					List.of());
		}
	}

	/** After a crash, a daemon may also refuse only because it has just started. */
	void repeat(DeployRun run, Deploy interrupted) {
		attempt(run, interrupted, (failed) -> failed.isCutOff() || failed.isRefused());
	}

	private void attempt(DeployRun run, Deploy deploy, Predicate<WholeStart> isWorthRepeating) {
		WholeStart start = this.rollouts.wholeStart(run, deploy);
		try {
			start.run();
		}
		catch (DeployFailure ex) {
			if (!isWorthRepeating.test(start)) {
				this.history.put(deploy.failed());
			}
			throw ex;
		}
		Deploy done = this.entries.success(run, deploy, List.of(), Map.of()).with(null);
		this.history.put(done);
		this.endings.cleanUp(run, done);
	}

}
