package com.deblox.dockermod.features.deploys.rollout;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.images.ImageIndex;
import com.deblox.dockermod.core.provisioning.ImageCopier;
import com.deblox.dockermod.core.rights.ImageResolver;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.deploys.plan.DeployRun;

/**
 * Copies the images of tasks and jobs that no registry has. No container takes them to
 * another host, so they would be lost with the host that has built them.
 */
public record TaskImages(Cluster cluster, ImageResolver names, ImageIndex index, ImageCopier copies) {

	/**
	 * Brings each image to this host, and to a second one.
	 * @throws EngineException if this host does not get the image of a job
	 */
	public void copy(DeployRun run) {
		run.model().tasks().forEach((task, model) -> {
			String name = this.names.find(run.plan().goal().exactName(model.imageOf(task)), run.context().caller());
			String tag = (name != null) ? ImageReference.toTag(name) : null;
			List<NodeName> holders = (tag != null && !run.request().isRestart()) ? this.index.onlyHolders(tag)
					: List.of();
			if (tag != null && !holders.isEmpty()) {
				findTarget(holders)
					.ifPresent((target) -> bring(run, model.service(task), tag, holders.getFirst(), target));
			}
		});
	}

	private Optional<NodeName> findTarget(List<NodeName> holders) {
		String architecture = architectureOf(this.cluster.node(holders.getFirst().value()));
		return this.cluster.nodes()
			.stream()
			.filter((node) -> node.state() == NodeState.UP && node.hasRoom() && !holders.contains(node.name())
					&& architectureOf(node).equals(architecture))
			.filter((node) -> isSelf(node.name()) || (holders.size() == 1 && node.registered() && !node.draining()))
			.map(Node::name)
			.min(Comparator.comparing((NodeName node) -> !isSelf(node)).thenComparing(NodeName::value));
	}

	private void bring(DeployRun run, ComposeService task, String tag, NodeName source, NodeName target) {
		try {
			this.copies.bring(tag, source, target, run.context());
		}
		catch (EngineException ex) {
			if (task.isScheduled() && isSelf(target) && run.request().images().built().contains(task.name())) {
				throw ex;
			}
			run.progress().print("'dockermod run " + task.name() + "' depends on " + source + ". " + ex.getMessage());
		}
	}

	private boolean isSelf(NodeName node) {
		return node.equals(this.cluster.self());
	}

	private static String architectureOf(Node node) {
		return (node.engine() != null) ? node.engine().architecture() : "";
	}

}
