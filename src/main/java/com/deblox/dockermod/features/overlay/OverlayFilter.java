package com.deblox.dockermod.features.overlay;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.client.Refusal;
import com.deblox.dockermod.base.engine.ApiVersion;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.networks.ChosenAddresses;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.OverlayHost;
import com.deblox.dockermod.core.networks.OverlayProperties;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates the networks and containers of overlays at their host, and answers the requests
 * of other nodes about overlays. A change is in the kernel and on its way to the
 * neighbours before the client has the response.
 */
public final class OverlayFilter implements EngineFilter {

	private static final Set<String> CHANGES = Set.of("POST /containers/{id}/start", "POST /containers/{id}/stop",
			"POST /containers/{id}/restart", "POST /containers/{id}/rename", "DELETE /containers/{id}");

	private static final Set<String> OTHERS = Set.of("GET /containers/json", "GET /system/df",
			"GET /containers/{id}/json", "POST /containers/create", "POST /networks/create", "DELETE /networks/{id}",
			"POST /networks/{id}/connect", "POST /networks/{id}/disconnect", "GET /networks/overlay/host",
			"GET /networks/overlay/report");

	private static final Map<String, List<String>> JSON = Map.of("Content-Type", List.of("application/json"));

	private static final Duration LINK_TIME = Duration.ofSeconds(10);

	private static final Duration NAME_TIME = Duration.ofSeconds(1);

	private final Overlays overlays;

	private final Attachments attachments;

	private final OverlayCheck check;

	private final OverlayProperties properties;

	private final NameMasks masks;

	private final LastingAddresses addresses;

	private final ChosenAddresses chosen;

	private final PathWatch paths;

	private final LocalSegments local;

	private final NodeName self;

	/**
	 * Held while this node creates an overlay, because the daemon shows the network
	 * before the node knows that it is an overlay.
	 */
	private final ReentrantLock creation = new ReentrantLock();

	OverlayFilter(Overlays overlays, Attachments attachments, OverlayCheck check, OverlayProperties properties,
			NameMasks masks, LastingAddresses addresses, ChosenAddresses chosen, PathWatch paths) {
		this.paths = paths;
		this.addresses = addresses;
		this.chosen = chosen;
		this.overlays = overlays;
		this.attachments = attachments;
		this.check = check;
		this.properties = properties;
		this.masks = masks;
		this.local = attachments.local();
		this.self = attachments.directory().self();
	}

	@Override
	public boolean concerns(Operation operation) {
		return OTHERS.contains(operation.name()) || CHANGES.contains(operation.name());
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		return switch (request.operation().name()) {
			// also on a host without overlays: a stopped container can outlive its own
			case "GET /containers/{id}/json" ->
				ChosenAddresses.hide(MaskLinks.hide(Aliases.show(next.execute(request))));
			case "GET /containers/json", "GET /system/df" -> list(request, next);
			case "POST /containers/{id}/start", "POST /containers/{id}/restart" -> start(request, next);
			case "POST /containers/create" -> createContainer(ChosenAddresses.withoutMarks(request), next);
			case "POST /networks/create" -> createNetwork(request, next);
			case "DELETE /networks/{id}" -> removeNetwork(request, next);
			case "POST /networks/{id}/connect", "POST /networks/{id}/disconnect" ->
				connect(ChosenAddresses.withoutMarks(request), next);
			case "GET /networks/overlay/host" ->
				EngineResponse.json(this.self, this.check.describe(networksIn(request), request));
			case "GET /networks/overlay/report" -> report(request);
			default -> publish(request.path().containerReference(), false, next.execute(request));
		};
	}

	private EngineResponse list(EngineRequest request, Engine next) {
		boolean hasNone = this.local.networks().isEmpty() && !isUnsure() && !this.chosen.hasAny();
		return hasNone ? next.execute(request) : this.chosen.hideInList(next.execute(request), request);
	}

