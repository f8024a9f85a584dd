package com.deblox.dockermod.features.nightly;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.features.backups.records.BackupRecord;
import com.deblox.dockermod.features.backups.records.BackupRecords;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.features.problems.ProblemSource;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Knows which hosts make backups, and where to. It finds the hourly backups that are
 * overdue, and the backups that would be lost with their data. Thread-safe.
 */
public record BackupSetups(BackupRecords records, Nodes nodes, Clock clock) implements ProblemSource {

	/** A deploy or the nightly run can take the place of one or two hours. */
	private static final Duration OVERDUE = Duration.ofHours(3);

	/** A repository that no run has opened for this time protects nothing new. */
	private static final Duration UNUSED = Duration.ofDays(2);

	String self() {
		return this.nodes.self().value();
	}

	/**
	 * Tells a command which living hosts make backups, and what their repositories have.
	 */
	List<Map<String, Object>> describe() {
		return this.records.setups()
			.stream()
			.filter((one) -> this.nodes.member(hostOf(one)) != null)
			.map((one) -> Map.<String, Object>of("dockerInstance", hostOf(one).value(), "storage",
					setupOf(one).storage(), "saved", setupOf(one).saved()))
			.toList();
	}

	/** Notes what a command says of this host. A missing field stays as it is. */
	void report(JsonNode fields) {
		long now = this.clock.millis();
		this.records.change(new BackupSubject("host", self(), "", ""),
				(last) -> new BackupRecord(last.subject(), Math.max(now, last.changed() + 1),
						fields.has("storage") ? now : last.completed(), "", null, null, null,
						fields.path("disabled").asBoolean(false) ? null : changed(last.setup(), fields, now)));
	}

	private static BackupRecord.Setup changed(BackupRecord.@Nullable Setup last, JsonNode fields, long now) {
		BackupRecord.Setup before = (last != null) ? last : new BackupRecord.Setup("", now, 0, "", Map.of());
		String storage = fields.path("storage").asString(before.storage());
		String error = fields.path("hourError").asString(before.error());
		boolean hourly = fields.path("hourly").asBoolean(before.hour() > 0);
		boolean isFresh = before.hour() == 0 || (fields.has("hourError") && error.isEmpty());
		return new BackupRecord.Setup(storage, storage.equals(before.storage()) ? before.since() : now,
				!hourly ? 0 : isFresh ? now : before.hour(), hourly ? error : "",
				fields.has("saved")
						? fields.path("saved")
							.propertyStream()
							.collect(Collectors.toMap(Map.Entry::getKey, (one) -> one.getValue().asLong(0)))
						: storage.equals(before.storage()) ? before.saved() : Map.of());
	}

	@Override
	public List<Problem> problems() {
		List<BackupRecord> all = this.records.setups();
		BackupRecord.Nightly nightly = this.records.get(BackupSubject.CLUSTER).nightly();
		if (all.isEmpty() || nightly == null || !nightly.expected()) {
			return List.of();
		}
		List<NodeName> living = this.nodes.all().stream().filter((node) -> !node.isLost()).map(Node::name).toList();
		List<BackupRecord> active = all.stream().filter((one) -> living.contains(hostOf(one))).toList();
		// a lost host is missed here only if no other one goes on
		return Stream
			.concat((active.isEmpty() ? all : active).stream().flatMap((one) -> overdue(one, living)),
					besideData(active))
			.toList();
	}

	private Stream<Problem> overdue(BackupRecord host, List<NodeName> living) {
		BackupRecord.Setup setup = setupOf(host);
		Instant last = Instant.ofEpochMilli(setup.hour());
		if (setup.hour() == 0 || last.plus(OVERDUE).isAfter(this.clock.instant())) {
			return Stream.empty();
		}
		NodeName name = hostOf(host);
		return Stream.of(Problem.of(Problem.Kind.BACKUP_OVERDUE,
				(living.contains(name) || living.isEmpty()) ? name : living.getFirst(), "the hourly run on " + name, "",
				last.plus(OVERDUE),
				"no hourly backup of " + name + " has been complete since " + last.truncatedTo(ChronoUnit.MINUTES)
						+ ": read 'journalctl -u dockermod-hourly' there, or repeat 'dockermod backups setup'",
				setup.error()));
	}

	private Stream<Problem> besideData(List<BackupRecord> hosts) {
		long newest = hosts.stream().mapToLong(BackupRecord::completed).max().orElse(0);
		List<BackupRecord.Setup> used = hosts.stream()
			.filter((one) -> one.completed() > newest - UNUSED.toMillis())
			.map(BackupSetups::setupOf)
			.toList();
		Map<String, Long> storages = used.stream()
			.collect(Collectors.toMap(BackupRecord.Setup::storage, BackupRecord.Setup::since, Math::min));
		String remedy = (storages.size() == 1)
				? "run 'dockermod backups setup' with an sftp: or s3: storage, or on a second host"
				: "fill the other repository with 'dockermod backups run', from a laptop or on its host";
		return this.nodes.all()
			.stream()
			.map(Node::name)
			.filter((host) -> storages.containsKey(host.value()))
			.flatMap((host) -> this.records.withDataOn(host)
				.stream()
				.filter((project) -> storages.size() == 1 || storagesOf(project, used).equals(Set.of(host.value())))
				.map((project) -> Problem.of(Problem.Kind.BACKUP_AT_RISK, host, project.title(), project.owner(),
						Instant.ofEpochMilli(storages.getOrDefault(host.value(), 0L)),
						"its data and its only backups are both on " + host + ": " + remedy, "")));
	}

	private static Set<String> storagesOf(BackupSubject project, List<BackupRecord.Setup> setups) {
		return setups.stream()
			.filter((one) -> one.saved().containsKey(project.key()))
			.map(BackupRecord.Setup::storage)
			.collect(Collectors.toSet());
	}

	private static BackupRecord.Setup setupOf(BackupRecord host) {
		return Objects.requireNonNull(host.setup());
	}

	private static NodeName hostOf(BackupRecord host) {
		return new NodeName(host.subject().name());
	}

}
