package com.deblox.dockermod.core.provisioning;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.images.ImageIndex;
import com.deblox.dockermod.core.images.ImageTagFilter;
import com.deblox.dockermod.core.images.SpecImages;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.placement.PullPolicy;
import com.deblox.dockermod.core.routing.FanOut;
import com.deblox.dockermod.core.routing.OperationDeadlines;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Provides an image of one order on its nodes: from a registry, or else from another
 * node. For each node, it checks, pulls and copies at most once. It also provides the
 * images that the container mounts. Thread-safe.
 */
public final class ImageSupply {

	/** The maximum number of source nodes that a copy tries. */
	private static final int MAX_SOURCES = 2;

	private static final int NOT_FOUND = 404;

	private final CreateOrder order;

	private final String image;

	private final Sources sources;

	private final SingleFlight<NodeName, NodeResponse> ensured = new SingleFlight<>();

	private final SingleFlight<NodeName, NodeResponse> copied = new SingleFlight<>();

	private final Set<NodeResponse> failedPulls = ConcurrentHashMap.newKeySet();

	/** The responses of the nodes to inspecting the image. */
	private final Map<NodeName, NodeResponse> found = new HashMap<>();

	/** The ids of copies on the nodes that do not know the image by its name. */
	private final Map<NodeName, String> ids = new ConcurrentHashMap<>();

	/** The nodes for whose platform neither a host nor a registry has the image. */
	private final Set<NodeName> foreign = ConcurrentHashMap.newKeySet();

	private final List<ImageSupply> mounted;

	ImageSupply(CreateOrder order, Sources sources) {
		this(order, order.request().image(), sources,
				SpecImages.mounted(order.spec())
					.stream()
					.map((image) -> new ImageSupply(order, image, sources, List.of()))
					.toList());
	}

	private ImageSupply(CreateOrder order, String image, Sources sources, List<ImageSupply> mounted) {
		this.order = order;
		this.image = image;
		this.sources = sources;
		this.mounted = mounted;
	}

	/**
	 * Waits until a node has the image, as the pull policy of the order demands, and the
	 * images that the container mounts.
	 * @return the error, or {@code null} if the create can start
	 */
	@Nullable NodeResponse ensure(NodeName node) {
		for (ImageSupply mount : this.mounted) {
			NodeResponse missing = mount.ensured.get(node, () -> mount.copyIfNeeded(node));
			if (missing != null) {
				return missing;
			}
		}
		return (policy() == PullPolicy.NEVER || this.image.isEmpty()) ? null
				: this.ensured.get(node, () -> pullIfNeeded(node));
	}

	/**
	 * A client that gets a 404 for a new container pulls the container's own image, so a
	 * missing mount needs another status.
	 */
	private @Nullable NodeResponse copyIfNeeded(NodeName node) {
		NodeResponse found = this.sources.fanOut().askOne(node, inspect());
		NodeResponse missing = (found.status() == NOT_FOUND) ? copyTo(node, found) : found.isError() ? found : null;
		return (missing == null || missing.status() != NOT_FOUND) ? missing
				: new NodeResponse.Failed(node, new EngineException(ErrorCode.BAD_REQUEST, node,
						"The container mounts the image " + this.image + ", and no host has it: pull it first"));
	}

	/**
	 * Names the images in a create spec as a node knows them.
	 * @param spec the spec as all nodes get it
	 */
	byte[] named(byte[] spec, NodeName node) {
		Map<String, String> names = new HashMap<>();
		Stream.concat(Stream.of(this), this.mounted.stream())
			.forEach((supply) -> names.put(supply.image, supply.ids.getOrDefault(node, supply.image)));
		JsonNode copy = names.entrySet().stream().allMatch((name) -> name.getKey().equals(name.getValue())) ? null
				: JsonMapper.shared().readTree(spec);
		return (copy != null && SpecImages.replace(copy, (name) -> names.getOrDefault(name, name)))
				? JsonMapper.shared().writeValueAsBytes(copy) : spec;
	}

	/** Returns those of the nodes that have the image. */
	synchronized List<NodeName> holders(List<NodeName> nodes) {
		List<NodeName> unknown = nodes.stream().filter((node) -> !this.found.containsKey(node)).toList();
		for (NodeResponse response : find(unknown)) {
			NodeName node = response.node();
			if (node != null) {
				this.found.put(node, response);
			}
		}
		return nodes.stream().filter((node) -> hasAnswered(node, (response) -> !response.isError())).toList();
	}

	private boolean hasAnswered(NodeName node, Predicate<NodeResponse> expected) {
		NodeResponse response = this.found.get(node);
		return response != null && expected.test(response);
	}

