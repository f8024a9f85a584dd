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
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.images.ImageIndex;
import com.deblox.dockermod.core.provisioning.RegistryLogins;
import com.deblox.dockermod.core.routing.Cluster;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Asks registries through the daemons, which know their certificates, mirrors and
 * proxies. The requests are privileged, so callers must ask only about images that the
 * client may run.
 *
 * @param index tells where images come from
 */
public record Registries(Cluster cluster, ImageIndex index, RegistryLogins logins) {

	/** The time limit of a request, which ends before the daemon's own limit. */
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
	 * Returns the platform of a container, or {@code null} if its node does not tell it.
	 * The image cannot tell it, because the containerd store keeps several platforms.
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

	/** Inspects an image on some nodes, and skips those that lack it. */
	List<ImageDetails> inspect(String image, List<NodeName> nodes, RequestContext context) {
		return this.cluster.executeOn(nodes, request("images", image, context))
			.stream()
			.filter((response) -> response.json() != null)
			.map((response) -> new ImageDetails(Objects.requireNonNull(response.json())))
			.toList();
	}

	/** Inspects the image of a tag on all nodes that are up. */
	List<ImageDetails> inspect(String tag, RequestContext context) {
		return inspect(tag,
				this.cluster.nodes().stream().filter((node) -> node.state() == NodeState.UP).map(Node::name).toList(),
				context);
	}

	/**
	 * Whether a tag's images are built or loaded on hosts. A pull could then bring a
	 * stranger's image of that name. If no daemon knows the origin, the image counts as
	 * local unless the registry has its digest.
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

	/** Whether a tag's images come from hosts, so that no node may pull the tag. */
	public boolean isLocal(String tag, RequestContext context) {
		return isLocal(tag, context, (name) -> describe(name, this.cluster.self(), context));
	}

}
