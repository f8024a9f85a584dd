package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.containers.HistoryImages;
import com.deblox.dockermod.features.deploys.containers.ProjectPlaces;
import com.deblox.dockermod.features.deploys.extensions.ProjectRecords;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.logs.KeptLogs;
import com.deblox.dockermod.features.projectfiles.ProjectStore;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import com.deblox.dockermod.features.secrets.SecretStore;

/**
 * Forgets what the cluster has recorded of a project whose containers are gone. It
 * removes no data, and each step can be repeated. It checks no role.
 */
public record ProjectEraser(ProjectDirectory directory, ProjectPlaces places, ProjectStore store, DeployHistory history,
		HistoryImages images, SecretStore secrets, KeptLogs logs, List<ProjectRecords> ofFeatures) {

	/** Forgets a project at all of its homes. */
	public void forget(ProjectName project) {
		forget(project, Set.of(project.owner()), homesOf(project), Caller.NODE);
	}

	/**
	 * Forgets the last project of a name and an owner. The files that name its parts go
	 * late, and the secrets without which they cannot be read go last.
	 * @param owners the owners of its containers, for whom the hosts keep the logs
	 */
	void forget(ProjectName project, Set<String> owners, List<ProjectId> homes, Caller by) {
		for (String owner : owners) {
			this.logs.delete(owner, project.name(), this.places::isUp).stream().findFirst().ifPresent((error) -> {
				throw new EngineException(ErrorCode.CONFLICT, error.node(),
						error.node() + " cannot delete the logs: " + error.errorMessage());
			});
		}
		this.ofFeatures.forEach((records) -> records.forget(project));
		homes.forEach((home) -> forgetDeploys(home, by));
		this.secrets.removeAll(project.owner(), project.name());
	}

	/** Forgets only the stored files and the history, at all homes. */
	public void forgetDeploys(ProjectName project) {
		homesOf(project).forEach((home) -> forgetDeploys(home, Caller.NODE));
	}

	/**
	 * Forgets the stored files at one home, and the history with the tags of its images.
	 */
	void forgetDeploys(ProjectId project, Caller by) {
		this.images.forget(project);
		StoredProject stored = this.store.find(project);
		if (stored != null) {
			this.store.put(project, stored.layout(), Map.of(), by);
		}
	}

	/** Refuses to forget a project whose journal a recovery still needs. */
	void checkEnded(ProjectId project) {
		if (!this.history.unfinished(project).isEmpty()) {
			throw new EngineException(ErrorCode.CONFLICT, null, "A deploy of " + project.name()
					+ " has not ended, and needs these files: wait for its end, or remove the project first");
		}
	}

	private List<ProjectId> homesOf(ProjectName project) {
		List<ProjectId> homes = this.directory.withRecords(project);
		homes.forEach(this::checkEnded);
		return homes;
	}

}
