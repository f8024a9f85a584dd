package com.deblox.dockermod.features.deploys.history;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.cluster.replication.DiskNeed;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.extensions.Schedule;
import com.deblox.dockermod.features.deploys.runs.DeployFailure;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the last deploys of all projects on all nodes. Thread-safe.
 */
public final class DeployHistory {

	private static final int KEPT = 5;

	private static final int FAILED_OF_OWNER = 30;

	private static final int MOST_PULLED = 200;

	private static final int LONGEST_ERROR = 15_000;

	/**
	 * If an owner's deploys exceed these sizes, the history drops the oldest ones, but
	 * never the last one of a project.
	 */
	private static final int MOST_BYTES = 12_000_000;

	private static final int MOST_BYTES_OF_USER = 1_000_000;

	/** A node that returns within this time does not bring forgotten deploys back. */
	private static final Duration DELETION_KEPT = Duration.ofDays(90);

	private final DurableMap<Deploy> map;

	private final Clock clock;

	public DeployHistory(DurableMap<Deploy> map, Clock clock) {
		this.map = map;
		this.clock = clock;
		map.expire((deploy) -> deploy.state() == Deploy.State.FORGOTTEN
				&& deploy.changed() < clock.millis() - DELETION_KEPT.toMillis());
	}

	public Stream<Deploy> all() {
		return this.map.copy().all().values().stream().filter((deploy) -> deploy.state() != Deploy.State.FORGOTTEN);
	}

	/** Returns the successful deploys of a project, the newest first. */
	public List<Deploy> of(ProjectId project) {
		return all().filter((deploy) -> deploy.project().equals(project) && deploy.state() == Deploy.State.DONE)
			.sorted(Comparator.comparingLong(Deploy::number).reversed())
			.toList();
	}

	/** Returns the active schedules of a project's last deploy, by their services. */
	public Map<String, Schedule> schedules(ProjectId project) {
		return of(project).stream().findFirst().map(Deploy::schedules).map(Schedule::active).orElse(Map.of());
	}

	/** Until its next deploy, a project has no schedules, and needs no replicas. */
	public void noteRemoval(ProjectId project) {
		of(project).stream().findFirst().ifPresent((last) -> {
			Deploy removed = last.withSchedules(Schedule.ended(last.schedules()));
			removed = (last.report() != null) ? removed.withReport(last.described().removed()) : removed;
			if (!removed.equals(last)) {
				put(removed);
			}
		});
	}

	/** Finds a successful deploy. */
	public Optional<Deploy> find(ProjectId project, @Nullable Long number) {
		return of(project).stream().filter((deploy) -> Objects.equals(deploy.number(), number)).findFirst();
	}

	public Stream<Deploy> withFailed() {
		return this.map.copy().all().values().stream().filter(Deploy::isKept);
	}

	/** Returns the successful and the failed deploys of a project, the newest first. */
	public List<Deploy> ended(ProjectId project) {
		return withFailedBuilds(project).stream().filter((deploy) -> !deploy.isFailedBuild()).toList();
	}

	/**
	 * As {@link #ended}, with the deploys that have not come further than their build.
	 */
	public List<Deploy> withFailedBuilds(ProjectId project) {
		return withFailed()
			.filter((deploy) -> deploy.project().equals(project)
					&& (deploy.state() == Deploy.State.DONE || deploy.failure() != null))
			.sorted(Comparator.comparingLong(Deploy::number).reversed())
			.toList();
	}

	/**
	 * Finds the last deploy if it has failed, and nobody has removed the project since.
	 */
	public Optional<Deploy> findOpenFailure(ProjectId project) {
		return ended(project).stream()
			.findFirst()
			.filter((last) -> Stream.ofNullable(last.failure()).anyMatch(DeployReport.Failure::open));
	}

	/**
	 * Notes why a deploy has failed, and forgets the failures for which there is no room.
	 */
	public void noteFailure(Deploy begun, String error) {
		findRecord(begun).ifPresent((stored) -> {
			Deploy noted = (stored.report() != null || stored.state() != Deploy.State.FORGOTTEN) ? stored
					: begun.failed();
			amend(noted.withReport(noted.described().with(DeployReport.Failure.of(shorten(error)))));
			trimFailures(begun.project(), false);
		});
	}