	private static Set<String> networksIn(EngineRequest request) {
		return Set.copyOf(List.of(Objects.toString(request.path().parameter(OverlayHost.NETWORKS), "").split(",", -1)));
	}

	private EngineResponse report(EngineRequest request) {
		ReportStream report = this.overlays.follow(networksIn(request));
		return (report != null) ? new EngineResponse(this.self, 200, JSON, report, report::close)
				: EngineResponse.error(this.self, 503, this.self + " has not read the networks of its daemon yet");
	}

	private EngineResponse createNetwork(EngineRequest request, Engine next) {
		JsonNode sent = DockerFormat.readLeniently(request.body());
		Overlay overlay = Overlay.of(sent);
		if (overlay == null || !(sent instanceof ObjectNode spec)) {
			return next.execute(request);
		}
		String name = new NetworkDetails(spec).exactName();
		this.creation.lock();
		try {
			String failure = refuse(overlay, name, request);
			if (failure == null) {
				overlay.writeSettings(spec);
				EngineResponse response = next.execute(request.withBody(JsonMapper.shared().writeValueAsBytes(spec)));
				failure = response.isError() ? null : awaitNetworks().get(overlay.id());
				if (failure == null) {
					return response;
				}
				response.close();
				removeNetwork(EngineRequest.of("DELETE", DockerPath.of("networks", overlay.id()), request.context(),
						Deadline.in(LINK_TIME)), next)
					.close();
			}
			return EngineResponse.error(this.self, 403,
					this.self + " cannot have the spread network " + name + ": " + failure);
		}
		catch (EngineException ex) {
			// read the networks again, because the daemon may have created this one
			this.local.missed();
			throw ex;
		}
		finally {
			this.creation.unlock();
		}
	}

	/**
	 * Returns the reason why this host cannot have an overlay, or {@code null}. Checks
	 * the addresses again, because this host must not trust a label.
	 */
	private @Nullable String refuse(Overlay overlay, String name, EngineRequest request) {
		if (!request.caller().isAdmin()
				&& this.properties.ranges().stream().noneMatch((range) -> range.contains(overlay.subnet()))) {
			return "its subnet is not in dockermod.overlay.subnets: give this setting the same value on all nodes";
		}
		if (this.attachments.directory().copies(name, overlay.id()).containsValue(overlay)) {
			return "another host has the addresses " + overlay.addresses() + ": try again";
		}
		return this.check.describe(Set.of(overlay.id()), request).refuse(overlay);
	}

	/** Waits until the kernel has the daemon's networks, and returns the failures. */
	private Map<String, String> awaitNetworks() {
		this.local.readNetworks();
		this.overlays.awaitChanges(LINK_TIME);
		return this.overlays.failures();
	}

	private EngineResponse removeNetwork(EngineRequest request, Engine next) {
		boolean isOverlay = this.local.find(request.path().segments().get(1)) != null;
		EngineResponse response = next.execute(request);
		if (isOverlay && !response.isError()) {
			this.local.missed();
			this.overlays.awaitChanges(LINK_TIME);
		}
		return response;
	}

	/** Whether the daemon can have an overlay that this node does not know yet. */
	private boolean isUnsure() {
		return this.creation.isLocked() || !this.local.isLoaded();
	}

	/** Finds the overlays among some networks. Most hosts answer from memory. */
	private List<LocalNetwork> findOverlays(Collection<String> references) {
		if (isUnsure() && !ContainerEntry.PREDEFINED_NETWORKS.containsAll(references)) {
			this.local.readNetworks();
		}
		return references.stream().map(this.local::find).filter(Objects::nonNull).distinct().toList();
	}

