package com.deblox.dockermod.features.nightly;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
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
 * overdue, the backups that would be lost with their data, and a host that is left alone
 * with them. Thread-safe.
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
			.filter((one) -> this.nodes.member(hostOf(one)) != null && !isGone(one))
			.map((one) -> Map.<String, Object>of("dockerInstance", hostOf(one).value(), "storage",
					setupOf(one).storage(), "saved", setupOf(one).saved()))
			.toList();
	}

	/** Notes what a command says of this host. A missing field stays as it is. */
	void report(JsonNode fields) {
		long now = this.clock.millis();
		boolean isDisabled = fields.path("disabled").asBoolean(false);
		if (isDisabled) {
			// a later setup begins without the hosts that have gone
			this.records.setups()
				.stream()
				.filter(this::isGone)
				.forEach((gone) -> this.records.write(gone.subject(), (last) -> changed(last, 0, null)));
		}
		this.records.write(BackupSubject.ofHost(self()), (last) -> {
			boolean isOwn = last.setup() != null && !isGone(last);
			return changed(last, fields.has("storage") ? now : isOwn ? last.completed() : 0, isDisabled ? null
					: changed(
							isOwn ? setupOf(last) : new BackupRecord.Setup("", now, 0, "", Map.of(), null, null, null),
							fields, now));
		});
	}

	private static BackupRecord changed(BackupRecord last, long used, BackupRecord.@Nullable Setup setup) {
		return BackupRecord.ofSetup(last.subject(), used, setup);
	}

	private BackupRecord.Setup changed(BackupRecord.Setup before, JsonNode fields, long now) {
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
						: storage.equals(before.storage()) ? before.saved() : Map.of(),
				daemonOf(this.nodes.self()).orElse(before.daemon()),
				fields.has("live") ? Boolean.valueOf(fields.path("live").asBoolean(false)) : before.live(),
				fields.has("storage") ? fields.path("folder").stringValue(null) : before.folder());
	}

	private Optional<String> daemonOf(NodeName host) {
		return Optional.ofNullable(this.nodes.find(host)).map(Node::engine).map((engine) -> engine.id());
	}

	/** Whether the host has left the cluster, or a new installation has its name. */
	private boolean isGone(BackupRecord host) {
		String daemon = setupOf(host).daemon();
		return this.nodes.find(hostOf(host)) == null
				|| (daemon != null && !daemon.equals(daemonOf(hostOf(host)).orElse(daemon)));
	}

	@Override
	public List<Problem> problems() {
		List<BackupRecord> all = this.records.setups();
		BackupRecord.Nightly nightly = this.records.get(BackupSubject.CLUSTER).nightly();
		if (all.isEmpty() || nightly == null || !nightly.expected()) {
			return List.of();
		}
		List<NodeName> living = this.nodes.all().stream().filter((node) -> !node.isLost()).map(Node::name).toList();
		List<BackupRecord> active = all.stream().filter((one) -> living.contains(hostOf(one)) && !isGone(one)).toList();
		// a lost host is missed here only if no other one goes on
		return Stream
			.of((active.isEmpty() ? all : active).stream().flatMap((one) -> overdue(one, living)), besideData(active),
					leftAlone(all, living))
			.flatMap(Function.identity())
			.toList();
	}

	/** A host that is only lost has a problem of its own, and can come back. */
	private Stream<Problem> leftAlone(List<BackupRecord> all, List<NodeName> living) {
		List<NodeName> left = all.stream().filter((one) -> !isGone(one)).map(BackupSetups::hostOf).toList();
		if (left.size() != 1 || living.size() < 2 || !living.containsAll(left)) {
			return Stream.empty();
		}
		return all.stream()
			.filter(this::isGone)
			.max(Comparator.comparingLong(BackupRecord::changed))
			.stream()
			.map((gone) -> Problem.of(Problem.Kind.BACKUP_HOST_LOST, left.getFirst(), left.getFirst().value(), "",
					Instant.ofEpochMilli(gone.changed()),
					"the former " + hostOf(gone)
							+ " made them, too. To set up a second server again, run 'dockermod backups setup' in a context over ssh",
					""));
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