	/** A failed build is no problem, and neither ends one nor takes its place. */
	void addFailedBuild(Deploy deploy, String error) {
		put(deploy.withReport(deploy.described().with(new DeployReport.Failure(shorten(error), "", false, true)))
			.failed());
		trimFailures(deploy.project(), true);
	}

	private static String shorten(String error) {
		return error.substring(0, Math.min(error.length(), LONGEST_ERROR));
	}

	private void trimFailures(ProjectId project, boolean ofBuilds) {
		List<Deploy> failed = withFailed()
			.filter((one) -> one.state() == Deploy.State.FORGOTTEN && one.isFailedBuild() == ofBuilds
					&& one.project().owner().equals(project.owner()))
			.sorted(Comparator.comparingLong(Deploy::began).thenComparingLong(Deploy::number).reversed())
			.toList();
		Stream
			.concat(failed.stream().skip(FAILED_OF_OWNER),
					failed.stream().filter((one) -> one.project().equals(project)).skip(KEPT))
			.forEach((one) -> put(one.forgotten()));
	}

	/** Finds a deploy as it is now, unless another one has taken its number. */
	Optional<Deploy> findRecord(Deploy deploy) {
		return Optional.ofNullable(this.map.copy().get(deploy.key())).filter(deploy::isSame);
	}

	/**
	 * Returns the deploys that were or are rolled back, and that no success has followed,
	 * the oldest first.
	 */
	public List<Deploy> openRollbacks(ProjectId project) {
		return withFailed()
			.filter((deploy) -> deploy.project().equals(project) && deploy.state() != Deploy.State.DONE
					&& Stream.ofNullable(deploy.failure()).allMatch(DeployReport.Failure::open))
			.sorted(Comparator.comparingLong(Deploy::number))
			.toList();
	}

	/** Ends the problem of a project's failed deploys. They stay in the history. */
	public void closeFailures(ProjectId project) {
		for (Deploy deploy : ended(project)) {
			DeployReport.Failure failure = deploy.failure();
			if (failure != null && failure.open()) {
				amend(deploy.withReport(deploy.described().with(failure.closed())));
			}
		}
	}

	/**
	 * Returns the images that the deploys of a project have pulled or built, and not
	 * removed yet.
	 */
	public List<Deploy.Image> pulled(ProjectId project) {
		return ended(project).stream()
			.flatMap((deploy) -> deploy.described().pulled().stream())
			.distinct()
			.limit(MOST_PULLED)
			.toList();
	}

	/** Stores these images with the newest deploy, which the history keeps longest. */
	public void setPulled(ProjectId project, List<Deploy.Image> images) {
		List<Deploy.Image> rest = images;
		for (Deploy deploy : ended(project)) {
			if (!deploy.described().pulled().equals(rest)) {
				amend(deploy.withReport(deploy.described().withPulled(rest)));
			}
			rest = List.of();
		}
	}

	/** Returns the deploys that run, or that something has interrupted. */
	public List<Deploy> unfinished() {
		return all().filter((deploy) -> deploy.journal() != null).toList();
	}

	/** Returns the deploys of a project that have a journal, the newest first. */
	public List<Deploy> unfinished(ProjectId project) {
		return unfinished().stream()
			.filter((deploy) -> deploy.project().equals(project))
			.sorted(Comparator.comparingLong(Deploy::number).reversed())
			.toList();
	}

	/** Returns the highest number of a project's deploys, also of the unfinished ones. */
	public long lastNumber(ProjectId project) {
		return all().filter((deploy) -> deploy.project().equals(project)).mapToLong(Deploy::number).max().orElse(0);
	}

	/**
	 * Returns the number for a new deploy.
	 * @param isFresh whether to avoid the numbers of forgotten deploys, too, because a
	 * node that is only cut off may still write under one
	 */
	public long nextNumber(ProjectId project, boolean isFresh) {
		return 1 + (isFresh ? this.map.copy().all().values().stream() : withFailed())
			.filter((deploy) -> deploy.project().equals(project))
			.mapToLong(Deploy::number)
			.max()
			.orElse(0);
	}

	/**
	 * Whether another node has ended or followed a running deploy, because its own
	 * counted as lost.
	 */
	public boolean isTakenOver(Deploy deploy) {
		Deploy stored = this.map.copy().get(deploy.key());
		return stored == null || stored.journal() == null || stored.began() != deploy.began()
				|| lastNumber(deploy.project()) > deploy.number();
	}

