package com.deblox.dockermod.features.nightly;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.archive.ClusterHosts;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.features.backups.records.BackupRecord;
import com.deblox.dockermod.features.backups.records.BackupRecords;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.features.problems.ProblemSource;

/**
 * Tells the runs whose data the cluster has replaced, and reports the hosts that still
 * make backups of such data. Thread-safe.
 */
public record ReplacedHosts(BackupRecords records, LostParts parts, Nodes nodes, Clock clock) implements ProblemSource {

	/** Its record has the time of the host's last backup, and changes with that. */
	private static final String KIND = "replaced-host";

	/** A host that still runs writes again within this time. */
	private static final Duration SILENCE = Duration.ofHours(26);

	ClusterHosts describe() {
		Map<String, String> living = new TreeMap<>();
		Map<String, String> members = new TreeMap<>();
		for (Node node : this.nodes.allKnown()) {
			if (node.engine() != null) {
				members.put(node.name().value(), node.engine().id());
				if (!node.isLost()) {
					living.put(node.name().value(), node.engine().id());
				}
			}
		}
		return new ClusterHosts(living, List.copyOf(members.values()),
				this.parts.all()
					.collect(Collectors.groupingBy((part) -> part.daemon() + "@" + part.lost(), TreeMap::new,
							Collectors.toList()))
					.values()
					.stream()
					.map(this::lossOf)
					.toList());
	}

	private ClusterHosts.Loss lossOf(List<LostPart> ofHost) {
		LostPart first = ofHost.getFirst();
		List<LostPart> absent = ofHost.stream()
			.filter((part) -> part.state() != LostPart.State.RETURNED && this.parts.hostOf(part) == null)
			.toList();
		return new ClusterHosts.Loss(first.node(), first.daemon(), first.lost(), !absent.isEmpty(),
				absent.stream().flatMap(ReplacedHosts::replacedOf).toList());
	}

	/** While the cluster has no other copy of some data, the host's is the true one. */
	private static Stream<BackupSubject> replacedOf(LostPart part) {
		if (part.state() == LostPart.State.GIVEN_UP) {
			return Stream.empty();
		}
		List<LostPart.Data> back = part.data().stream().filter((data) -> !data.missing()).toList();
		Stream<BackupSubject> volumes = back.stream()
			.filter(LostPart.Data::isNamedVolume)
			.map((data) -> new BackupSubject("volume", data.source(), "", ""));
		if (part.name().isEmpty()) {
			return Stream
				.concat(volumes,
						back.stream()
							.flatMap((data) -> data.services().stream())
							.flatMap((name) -> Stream.of("", part.owner())
								.map((owner) -> new BackupSubject("container", name, owner, ""))))
				.distinct();
		}
		boolean hasGoneOn = !back.isEmpty() || (part.data().isEmpty() && (part.state() == LostPart.State.REPLACED
				|| part.containers().stream().anyMatch(LostPart.Container::replaced)));
		return hasGoneOn
				? Stream.concat(Stream.of(new BackupSubject("project", part.name(), part.owner(), "")), volumes)
				: Stream.empty();
	}

	/**
	 * Notes what a run has found in its repository.
	 * @param written the time of the host's last backup by its own clock, or 0 if the
	 * host is back in the cluster
	 */
	void report(String host, long written) {
		BackupSubject subject = new BackupSubject(KIND, host, "", "");
		long known = this.records.get(subject).completed();
		if (written > known || (written == 0 && known > 0)) {
			this.records.write(subject, (last) -> new BackupRecord(subject, 0, written, "", null, null, null));
		}
	}

	@Override
	public List<Problem> problems() {
		// all nodes must name the same one, or they would report different problems
		NodeName first = this.nodes.all()
			.stream()
			.filter((node) -> !node.isLost())
			.map(Node::name)
			.min(Comparator.comparing(NodeName::value))
			.orElseGet(this.nodes::self);
		return this.records.ofKind(KIND)
			.stream()
			.filter((one) -> one.completed() > 0 && one.changed() + SILENCE.toMillis() > this.clock.millis())
			.map((one) -> Problem.of(Problem.Kind.REPLACED_HOST, first, one.subject().name(), "",
					Instant.ofEpochMilli(one.changed()),
					"it runs apart from the cluster with its old data, of which it made a backup at "
							+ Instant.ofEpochMilli(one.completed()).truncatedTo(ChronoUnit.MINUTES)
							+ ". No recovery takes such a backup: switch that host off, or let it rejoin",
					""))
			.toList();
	}

}
