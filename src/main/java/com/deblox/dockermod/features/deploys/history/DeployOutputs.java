package com.deblox.dockermod.features.deploys.history;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.core.projects.ProjectId;

/**
 * Keeps the outputs of deploys in the history. They have room of their own, so that none
 * takes the place of a version to which a rollback can return.
 */
public record DeployOutputs(DeployHistory history) {

	private static final int MOST_BYTES = 2_000_000;

	private static final int MOST_BYTES_OF_USER = 500_000;

	/**
	 * Stores the output of a deploy that has ended. If it has only repeated the one
	 * before, that one gets it.
	 */
	public void keep(Deploy begun, DeployNotes notes) {
		Deploy stored = this.history.findRecord(begun).orElse(null);
		if (stored == null) {
			return;
		}
		if (stored.isKept()) {
			amend(stored, notes);
		}
		else {
			this.history.of(begun.project())
				.stream()
				.limit(1)
				.forEach((last) -> amend(last, last.notes().withRepetition(describe(begun) + "\n" + notes.output())));
		}
		trim(begun.project());
	}

	private static String describe(Deploy repetition) {
		DeployReport report = repetition.described();
		return "At " + Instant.ofEpochMilli(repetition.began()).truncatedTo(ChronoUnit.SECONDS) + ", "
				+ Objects.requireNonNullElse(report.author(), repetition.by()) + " deployed the same version again"
				+ report.commit().replaceFirst(".+", ", from commit $0")
				+ repetition.notes().subject().replaceFirst(".+", " ($0)") + ":";
	}

	/** Stores a deploy whose build has failed, so that it has never begun. */
	public void keepFailedBuild(Deploy deploy, String error) {
		this.history.addFailedBuild(deploy, error);
		trim(deploy.project());
	}

	/**
	 * Drops the oldest outputs of an owner, if those of all its projects are too large.
	 */
	private void trim(ProjectId project) {
		List<Deploy> deploys = this.history.withFailed()
			.filter((deploy) -> deploy.project().owner().equals(project.owner()) && deploy.journal() == null)
			.sorted(Comparator.comparingLong(Deploy::began).reversed())
			.toList();
		long room = project.owner().isEmpty() ? MOST_BYTES : MOST_BYTES_OF_USER;
		for (Deploy deploy : deploys) {
			DeployNotes notes = deploy.notes();
			room -= DeployHistory.sizeOfNotes(deploy);
			if (room < 0 && !notes.equals(DeployNotes.NONE) && !notes.equals(notes.withoutOutput())) {
				amend(deploy, notes.withoutOutput());
			}
		}
	}

	private void amend(Deploy deploy, DeployNotes notes) {
		this.history.amend(deploy, deploy.withReport(deploy.described().with(notes)));
	}

}
