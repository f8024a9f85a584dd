package com.deblox.dockermod.features.recovery;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ReplicaTrait;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.core.projects.ProjectEntry;
import com.deblox.dockermod.core.projects.StoredProjects;
import com.deblox.dockermod.features.failover.HostProbes;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/**
 * Tells an administrator what lost and unregistered hosts had, and what is not back yet.
 */
public final class LossReport {

	private final HostInventory inventory;

	private final LostParts parts;

	private final LossProblems problems;

	private final HostProbes probes;

	LossReport(HostInventory inventory, LostParts parts, LossProblems problems, HostProbes probes) {
		this.inventory = inventory;
		this.parts = parts;
		this.problems = problems;
		this.probes = probes;
	}

	/** With the name of a lost node, it also probes that host, and so blocks briefly. */
	Losses of(@Nullable String name) {
		Nodes nodes = this.probes.nodes();
		Predicate<String> isWanted = (node) -> name == null || name.equals(node);
		List<Node> lost = nodes.allKnown()
			.stream()
			.filter((node) -> node.isLost() && isWanted.test(node.name().value()))
			.toList();
		List<LostPart> recorded = this.parts.open()
			.filter((part) -> isWanted.test(part.node()) && !isOfEarlierHost(part))
			.toList();
		// a host can be lost again before it has retired its part
		Stream<Part> ofLost = lost.stream()
			.flatMap((node) -> this.inventory.of(node).stream())
			.filter((part) -> recorded.stream()
				.noneMatch((one) -> one.key().equals(part.key()) && one.state() == LostPart.State.REPLACED
						&& this.parts.competes(one)))
			.map((part) -> describe(part, "lost"));
		return new Losses(
				Stream.concat(ofLost, recorded.stream().map((part) -> describe(part, stateOf(part)))).toList(),
				name != null && lost.stream().anyMatch((node) -> this.probes.answers(node.name())));
	}

	/**
	 * Nobody gives up what was outside projects, so it counts only until another host of
	 * that name is lost.
	 */
	private boolean isOfEarlierHost(LostPart part) {
		return part.name().isEmpty() && this.parts.hostOf(part) == null
				&& (this.probes.nodes().isLost(new NodeName(part.node())) || this.parts.all()
					.anyMatch((other) -> other.node().equals(part.node()) && !other.daemon().equals(part.daemon())
							&& other.lost() > part.lost()));
	}

	private String stateOf(LostPart part) {
		return (this.parts.hostOf(part) != null) ? "returning"
				: part.state().name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	private Part describe(LostPart part, String state) {
		NodeName host = this.parts.hostOf(part);
		List<ProjectEntry> entries = this.inventory.directory()
			.find(part.project())
			.stream()
			.filter((entry) -> !part.otherHomes().contains(entry.id().node()))
			.toList();
		Predicate<NodeName> isOther = (node) -> !node.equals(host);
		boolean hasReplicas = entries.stream()
			.flatMap((entry) -> entry.containers().stream())
			.map(ContainerEntry::node)
			.anyMatch(isOther);
		List<StoredProjects.Version> versions = entries.stream()
			.flatMap((entry) -> Stream.ofNullable(entry.version()))
			.toList();
		return new Part(part.node(), part.name(), part.owner(), state,
				part.missing()
					.stream()
					.map((data) -> new Missing(data.source(), data.describe(), data.services()))
					.toList(),
				part.containers()
					.stream()
					.filter((one) -> one.ran() && !one.replaced() && !this.parts.hasReplacement(part, one))
					.map(LostPart.Container::service)
					.distinct()
					.sorted()
					.toList(),
				findUnstarted(part, entries),
				!part.containers().isEmpty() || entries.stream().anyMatch(ProjectEntry::isActive), hasReplicas,
				!part.home() || hasReplicas
						|| entries.stream()
							.flatMap((entry) -> entry.volumes().stream())
							.map(ResourceEntry::node)
							.anyMatch(isOther),
				part.home() && versions.stream().anyMatch((version) -> version.standalone() && !version.failsOver()),
				!part.otherHomes().isEmpty(), this.problems.backupOf(part),
				versions.stream()
					.map(StoredProjects.Version::began)
					.max(Comparator.naturalOrder())
					.map(Instant::toString)
					.orElse(null));
	}

	/**
	 * Finds the services that a restore has failed to start. What somebody has stopped
	 * after a successful deploy is not among them.
	 */
	private List<String> findUnstarted(LostPart part, List<ProjectEntry> entries) {
		boolean neededRestore = !part.data().isEmpty() || part.survivors().isEmpty();
		if (part.state() != LostPart.State.REPLACED || !neededRestore
				|| entries.stream().noneMatch((entry) -> this.inventory.catalog().hasFailed(entry.id()))) {
			return List.of();
		}
		List<String> working = entries.stream()
			.flatMap((entry) -> entry.containers().stream())
			.filter(LossReport::works)
			.map((one) -> one.labels().getOrDefault(Labels.SERVICE, ""))
			.toList();
		return part.containers()
			.stream()
			.filter((one) -> one.ran() && !working.contains(one.service()))
			.map(LostPart.Container::service)
			.distinct()
			.sorted()
			.toList();
	}

	private static boolean works(ContainerEntry replica) {
		return replica.isRunning() && !replica.has(ReplicaTrait.ONE_OFF)
				&& (replica.health() == null || "healthy".equals(replica.health()));
	}

	/** Clients read the names of these records, which {@code openapi.json} explains. */
	record Losses(List<Part> parts, boolean answers) {

		/** The released API requires this field. */
		@JsonProperty
		List<String> olderNodes() {
			return List.of();
		}

	}

	/** What one host had of one project. */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Part(String dockerInstance, String project, String owner, String state, List<Missing> data,
			List<String> services, List<String> unstarted, boolean active, boolean hasReplicas, boolean hasHome,
			boolean jobsWait, boolean separate, @Nullable String backup, @Nullable String deployed) {
	}

	/** Data that is not back. */
	record Missing(String source, String description, List<String> services) {
	}

}
