package com.deblox.dockermod.features.deploys.containers;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ReplicaTrait;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.features.problems.ProblemSource;

/**
 * Finds the services of deployed projects whose replicas could spread, and all run on one
 * host. It answers from memory.
 */
public record UnspreadServices(DeployHistory history, Nodes nodes, ContainerIndex index,
		ResourceIndex resources) implements ProblemSource {

	/**
	 * The ties that the index does not show: the end of the operator of a soft constraint
	 * or affinity, and a name for the host.
	 */
	private static final List<String> HIDDEN_TIES = List.of("=~", DockerFormat.HOST_GATEWAY);

	@Override
	public List<Problem> problems() {
		return this.history.all()
			.collect(Collectors.toMap(Deploy::project, Function.identity(),
					BinaryOperator.maxBy(Comparator.comparingLong(Deploy::number))))
			.values()
			.stream()
			.filter((last) -> last.journal() == null)
			.flatMap((last) -> find(last).stream())
			.toList();
	}

	private Optional<Problem> find(Deploy last) {
		ProjectId project = last.project();
		Map<String, List<ContainerEntry>> services = this.index.byProject(project.projectName().key())
			.stream()
			.filter((one) -> one.isRunning() && one.home().value().equals(project.node()) && isFree(one))
			.collect(Collectors.groupingBy((one) -> one.labels().getOrDefault(Labels.SERVICE, ""), TreeMap::new,
					Collectors.toList()));
		// these services share no namespace, and hold no port or data
		services.keySet().retainAll(last.overlapping().keySet());
		services.values()
			.removeIf((replicas) -> replicas.size() < 2
					|| replicas.stream().map(ContainerEntry::node).distinct().count() > 1
					|| !hasOtherHost(replicas.getFirst().node()));
		if (services.isEmpty()
				|| last.files().values().stream().anyMatch((text) -> HIDDEN_TIES.stream().anyMatch(text::contains))) {
			return Optional.empty();
		}
		String places = services.entrySet()
			.stream()
			.map((service) -> service.getKey() + " runs only on " + service.getValue().getFirst().node())
			.collect(Collectors.joining(", "));
		return Optional.of(Problem.of(Problem.Kind.NOT_SPREAD, project.home(), project.name() + " on " + project
			.node(), project.owner(), Instant.ofEpochMilli(last.began()), places
					+ ": deploy a new version, or run 'dockermod deploy --force-recreate'. To keep the replicas there, add a constraint",
				""));
	}

	private boolean isFree(ContainerEntry replica) {
		return Set.of().equals(ReplicaTrait.of(replica)) && replica.files() != null
				&& replica.files().stream().allMatch(FileVolume::isName) && !replica.networks().isEmpty()
				&& replica.networks()
					.stream()
					.allMatch((network) -> this.resources.overlays(network).containsKey(replica.node()));
	}

	private boolean hasOtherHost(NodeName name) {
		Node host = this.nodes.find(name);
		return host != null && host.isTracked() && this.nodes.all()
			.stream()
			.filter((other) -> !other.name().equals(name) && architecture(other).equals(architecture(host)))
			.anyMatch((other) -> other.isTracked() && other.registered() && !other.draining() && other.hasRoom());
	}

	private static String architecture(Node node) {
		return (node.engine() != null) ? node.engine().architecture() : "";
	}

}