	/**
	 * Returns the error if the image exists, and its only holders did not answer; or
	 * {@code null}.
	 * @param node the node that lacks the image
	 */
	private synchronized @Nullable EngineException holderUnavailable(NodeName node) {
		return this.sources.index()
			.onlyHolders(this.image)
			.stream()
			.filter((holder) -> !holder.equals(node) && this.sources.nodes().find(holder) != null
					&& !hasAnswered(holder, (response) -> response.status() == NOT_FOUND))
			.findFirst()
			.map((holder) -> ImageTagFilter.holderUnavailable(this.image, holder))
			.orElse(null);
	}

	private List<NodeResponse> find(List<NodeName> nodes) {
		return this.sources.fanOut()
			.find(nodes, inspect().withPath(ImageDetails.withManifests(this.image)),
					(this.order.asked() != null) ? this.sources.deadlines().waiting() : null);
	}

	boolean isOn(NodeName node) {
		return !holders(List.of(node)).isEmpty();
	}

	/** Whether a node that lacks the image asks a registry for it. */
	boolean canPull() {
		return switch (policy()) {
			case NEVER -> false;
			case MISSING -> !this.sources.index().isLocal(this.image);
			case ALWAYS -> true;
		};
	}

	/** Checks, without a copy, whether another node can provide the image. */
	void checkCopy(NodeName node) {
		List<NodeName> others = this.sources.nodes().up().stream().filter((other) -> !other.equals(node)).toList();
		if (holders(others).isEmpty()) {
			EngineException holderUnavailable = holderUnavailable(node);
			throw (holderUnavailable != null) ? holderUnavailable
					: new EngineException(ErrorCode.NOT_FOUND, null, "No such image: " + this.image);
		}
	}

	/** Whether a create failed because its node lacks the image, and cannot pull it. */
	boolean isMissing(NodeResponse response) {
		return response instanceof NodeResponse.Answered answered
				&& (this.failedPulls.contains(answered) || (answered.status() == NOT_FOUND
						&& answered.errorMessage().toLowerCase(Locale.ROOT).startsWith("no such image")));
	}

	/**
	 * Copies the image to a node from another one. An image that is named by its digest
	 * comes from its registry if possible: a copy does not keep the digest.
	 * @param missing the error of the node that lacks the image
	 * @return the error of the copy, or the given one if no node has the image, or
	 * {@code null} if the node has the image now
	 */
	@Nullable NodeResponse copyTo(NodeName node, NodeResponse missing) {
		return this.copied.get(node, () -> {
			if (this.image.contains("@") && this.order.pull() == PullPolicy.NEVER
					&& !ImageReference.isPrivate(this.image)
					&& PullResponse.failureOf(this.sources.fanOut().askOne(node, pull())) == null) {
				return null;
			}
			return copyFromHolder(node, missing);
		});
	}

	private @Nullable NodeResponse copyFromHolder(NodeName node, NodeResponse missing) {
		EngineException failure = null;
		List<NodeName> others = new ArrayList<>(this.sources.nodes().up());
		others.remove(node);
		// a deploy builds on this host, which may have read the layers for another target
		others.sort(Comparator.comparing((other) -> !other.equals(this.sources.nodes().self())));
		for (int i = 0; i < MAX_SOURCES; i++) {
			List<ImageHolder> holders = describe(others);
			NodeName source = holders.stream()
				.filter((holder) -> holder.suits(engineOf(node)))
				.min(Comparator.comparing((holder) -> holder.image().isPartial()))
				.map(ImageHolder::node)
				.orElse(null);
			if (source == null) {
				if (failure == null && !holders.isEmpty()) {
					return pullOwnPlatform(node, holders.getFirst(), missing);
				}
				break;
			}
			others.remove(source);
			ImageCopier.Copy copy = this.sources.copies().copy(nameAt(source), source, node, this.order.context());
			failure = copy.failure();
			if (failure == null || hasArrived(node)) {
				if (copy.id() != null) {
					this.ids.put(node, copy.id());
				}
				this.ensured.forget(node);
				return null;
			}
		}
		failure = (failure != null) ? failure : holderUnavailable(node);
		return (failure != null) ? new NodeResponse.Failed(node, failure) : missing;
	}

	private synchronized List<ImageHolder> describe(List<NodeName> nodes) {
		return holders(nodes).stream()
			.flatMap((node) -> Stream.ofNullable(Objects.requireNonNull(this.found.get(node)).json())
				.map((json) -> new ImageHolder(node, engineOf(node), new ImageDetails(json))))
			.toList();
	}

	private @Nullable DaemonInfo engineOf(NodeName name) {
		Node node = this.sources.nodes().find(name);
		return (node != null) ? node.engine() : null;
	}

