package com.deblox.dockermod.features.updates;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCause;
import com.deblox.dockermod.base.engine.MatchedPhrases;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.storage.FullDisk;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.placement.PullPolicy;
import com.deblox.dockermod.core.projects.Lifecycle;
import com.deblox.dockermod.core.provisioning.ImageSupply;
import com.deblox.dockermod.core.rights.ImageResolver;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.server.security.RoleRights;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Updates containers: brings the image to the host of the container, and lets the node of
 * this host replace the container.
 */
public final class ContainerUpdater {

	private final UpdateTargets targets;

	private final Cluster cluster;

	private final ImageSupply.Sources images;

	private final Registries registries;

	private final RoleRights rights;

	private final ImageResolver names;

	private final Lifecycle lifecycle;

	private final UpdateHolds holds;

	private final Supplier<List<FailedUpdate>> failures;

	ContainerUpdater(UpdateTargets targets, ImageSupply.Sources images, Registries registries, RoleRights rights,
			ImageResolver names, Supplier<List<FailedUpdate>> failures, Lifecycle lifecycle, UpdateHolds holds) {
		this.holds = holds;
		this.lifecycle = lifecycle;
		this.failures = failures;
		this.names = names;
		this.targets = targets;
		this.cluster = targets.cluster();
		this.images = images;
		this.registries = registries;
		this.rights = rights;
	}

	/**
	 * Returns an updater that also uses the logins in a {@link RegistryLogins#HEADER}.
	 */
	ContainerUpdater withLogins(@Nullable String header) {
		return (header == null) ? this
				: new ContainerUpdater(this.targets, this.images,
						new Registries(this.cluster, this.registries.index(),
								this.registries.logins().withSent(header)),
						this.rights, this.names, this.failures, this.lifecycle, this.holds);
	}

	/**
	 * Checks which of the client's containers have a newer image, and changes nothing.
	 * Outdated images come first.
	 */
	List<ImageVersion> check(List<UpdateTarget> targets, RequestContext context) {
		return new ImageCheck(this.registries, this.failures.get(), context)
			.run(targets.stream().map((target) -> resolved(target, context)).toList());
	}

	/**
	 * Gives the target the full name of its image, because the name in the container can
	 * mean an image that the user has built.
	 */
	private UpdateTarget resolved(UpdateTarget target, RequestContext context) {
		String image = Objects.requireNonNullElse(this.names.find(target.image(), context.caller()), target.image());
		return new UpdateTarget(target.node(), target.id(), target.name(), image, target.imageId(), target.service(),
				target.project());
	}

	/**
	 * Updates a container with the init services and restarts that it needs, and waits
	 * until the new one runs. If it does not run, the old one runs again, and the
	 * response says why.
	 * @param change the changes: {@code image}, {@code env}, {@code spec} and
	 * {@code keepImage}. Without them, the container gets the newest image of its tag
	 * @param registryAuth the credentials for the pull, or {@code null} for those of this
	 * host
	 * @return the response of the container's node, with the id of the new container
	 */
	public NodeResponse update(DockerPath container, ObjectNode change, @Nullable String registryAuth,
			RequestContext context) {
		this.rights.checkUse(context, "update containers");
		NodeResponse.Answered inspected = NodeResponse.Answered.of(this.cluster.execute(
				UpdateTargets.inspect(container.containerReference(), context, this.images.deadlines().waiting())));
		JsonNode json = inspected.json();
		if (json == null) {
			return inspected;
		}
		UpdateTarget target = UpdateTarget.of(inspected.node(), new ContainerDetails(json));
		try (UpdatePlan plan = plan(List.of(target), change, registryAuth, context, (own, update) -> update.get())) {
			return plan.runAll(target);
		}
	}

	/**
	 * Orders the updates of some containers, and adds what their projects need.
	 * @param around runs the update of each container
	 */
	UpdatePlan plan(List<UpdateTarget> targets, ObjectNode change, @Nullable String registryAuth,
			RequestContext context, UpdatePlan.Around around) {
		return new UpdatePlan(targets, this.holds,
				new UpdateOrder(this, this.targets, this.lifecycle, change, registryAuth, context, around));
	}

	/**
	 * Brings the image of an update to the host of a container.
	 * @return whether the update will replace the container
	 * @throws DaemonError if the image is not there
	 */
	boolean prepare(UpdateTarget target, ObjectNode change, @Nullable String registryAuth, RequestContext context) {
		if (change.has("keepImage")) {
			return true;
		}
		UpdateTarget old = resolved(target, context);
		String image = this.names.resolve(change.path("image").asString(old.image()), context.caller());
		NodeResponse response = withImage(old, change, registryAuth, false, context,
				() -> send(EngineRequest.of("GET", DockerPath.of("images", image, "json"), context.privileged(),
						this.images.deadlines().waiting()), old.node()));
		JsonNode json = response.json();
		if (json == null) {
			throw new DaemonError(response.status(), "The image " + image + " is missing: " + response.errorMessage());
		}
		return !SpecChange.of(JsonMapper.shared().writeValueAsBytes(change)).isEmpty()
				|| !new ImageDetails(json).id().equals(old.imageId());
	}