	/**
	 * Stores a deploy that must survive a crash.
	 * @throws DeployFailure if the disk does not take it
	 */
	public Deploy record(Deploy deploy) {
		put(deploy);
		this.map.findFailure(DiskNeed.ifStored("The deploy needs a journal, and")).ifPresent((message) -> {
			throw new DeployFailure(message);
		});
		return deploy;
	}

	/**
	 * Stores how far a deploy is settled, with the earliest possible time. A node that
	 * has not yet rejoined the cluster thus replaces nothing that the others have written
	 * since.
	 */
	public void amend(Deploy deploy) {
		Deploy before = this.map.copy().get(deploy.key());
		if (before != null) {
			this.map.amend(before, deploy);
		}
		else {
			put(deploy);
		}
	}

	/** Loses against all that others have written since the caller has seen it. */
	void amend(Deploy seen, Deploy next) {
		this.map.amend(seen, next);
	}

	public long now() {
		return this.clock.millis();
	}

	/** Stores a deploy, and waits until all nodes have it. */
	public void put(Deploy deploy) {
		this.map.write(deploy);
	}

	/**
	 * Forgets a deploy that only repeats the last one, which gets its volumes, its
	 * findings and its replaced containers. It stays if it tells an unfinished one that
	 * it is superseded.
	 */
	public void mergeRepeated(Deploy deploy) {
		DeployReport report = deploy.described();
		of(deploy.project()).stream()
			.skip(1)
			.findFirst()
			.filter((last) -> deploy.repeats(last) && unfinished(deploy.project()).isEmpty())
			.ifPresent((last) -> {
				DeployReport merged = last.described()
					.withFindingsOf(report)
					.ended(report.services(),
							report.replaced().isEmpty() ? last.described().replaced() : report.replaced());
				if (!merged.equals(last.report())) {
					put(last.withReport(merged));
				}
				put(deploy.forgotten());
			});
	}

	/** Forgets the deploys for which there is no room, and returns them. */
	public List<Deploy> trim(ProjectId project) {
		List<Deploy> dropped = new ArrayList<>(
				of(project).stream().skip(KEPT).filter((deploy) -> deploy.journal() == null).toList());
		List<Deploy> ofOwner = all()
			.filter((deploy) -> deploy.project().owner().equals(project.owner()) && !dropped.contains(deploy))
			.sorted(Comparator.comparingLong(Deploy::began))
			.toList();
		long excess = ofOwner.stream().mapToLong(this::sizeWithoutNotes).sum()
				- (project.owner().isEmpty() ? MOST_BYTES : MOST_BYTES_OF_USER);
		for (Deploy deploy : ofOwner) {
			if (excess > 0 && deploy.journal() == null && of(deploy.project()).indexOf(deploy) > 0) {
				excess -= sizeWithoutNotes(deploy);
				dropped.add(deploy);
			}
		}
		dropped.forEach((deploy) -> put(deploy.forgotten()));
		return dropped;
	}

	private int sizeWithoutNotes(Deploy deploy) {
		return this.map.size(deploy.key()) - sizeOfNotes(deploy);
	}

	static int sizeOfNotes(Deploy deploy) {
		return JsonMapper.shared().writeValueAsString(deploy.notes()).length();
	}

	public void forget(ProjectId project) {
		withFailedBuilds(project).forEach((deploy) -> put(deploy.forgotten()));
	}

	/** Returns all records of a project's deploys, the oldest first. */
	public List<Deploy> withForgotten(ProjectId project) {
		return this.map.copy()
			.all()
			.values()
			.stream()
			.filter((deploy) -> deploy.project().equals(project))
			.sorted(Comparator.comparingLong(Deploy::number))
			.toList();
	}

	/** Copies a deploy as it is now to another home, unless that has it already. */
	public void copy(Deploy deploy, ProjectId to) {
		Deploy now = this.map.copy().get(deploy.key());
		Deploy there = this.map.copy().get(deploy.at(to).key());
		if (now != null && now.isKept()
				&& (there == null || !there.isKept() || !there.isSame(now) || there.changed() < now.changed())) {
			put(now.at(to));
		}
	}

}