	/**
	 * Pulls in place of a copy, because the other hosts have the image only for their own
	 * platform.
	 */
	private @Nullable NodeResponse pullOwnPlatform(NodeName node, ImageHolder other, NodeResponse missing) {
		String reason = "";
		String tag = ImageReference.toTag(this.image);
		if (tag != null && !ImageReference.isPrivate(tag) && !DockerFormat.isIdOrBeginning(this.image)
				&& this.sources.index().onlyHolders(tag).isEmpty()) {
			NodeResponse failure = this.failedPulls.contains(missing) ? missing
					: PullResponse.failureOf(this.sources.fanOut().askOne(node, pull()));
			if (failure == null) {
				return null;
			}
			reason = ", and its pull failed (" + failure.errorMessage() + ")";
		}
		this.foreign.add(node);
		return new NodeResponse.Failed(node,
				new EngineException(ErrorCode.NOT_COPIED, node,
						"The image " + this.image + " on " + other.node() + " is for " + other.image().platform()
								+ ", which " + node + " cannot run" + reason
								+ ": push an image for both platforms to a registry, or choose another node"));
	}

	/** Whether a node has got no copy, because the image is for another platform. */
	boolean isForeignTo(NodeName node) {
		return this.foreign.contains(node);
	}

	/**
	 * Returns the response to a request after a copy. If the image is still missing, a
	 * 404 would make the client pull an unrelated one.
	 */
	NodeResponse afterCopy(NodeName node, NodeResponse response) {
		return isMissing(response) ? new NodeResponse.Failed(node, ImageCopier.notRecognized(this.image, node))
				: response;
	}

	/**
	 * Asks again after a failed copy, because a client can have given the name to a newer
	 * image meanwhile, on any node.
	 */
	private synchronized boolean hasArrived(NodeName node) {
		this.found.clear();
		return isOn(node);
	}

	/** A copy without a name would belong to no user. */
	private String nameAt(NodeName source) {
		return this.order.caller().isAdmin() ? this.image
				: Objects.requireNonNullElse(this.sources.index().tagOf(this.image, source), this.image);
	}

	/** Lets the next copy start afresh, with the nodes that have the image then. */
	synchronized void forgetCopy(NodeName node) {
		this.found.clear();
		this.copied.forget(node);
	}

	private @Nullable NodeResponse pullIfNeeded(NodeName node) {
		if (this.order.pull() == PullPolicy.MISSING) {
			NodeResponse found = this.sources.fanOut().askOne(node, inspect());
			if (found.status() != NOT_FOUND) {
				return found.isError() ? found : null;
			}
			if (this.sources.index().isLocal(this.image)) {
				// a registry can have an unrelated image of this name
				return found;
			}
		}
		NodeResponse failure = PullResponse.failureOf(this.sources.fanOut().askOne(node, pull()));
		if (failure != null && this.order.pull() == PullPolicy.MISSING) {
			this.failedPulls.add(failure);
		}
		return failure;
	}

	/** No registry has the images of users. */
	private PullPolicy policy() {
		return ImageReference.isPrivate(this.image) ? PullPolicy.NEVER : this.order.pull();
	}

	/** Only its host knows whether a user may read the image that has an id. */
	private EngineRequest inspect() {
		boolean isNamed = ImageReference.toTag(this.image) != null && !DockerFormat.isIdOrBeginning(this.image);
		return EngineRequest.of("GET", DockerPath.of("images", this.image, "json"),
				isNamed ? this.order.context().privileged() : this.order.context(), this.sources.deadlines().quick());
	}

	private EngineRequest pull() {
		ImageReference reference = ImageReference.parse(this.image);
		EngineRequest pull = EngineRequest.of("POST",
				DockerPath.of("images", "create")
					.with("fromImage", reference.name())
					.with("tag", reference.tag())
					.with("platform", this.order.platform()),
				this.order.context(), this.sources.deadlines().pull());
		String credentials = this.order.registryAuth();
		return (credentials != null) ? pull.withHeader(EngineRequest.REGISTRY_AUTH, credentials) : pull;
	}

	/**
	 * The sources of images, the same for all orders.
	 *
	 * @param index tells which images were created in the cluster
	 */
	public record Sources(ImageIndex index, Nodes nodes, FanOut fanOut, OperationDeadlines deadlines,
			ImageCopier copies) {

		/**
		 * Provides the image of an order on a node, and sends a request that needs it.
		 * @param order names the image, and whether to pull it
		 * @param request sends the request; it runs again after a copy of the image
		 * @return its response, or the reason why the image is missing
		 */
		public NodeResponse supply(CreateOrder order, NodeName node, Supplier<NodeResponse> request) {
			ImageSupply supply = new ImageSupply(order, this);
			NodeResponse response = Objects.requireNonNullElseGet(supply.ensure(node), request);
			return supply.isMissing(response) ? Objects.requireNonNullElseGet(supply.copyTo(node, response),
					() -> supply.afterCopy(node, request.get())) : response;
		}

	}

}
