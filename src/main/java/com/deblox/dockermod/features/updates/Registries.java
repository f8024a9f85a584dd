package com.deblox.dockermod.features.updates;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ImageReference;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.images.ImageIndex;
import com.deblox.dockermod.core.provisioning.RegistryLogins;
import com.deblox.dockermod.core.routing.Cluster;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Asks registries through the daemons, which know their certificates, mirrors and
 * proxies. The requests are privileged, so they must be about images that the client may
 * run.
 *
 * @param index tells where images come from
 */
record Registries(Cluster cluster, ImageIndex index, RegistryLogins logins) {

	/** Shorter than the time after which a daemon gives up. */
	static final Duration TIME = Duration.ofSeconds(14);

	/** Asks for the manifest of a tag or a digest. The daemon pulls nothing. */
	NodeResponse describe(String image, NodeName node, RequestContext context) {
		String login = this.logins.find(image);
		EngineRequest request = request("distribution", image, context);
		return this.cluster
			.executeOn(List.of(node),
					(login != null) ? request.withHeader(EngineRequest.REGISTRY_AUTH, login) : request)
			.getFirst();
	}

	/**
	 * Returns the platform that a container runs, or {@code null} if its node does not
	 * tell it. With the containerd store, its image can have further ones.
	 */
	@Nullable String platformOf(UpdateTarget target, ImageDetails image, RequestContext context) {
		JsonNode answer = this.cluster
			.executeOn(List.of(target.node()), EngineRequest.of("GET",
					DockerPath.of("containers", target.id(), "platform"), context.privileged(), Deadline.in(TIME)))
			.getFirst()
			.json();
		String variant = image.json().path("Variant").asString("");
		return (answer == null) ? null
				: answer.path("platform").stringValue(image.platform() + (variant.isEmpty() ? "" : "/" + variant));
	}

	/** Returns an image as each of the nodes that have it shows it. */
	List<ImageDetails> inspect(String image, List<NodeName> nodes, RequestContext context) {
		return this.cluster.executeOn(nodes, request("images", image, context))
			.stream()
			.filter((response) -> response.json() != null)
			.map((response) -> new ImageDetails(Objects.requireNonNull(response.json())))
			.toList();
	}

	/**
	 * Returns the newest image of a tag in the cluster, as each of its nodes shows it.
	 */
	List<ImageDetails> inspect(String tag, RequestContext context) {
		return inspect(tag,
				this.cluster.nodes().stream().filter((node) -> node.state() == NodeState.UP).map(Node::name).toList(),
				context);
	}

	/**
	 * Whether the versions of a tag come from hosts of the cluster. A registry can have a
	 * stranger's image of this name. If no daemon knows the origin, the image comes from
	 * the registry if the registry has its digest.
	 * @param registry asks the registry about an image
	 * @throws EngineException if only the registry can tell it, and does not answer
	 */
	boolean isLocal(String tag, RequestContext context, Function<String, NodeResponse> registry) {
		if (ImageReference.isPrivate(tag)) {
			return true;
		}
		ImageReference reference = ImageReference.parse(tag);
		if (!this.index.isOnlyInCluster(reference.name(), reference.tag())) {
			return false;
		}
		if (!this.index.isOriginUnknown(tag)) {
			return true;
		}
		return inspect(tag, context).stream()
			.flatMap(ImageDetails::digests)
			.filter((name) -> name.startsWith(reference.name() + "@"))
			.distinct()
			.map(registry)
			.allMatch(Registries::isRefusal);
	}

	private static boolean isRefusal(NodeResponse response) {
		if (response instanceof NodeResponse.Failed failed) {
			throw failed.failure();
		}
		return response.isError();
	}

	private static EngineRequest request(String kind, String image, RequestContext context) {
		return EngineRequest.of("GET", DockerPath.of(kind, image, "json"), context.privileged(), Deadline.in(TIME));
	}

}
