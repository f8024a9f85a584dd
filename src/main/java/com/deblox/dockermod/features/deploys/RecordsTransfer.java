package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.RecordsHome;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.projectfiles.ProjectStore;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the stored files and the history of a project to another home. Nothing else does.
 * It forgets the source only after it has copied everything, so any node can repeat it,
 * also at the same time. Thread-safe.
 * <p>
 * The files go first. So a history without files is always a source, and no node finishes
 * a transfer in the wrong direction.
 */
record RecordsTransfer(ProjectStore store, DeployHistory history) {

	private static final Logger logger = LoggerFactory.getLogger(RecordsTransfer.class);

	void carryOut(RecordsHome.Transfer due) {
		if (move(due.from(), due.to())) {
			logger.info("The records of {} are at {} now: {}", due.from().key(), due.to().node(), due.reason());
		}
	}

	/** Whether the target has the files of the source, and no deploy of its own. */
	boolean hasBegun(ProjectId from, ProjectId to) {
		StoredProject files = this.store.find(from);
		StoredProject copy = this.store.find(to);
		return copy != null && (files == null || files.files().equals(copy.files()))
				&& findOthers(this.history.withForgotten(from), to).noneMatch(RecordsTransfer::counts);
	}

	/**
	 * Replaces what the target has, unless that includes a later deploy.
	 * @return whether the source has no records any more
	 */
	boolean move(ProjectId from, ProjectId to) {
		StoredProject files = this.store.find(from);
		List<Deploy> source = this.history.withForgotten(from);
		List<Deploy> moving = source.stream().filter(Deploy::isKept).toList();
		if (from.equals(to) || (files == null && moving.isEmpty())) {
			return true;
		}
		List<Deploy> replaced = findOthers(source, to).toList();
		if (hasLaterDeploy(from, to)) {
			return false;
		}
		if (files != null) {
			this.store.copy(from, to);
		}
		// a deploy whose number a copy takes is only overwritten, because a late deletion
		// could hit that copy
		replaced.stream()
			.filter((old) -> !moving.isEmpty() && moving.stream().noneMatch((one) -> one.number() == old.number()))
			.forEach((old) -> this.history.put(old.forgotten()));
		// at both homes, the last deploy that a reader sees is never an older one
		moving.reversed().forEach((deploy) -> this.history.copy(deploy, to));
		if (files != null) {
			this.store.put(from, files.layout(), Map.of(), new Caller(files.by()));
		}
		moving.forEach((deploy) -> this.history.put(deploy.forgotten()));
		return true;
	}

	private boolean hasLaterDeploy(ProjectId from, ProjectId to) {
		StoredProject files = this.store.find(from);
		List<Deploy> source = this.history.withForgotten(from);
		long last = source.stream()
			.filter(RecordsTransfer::counts)
			.mapToLong(Deploy::began)
			.max()
			.orElse((files != null) ? files.changed() : 0);
		return findOthers(source, to).anyMatch((other) -> counts(other) && other.began() > last);
	}

	/** Whether a deploy has succeeded, or still can. */
	private static boolean counts(Deploy deploy) {
		return deploy.state() != Deploy.State.FORGOTTEN;
	}

	/** Returns the deploys of the target that are no copies. */
	private Stream<Deploy> findOthers(List<Deploy> source, ProjectId to) {
		return this.history.withForgotten(to).stream().filter((one) -> one.isKept() && !isCopy(one, source));
	}

	/**
	 * A forgotten deploy still has its number and its start time. It proves nothing once
	 * its home has begun to count anew.
	 */
	private static boolean isCopy(Deploy deploy, List<Deploy> source) {
		return source.stream()
			.anyMatch((original) -> original.isSame(deploy) && (original.isKept() || source.stream()
				.noneMatch((one) -> one.isKept() && one.number() < deploy.number() && one.began() > deploy.began())));
	}

}
