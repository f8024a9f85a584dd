package com.deblox.dockermod.features.backups.records;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.features.backups.settings.BackupProperties;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.features.problems.ProblemSource;

/**
 * Finds the projects whose data has no recent backup, from memory. Thread-safe.
 */
public record OverdueBackups(BackupRecords records, BackupSubjects subjects, BackupProperties properties,
		Clock clock) implements ProblemSource {

	/** A day, the hour of a change to winter time, and an hour for a slower run. */
	public static final Duration NIGHT = Duration.ofHours(26);

	private static final int MOST_NAMED = 10;

	@Override
	public List<Problem> problems() {
		Duration maxAge = this.properties.maxAge();
		return (maxAge != null) ? find(maxAge).map(OverdueBackups::ofProject).toList() : ofCluster();
	}

	/** Somebody's own script makes these backups. */
	private static Problem ofProject(Overdue one) {
		BackupSubject subject = one.last().subject();
		return Problem.of(Problem.Kind.BACKUP_OVERDUE, one.home(), subject.title(), subject.owner(), one.since(),
				BackupRecords.describe(one.last()) + ": check what runs 'dockermod backups create'", "");
	}

	/** All projects lack the same setup or run, so they share one problem. */
	private List<Problem> ofCluster() {
		BackupRecord cluster = this.records.get(BackupSubject.CLUSTER);
		boolean isSetUp = cluster.nightly() != null && cluster.nightly().expected();
		Instant lastNight = Instant.ofEpochMilli(cluster.changed());
		// a night that has failed or is missing has a problem of its own
		if (this.records.isDeclined()
				|| (isSetUp && !(cluster.error().isEmpty() && lastNight.plus(NIGHT).isAfter(this.clock.instant())))) {
			return List.of();
		}
		List<Overdue> all = find(NIGHT).filter((one) -> !isSetUp || one.since().isBefore(lastNight))
			.sorted(Comparator.comparing(Overdue::since))
			.toList();
		if (all.isEmpty()) {
			return List.of();
		}
		String remedy = isSetUp ? "run 'dockermod backups run'"
				: "run 'dockermod backups setup REPOSITORY', and then 'dockermod backups run'. If you want no backups, run 'dockermod backups disable', or name the mounts of a project in the label "
						+ Labels.BACKUP_LEAVE;
		// all nodes must name the same one, or they would report different problems
		NodeName first = this.subjects.registeredNodes()
			.stream()
			.map(Node::name)
			.min(Comparator.comparing(NodeName::value))
			.orElse(all.getFirst().home());
		return List
			.of(Problem.of(
					Problem.Kind.BACKUP_OVERDUE, first, "the cluster", "", all.getFirst().since(), "the data of "
							+ names(all) + " has had no complete backup for " + NIGHT.toHours() + " hours: " + remedy,
					""));
	}

	private static String names(List<Overdue> all) {
		return all.stream()
			.map((one) -> one.last().subject().fullName())
			.sorted()
			.limit(MOST_NAMED)
			.collect(Collectors.joining(", "))
				+ ((all.size() > MOST_NAMED) ? " and " + (all.size() - MOST_NAMED) + " more" : "");
	}

	/** Leaves out the projects whose backup has failed, which is a problem already. */
	private Stream<Overdue> find(Duration maxAge) {
		List<String> hosts = this.subjects.registeredNodes().stream().map((node) -> node.name().value()).toList();
		Map<ProjectName, List<BackupRecord>> held = this.records.ofKind(HeldData.KIND)
			.stream()
			.filter((one) -> one.data() != null && one.data().present() && hosts.contains(one.subject().from()))
			.collect(Collectors.groupingBy((one) -> one.subject().project()));
		return held.isEmpty() ? Stream.empty() : this.subjects.projects().stream().flatMap((project) -> {
			BackupSubject subject = project.subject();
			BackupRecord last = this.records.get(subject);
			return held.getOrDefault(subject.project(), List.of())
				.stream()
				.filter((one) -> subject.from().isEmpty() || subject.from().equals(one.subject().from()))
				.map((one) -> Objects.requireNonNull(one.data()).since())
				.min(Comparator.naturalOrder())
				.map((since) -> Instant.ofEpochMilli(Math.max(since, last.completed())).plus(maxAge))
				.filter((due) -> last.error().isEmpty() && !due.isAfter(this.clock.instant()))
				.map((due) -> new Overdue(last, project.home(), due))
				.stream();
		});
	}

	private record Overdue(BackupRecord last, NodeName home, Instant since) {
	}

}