	/**
	 * Lets the host of a container replace it.
	 * @param isPrepared whether the image has been pulled
	 */
	NodeResponse replace(UpdateTarget target, ObjectNode change, @Nullable String registryAuth, boolean isPrepared,
			RequestContext context) {
		// the update of another container can have replaced this one, so its id can be
		// new
		NodeResponse.Answered inspected = NodeResponse.Answered.of(this.cluster
			.execute(UpdateTargets.inspect(target.reference(), context, this.images.deadlines().waiting())));
		JsonNode json = inspected.json();
		if (json == null) {
			return inspected;
		}
		UpdateTarget old = resolved(UpdateTarget.of(inspected.node(), new ContainerDetails(json)), context);
		NodeResponse response = update(old, change, registryAuth, isPrepared, context);
		return (response.isError() && hasFullDisk(response)) ? nameFullDisk(response, old.node(), context) : response;
	}

	/** A pull names no cause. */
	private static boolean hasFullDisk(NodeResponse error) {
		Optional<ErrorCause> cause = (error instanceof NodeResponse.Answered answer)
				? ErrorCause.of(answer.toResponse()) : Optional.empty();
		return cause.map(ErrorCause.FULL_DISK::equals)
			.orElseGet(
					() -> FullDisk.isCause(error.errorMessage().split(Pattern.quote(MatchedPhrases.LAST_LINES), 2)[0]));
	}

	private NodeResponse nameFullDisk(NodeResponse response, NodeName node, RequestContext context) {
		JsonNode info = this.cluster
			.executeOn(List.of(node),
					EngineRequest.of("GET", DockerPath.of("info"), context.privileged(),
							this.images.deadlines().quick()))
			.getFirst()
			.json();
		String folder = (info != null && context.caller().isAdmin()) ? info.path("DockerRootDir").asString("Docker")
				: "Docker";
		return NodeResponse.Answered
			.of(EngineResponse.error(node, response.status(), FullDisk.explain(response.errorMessage(), node, folder)));
	}

	private NodeResponse update(UpdateTarget old, ObjectNode change, @Nullable String registryAuth, boolean isPrepared,
			RequestContext context) {
		EngineRequest recreate = EngineRequest
			.of("POST", DockerPath.of("containers", old.id(), "recreate"), context, this.images.deadlines().waiting())
			.withBody(JsonMapper.shared().writeValueAsBytes(change));
		if (change.has("keepImage")) {
			return send(recreate, old.node());
		}
		return withImage(old, change, registryAuth, isPrepared, context, () -> send(recreate, old.node()));
	}

	private NodeResponse withImage(UpdateTarget old, ObjectNode change, @Nullable String registryAuth,
			boolean isPrepared, RequestContext context, Supplier<NodeResponse> request) {
		String image = this.names.resolve(change.path("image").asString(old.image()), context.caller());
		PullPolicy pull = isPrepared ? PullPolicy.NEVER
				: (change.has("image") || !(change.has("env") || change.has("spec"))) ? pull(image, old.node(), context)
						: pullIfMissing(old, context);
		String login = (registryAuth == null && pull != PullPolicy.NEVER) ? login(image, old, context.caller())
				: registryAuth;
		JsonNode answer = (pull != PullPolicy.NEVER) ? askForPlatform(old, context).json() : null;
		String platform = (answer != null) ? answer.path("platform").stringValue(null) : null;
		return this.images.supply(new CreateOrder(JsonNodeFactory.instance.objectNode().put("Image", image), null, null,
				pull, old.node(), null, platform, null, login, context), old.node(), request);
	}

	private NodeResponse askForPlatform(UpdateTarget old, RequestContext context) {
		return send(EngineRequest.of("GET", DockerPath.of("containers", old.id(), "platform"), context.privileged(),
				this.images.deadlines().waiting()), old.node());
	}

	/**
	 * A change that keeps the image name needs no pull, unless somebody has removed the
	 * tag.
	 */
	private PullPolicy pullIfMissing(UpdateTarget old, RequestContext context) {
		return this.registries.inspect(old.image(), List.of(old.node()), context).isEmpty() ? PullPolicy.MISSING
				: PullPolicy.NEVER;
	}

	private PullPolicy pull(String image, NodeName node, RequestContext context) {
		String tag = UpdateTarget.tagOf(image);
		if (tag == null) {
			return image.contains("@") ? PullPolicy.MISSING : PullPolicy.NEVER;
		}
		return this.registries.isLocal(tag, context, (name) -> this.registries.describe(name, node, context))
				? PullPolicy.NEVER : PullPolicy.ALWAYS;
	}

	/**
	 * Finds the login for a pull. A user gets the host's credentials only for the tag
	 * that the container already has. That is safe: users tag images only in their own
	 * paths, so somebody with credentials has brought any other tag into the cluster.
	 */
	private @Nullable String login(String image, UpdateTarget old, Caller caller) {
		String tag = old.tag();
		return (caller.isAdmin() || (tag != null && tag.equals(UpdateTarget.tagOf(image))))
				? this.registries.logins().find(image) : this.registries.logins().findSent(image);
	}

	private NodeResponse send(EngineRequest request, NodeName node) {
		return this.cluster.executeOn(List.of(node), request).getFirst();
	}

}
