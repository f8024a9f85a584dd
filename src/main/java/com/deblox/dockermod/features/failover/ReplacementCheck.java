package com.deblox.dockermod.features.failover;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.placement.PortFilter;
import com.deblox.dockermod.core.projects.DeployInputs;
import com.deblox.dockermod.core.routing.Cluster;
import tools.jackson.databind.node.MissingNode;

/**
 * Keeps a client's compose from replacing a deployed container with one that lacks its
 * {@link DeployInputs}, or that needs a port of the ingress.
 */
record ReplacementCheck(Cluster cluster, ContainerIndex index, DeployInputs inputs) {

	/** Compose creates a replacement under a name with the id of the old container. */
	void checkCreate(CreateRequest replacement, EngineRequest request) {
		String name = Objects.toString(request.path().parameter("name"), "");
		if (TemporaryName.hasComposePrefix(name)) {
			check(this.index.byPrefix(name.substring(0, DockerFormat.SHORT_ID), 2, request.caller()).stream(),
					replacement, request);
		}
	}

	/**
	 * Checks the containers of a changed network before compose disconnects the first,
	 * because they could not run again when their creates are refused.
	 */
	void checkNetwork(String project, String network, EngineRequest request) {
		check(this.index.all()
			.stream()
			.filter((one) -> one.project().equals(project) && one.networks().contains(network)),
				new CreateRequest(MissingNode.getInstance()), request);
	}

	private void check(Stream<ContainerEntry> containers, CreateRequest replacement, EngineRequest request) {
		if (request.header(DeployInputs.HEADER) != null) {
			return;
		}
		containers.filter(this::isAvailable).forEach((old) -> {
			checkPorts(old, replacement);
			List<String> lost = this.inputs.findLost(old.node() + "/" + old.id(), replacement, request.context());
			if (!lost.isEmpty()) {
				throw new Refused(old.name() + " would lose what its deploy gave it (" + String.join(", ", lost)
						+ "): change this project with 'dockermod deploy'");
			}
		});
	}

	/**
	 * Compose removes the old container before it finds that the new one cannot start. A
	 * user's container gets another port.
	 */
	private void checkPorts(ContainerEntry old, CreateRequest replacement) {
		String port = PortFilter.findIngressPort(replacement.json());
		if (port != null && old.isRunning() && old.owner() == null && this.index.byName(Provenance.INGRESS)
			.stream()
			.anyMatch((proxy) -> proxy.node().equals(old.node()) && proxy.owner() == null && proxy.isRunning())) {
			throw new Refused(old.name() + " would publish the port " + port + ", which the proxy of the ingress host "
					+ old.node() + " has: remove that from its ports, and use the label " + Labels.DOMAIN);
		}
	}

	private boolean isAvailable(ContainerEntry container) {
		return this.cluster.nodes()
			.stream()
			.anyMatch((node) -> node.name().equals(container.node()) && node.state() == NodeState.UP);
	}

	/**
	 * The refusal, after which the containers that compose has stopped must run again.
	 */
	static final class Refused extends EngineException {

		Refused(String message) {
			super(ErrorCode.CONFLICT, null, message);
		}

	}

}
