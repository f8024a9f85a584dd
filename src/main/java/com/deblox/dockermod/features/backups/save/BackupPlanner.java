package com.deblox.dockermod.features.backups.save;

import java.util.List;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.core.holds.HoldScopes;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.features.backups.databases.Fallbacks;
import com.deblox.dockermod.features.backups.images.BackupImages;
import com.deblox.dockermod.features.backups.records.BackupRecords;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.deploys.Projects;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.moves.MoveOrder;

/** Plans this host's part of a backup, and changes nothing. */
public record BackupPlanner(DataHosts hosts, Projects projects, ProjectCatalog catalog, ProjectDirectory directory,
		Holds holds, HoldScopes scopes, PlacementProperties placement, BackupImages images, Fallbacks fallbacks,
		BackupRecords records) {

	public BackupPlan plan(MoveOrder order) {
		DataHost self = this.hosts.self(RequestContext.ofNode());
		return BackupPlan.of(self, order, this.projects, this.catalog, this.directory, this.fallbacks,
				this.records.repositoryOn(self.name()).toList());
	}

	/**
	 * Describes a plan for the node that joins the parts, and refuses one that could not
	 * run now.
	 */
	public BackupPlan.Summary summarize(BackupPlan plan, BackupMode mode, RequestContext context) {
		DataHost host = this.hosts.self(RequestContext.ofNode());
		List<ContainerDetails> toStop = findStopped(plan, mode, host);
		List<HoldScope> held = (mode == BackupMode.STOP) ? plan.scopes(this.scopes, toStop) : List.of();
		this.holds.checkFree(ProjectChange.of(ProjectChange.Kind.BACKUP, context, held));
		if (!plan.dumps().isEmpty()) {
			// the database can have only a part of its dump
			this.holds.checkFreeOf(ProjectChange.Kind.RESTORE,
					ProjectChange.of(ProjectChange.Kind.BACKUP, context, plan.scopes(this.scopes, List.of())));
		}
		return plan.stopping(toStop, host)
			.summary(host, this.placement::isShared, this.images, this.catalog, toStop, held);
	}

	/** Lets a refusal say why a database needs a stop. */
	private static List<ContainerDetails> findStopped(BackupPlan plan, BackupMode mode, DataHost host) {
		try {
			return plan.toStop(host, mode);
		}
		catch (EngineException ex) {
			throw (plan.notes().isEmpty() || ex.errorCode() != ErrorCode.CONFLICT) ? ex
					: DataHost.refusal(String.join(" ", plan.notes()) + " " + ex.getMessage());
		}
	}

}