	private EngineResponse createContainer(EngineRequest request, Engine next) {
		if ((this.local.networks().isEmpty() && !isUnsure())
				|| !(DockerFormat.readLeniently(request.body()) instanceof ObjectNode spec)) {
			return next.execute(request);
		}
		List<LocalNetwork> networks = findOverlays(new CreateRequest(spec).networks());
		if (networks.isEmpty() && ApiVersion.connectsLater(request.path().version())) {
			// this client connects its networks later, but only a create can set name
			// servers, so use all overlays of the project
			String project = LocalNetwork.projectOf(new CreateRequest(spec));
			networks = this.local.networks()
				.stream()
				.filter((network) -> !project.isEmpty() && network.project().equals(project))
				.toList();
		}
		if (networks.isEmpty()) {
			return next.execute(request);
		}
		networks.forEach(this::join);
		List<String> warnings = new ArrayList<>(this.attachments.changeContainer(spec, networks));
		String name = DockerFormat.withoutSlash(Objects.toString(request.path().parameter("name"), ""));
		networks.forEach((network) -> warnings.addAll(this.masks.findWarnings(name, spec, network)));
		NodeResponse.Answered created = NodeResponse.Answered
			.of(this.addresses.give(new Applicant(name, new CreateRequest(spec)), this.attachments.endpointsOf(spec),
					() -> send(request, spec, next)));
		return publish(Objects.toString(created.createdId(), ""), true,
				DockerFormat.withWarnings(created.toResponse(), warnings));
	}

	/** Waits for the links of a network, and refuses a first container without a path. */
	private void join(LocalNetwork network) {
		this.overlays.awaitLinks(network);
		boolean isFirst = this.local.containers()
			.values()
			.stream()
			.noneMatch((one) -> one.endpoints().containsKey(network.id()));
		String reason = isFirst ? this.paths.refuse(network) : null;
		if (reason != null) {
			throw new EngineException(ErrorCode.CONFLICT, this.self,
					this.self + " cannot have a container of the network " + network.name() + ", because " + reason);
		}
	}

	private EngineResponse start(EngineRequest request, Engine next) {
		String container = request.path().containerReference();
		this.masks.beforeStart(container, next);
		return publish(container, false, this.addresses.explain(next.execute(request)));
	}

	private EngineResponse connect(EngineRequest request, Engine next) {
		LocalNetwork network = findOverlays(List.of(request.path().segments().get(1))).stream()
			.findFirst()
			.orElse(null);
		if (!(DockerFormat.readLeniently(request.body()) instanceof ObjectNode body)) {
			return next.execute(request);
		}
		boolean connects = request.path().segments().getLast().equals("connect");
		if (connects && network != null) {
			join(network);
			this.attachments.changeEndpoint(body.path("EndpointConfig"), network);
		}
		boolean hasMasks = connects && this.masks.beforeConnect(request.path().segments().get(1), body, next);
		if (network == null && !hasMasks) {
			return next.execute(request);
		}
		String reference = body.path("Container").asString("");
		ContainerDetails container = (connects && network != null && !reference.isEmpty())
				? EngineClient.ofNode(next, LINK_TIME).onRefusal(Refusal.BROKE_OFF).find(reference) : null;
		if (network == null || container == null || container.endpoints().has(network.name())) {
			// the daemon does not change an endpoint in a second connect
			return publish(reference, true, send(request, body, next));
		}
		EngineResponse response = this.addresses.give(new Applicant(container.name(), container),
				Map.of(network, Attachments.objectIn(body, "EndpointConfig")), () -> send(request, body, next));
		// its address can be one that was fixed before, or the other way round
		this.chosen.retain((id) -> !id.equals(container.id()));
		return publish(container.id(), true, this.addresses.explain(response));
	}

	private static EngineResponse send(EngineRequest request, ObjectNode body, Engine next) {
		return next.execute(request.withBody(JsonMapper.shared().writeValueAsBytes(body)));
	}

	/**
	 * Publishes the change of a container before the response. If the request names it
	 * other than by its full id, the daemon's events report it instead.
	 */
	private EngineResponse publish(String container, boolean isInOverlay, EngineResponse response) {
		if (!response.isError() && DockerFormat.isId(container) && (isInOverlay || this.local.has(container))) {
			this.local.refresh(container);
			this.overlays.awaitChanges(NAME_TIME);
		}
		return response;
	}

}
