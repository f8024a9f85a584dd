package com.deblox.dockermod.features.recovery;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.extensions.LastBackups;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.features.problems.ProblemSource;
import org.jspecify.annotations.Nullable;

/**
 * Reports the data that is on a lost host, was lost with one, or has returned with it,
 * and the services that were lost with it.
 */
record LossProblems(Nodes nodes, LostParts parts, LossWatch watch, ResourceIndex resources, ContainerIndex containers,
		ProjectDirectory directory, LastBackups backups, Clock clock) implements ProblemSource {

	private static final int MOST_NAMED = 10;

	@Override
	public String explainLoss(NodeName node) {
		List<LostPart> all = this.watch.partsOf(node);
		List<LostPart> withData = all.stream().filter((part) -> !part.data().isEmpty()).toList();
		String names = withData.stream()
			.limit(MOST_NAMED)
			.map((part) -> part.name().isEmpty() ? "volumes or folders outside projects"
					: part.project().key() + " (" + describeBackup(part) + ")")
			.distinct()
			.collect(Collectors.joining(", ")) + ((withData.size() > MOST_NAMED) ? ", and more" : "");
		return all.isEmpty() ? "" : (withData.isEmpty() ? "it has no data of projects" : "it has the data of " + names)
				+ ". If the host is dead, run 'dockermod nodes recover " + node + "'";
	}

	/**
	 * Returns the time of the last complete backup elsewhere, or else of any last one.
	 */
	@Nullable String backupOf(LostPart part) {
		LastBackups.Last last = part.name().isEmpty() ? null
				: this.backups.of(new ProjectId(part.name(), part.owner(), part.node()));
		return Optional.ofNullable(last)
			.map((one) -> (one.survives() != null) ? one.survives()
					: (one.completed() != null) ? one.completed() : one.partial())
			.orElse(null);
	}

	private String describeBackup(LostPart part) {
		String time = backupOf(part);
		if (time == null) {
			return "no backup";
		}
		Duration age = Duration.between(Instant.parse(time), this.clock.instant()).abs();
		return "last backup " + ((age.toHours() < 2) ? Math.max(1, age.toMinutes()) + " min"
				: (age.toDays() < 2) ? age.toHours() + " h" : age.toDays() + " days") + " ago";
	}

	@Override
	public List<Problem> problems() {
		return Stream
			.of(this.nodes.allKnown().stream().flatMap(this::ofUnregistered),
					this.parts.absent().filter((part) -> !part.name().isEmpty()).flatMap(this::ofAbsent),
					this.parts.all().flatMap(this::ofReturned), this.parts.all().flatMap(this::ofSplit))
			.flatMap(Function.identity())
			.toList();
	}

	/**
	 * A host that was unregistered before its loss is forgotten only minutes later. Its
	 * projects miss it meanwhile.
	 */
	private Stream<Problem> ofUnregistered(Node host) {
		boolean isMissed = host.isLost() && !host.registered() && this.watch.partsOf(host.name())
			.stream()
			.anyMatch((part) -> !part.name().isEmpty()
					&& (!part.data().isEmpty() || part.containers().stream().anyMatch(LostPart.Container::ran)));
		return isMissed ? Stream.of(Problem.ofLoss(host, explainLoss(host.name()))) : Stream.empty();
	}

	private Stream<Problem> ofAbsent(LostPart part) {
		NodeName host = new NodeName(part.node());
		if (!part.missing().isEmpty()) {
			return Stream.of(describe(Problem.Kind.DATA_LOST, part, host,
					LostParts.explain(part) + " (" + describeBackup(part) + ")"));
		}
		String services = part.containers()
			.stream()
			.filter((one) -> one.ran() && !one.replaced() && !this.parts.hasReplica(part, one.service()))
			.map(LostPart.Container::service)
			.distinct()
			.sorted()
			.collect(Collectors.joining(", "));
		return (services.isEmpty() || part.state() != LostPart.State.AWAITED) ? Stream.empty()
				: Stream.of(describe(Problem.Kind.SERVICE_LOST, part, host,
						"The project " + part.name() + " has lost the last replicas of " + services + " with " + host
								+ ". Deploy it again, or give them up with 'dockermod backups create --forget "
								+ part.project().asArguments() + "'"));
	}

	private Stream<Problem> ofReturned(LostPart part) {
		NodeName host = this.parts.hostOf(part);
		if (host == null) {
			return Stream.empty();
		}
		if (part.state() != LostPart.State.RETURNED && this.parts.competes(part)) {
			return Stream.of(describe(Problem.Kind.DATA_SET_ASIDE, part, host,
					host + " has yet to retire what was replaced. If this lasts, read that node's log"));
		}
		List<String> used = part.data()
			.stream()
			.filter((data) -> part.setAside().contains(data.source()) && this.parts.hasReplacement(part, data)
					&& isInUse(data.source(), host))
			.map((data) -> host + "/" + data.source())
			.toList();
		if (!used.isEmpty()) {
			return Stream
				.of(describe(Problem.Kind.DATA_SET_ASIDE, part, host, "a running container still uses the volume "
						+ String.join(", ", used)
						+ ", and another host has a restored volume of that name: keep the one with the newer data, and remove the other"));
		}
		return describeSetAside(part, host);
	}

	/**
	 * After an incomplete recovery, the host returns with the services whose data no
	 * backup had, and the others run at a new home.
	 */
	private Stream<Problem> ofSplit(LostPart part) {
		NodeName host = this.parts.hostOf(part);
		if (host == null || part.state() != LostPart.State.RETURNED || part.missing().isEmpty()
				|| part.containers().stream().noneMatch(LostPart.Container::replaced)) {
			return Stream.empty();
		}
		Set<NodeName> homes = this.directory.homesOfData(part.project());
		return homes.stream()
			.filter((other) -> homes.contains(host) && !other.equals(host)
					&& !part.otherHomes().contains(other.value()))
			.limit(1)
			.map((other) -> describe(Problem.Kind.PROJECT_SPLIT, part, host,
					host + " has returned with " + part.describeMissing() + ", while the rest runs on " + other
							+ ": run 'dockermod projects remove --on " + host + " " + part.project().asArguments()
							+ "', take each volume there with 'dockermod move --volume NAME " + other
							+ "', copy any folder, and deploy again"));
	}

	private boolean isInUse(String volume, NodeName host) {
		return this.containers.all()
			.stream()
			.anyMatch((one) -> one.node().equals(host) && one.isRunning() && one.files() != null
					&& one.files().contains(volume));
	}

	private Stream<Problem> describeSetAside(LostPart part, NodeName host) {
		List<String> places = part.setAside()
			.stream()
			.filter((source) -> source.startsWith("/") || (this.resources.volume(source, host) != null && part.data()
				.stream()
				.noneMatch((data) -> data.source().equals(source) && !this.parts.hasReplacement(part, data))))
			.map((source) -> source.startsWith("/") ? source + " on " + host : "the volume " + host + "/" + source)
			.toList();
		String end = part.setAside().stream().anyMatch((source) -> source.startsWith("/"))
				? ", and run 'dockermod backups create --forget " + part.project().asArguments() + "'"
				: " with 'docker volume rm'";
		return places.isEmpty() ? Stream.empty()
				: Stream.of(describe(Problem.Kind.DATA_SET_ASIDE, part, host,
						"what was written there after the last backup is only in " + String.join(", ", places)
								+ ": copy what you need, then remove that data" + end));
	}

	private static Problem describe(Problem.Kind kind, LostPart part, NodeName host, String reason) {
		return Problem.of(kind, host, part.name().isEmpty() ? "a volume outside projects" : part.name(), part.owner(),
				Instant.ofEpochMilli(part.lost()), reason, "");
	}

}
