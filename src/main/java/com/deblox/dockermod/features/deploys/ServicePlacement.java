package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.ComposeText;
import com.deblox.dockermod.base.formats.ComposeVolume;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.placement.Assignments;
import com.deblox.dockermod.core.placement.ContainerNeeds;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.placement.Placement;
import com.deblox.dockermod.core.placement.PullPolicy;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.provisioning.OverlayPlanner;
import com.deblox.dockermod.core.routing.PlaceClaims;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.plan.DeployPlan;
import com.deblox.dockermod.features.deploys.plan.DeployStep;
import com.deblox.dockermod.features.helpers.DataHosts;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Asks the placement where the rules of a service send it, before it has a container. */
public record ServicePlacement(Placement placement, ResourceIndex resources, DataHosts hosts, PlaceClaims claims,
		OverlayPlanner overlays) {

	/**
	 * Returns the host that the rules choose, which is the home if they allow it, or
	 * none.
	 */
	public List<NodeName> hostsFor(JsonNode service, NodeName home, RequestContext context) {
		ObjectNode spec = rulesOf(service);
		// a folder ties it to that host unless a rule forbids that, as a home does
		spec.putObject("HostConfig").putArray("Binds").add("/:/host");
		try (Assignments found = this.placement.preview(orderOf(spec, home, context))) {
			return List.copyOf(found.nodes());
		}
	}

	/**
	 * Returns the host to which its rules and its data tie a service, with the reason, if
	 * the service would miss other containers there.
	 */
	Map<NodeName, String> findCutOff(ComposeService service, ComposeModel model, ProjectId project) {
		ObjectNode spec = rulesOf(service.json());
		ObjectNode labels = spec.withObjectProperty("Labels").put(Labels.PROJECT, project.name());
		if (!project.owner().isEmpty()) {
			labels.put(Caller.OWNER, project.owner());
		}
		ObjectNode endpoints = spec.putObject("NetworkingConfig").putObject("EndpointsConfig");
		service.networks()
			.forEach((key) -> endpoints.putObject(ComposeText.of(model.entry("networks", key).path("name"))));
		spec.putObject("HostConfig").put("NetworkMode", endpoints.propertyNames().stream().findFirst().orElse("none"));
		addVolumes(spec, service, model);
		return this.placement.previewCutOff(orderOf(spec, project.home(), RequestContext.ofNode()), project.home());
	}

	/**
	 * Returns the reason why its constraints or its existing volumes keep a service from
	 * a host, or {@code null}. The containers that an affinity names may not exist yet.
	 */
	@Nullable String refuse(ComposeService service, ComposeModel model, NodeName host) {
		ObjectNode spec = rulesOf(service.json());
		spec.withArrayProperty("Env").removeIf((variable) -> !variable.asString("").startsWith("constraint:"));
		spec.withObjectProperty("Labels").retain(ContainerNeeds.CONSTRAINTS);
		addVolumes(spec, service, model);
		try (Assignments found = this.placement
			.preview(new CreateOrder(spec, null, null, PullPolicy.NEVER, host, null, RequestContext.ofNode()))) {
			return found.nodes().isEmpty() ? found.refusals().get(host) : null;
		}
	}

	private void addVolumes(ObjectNode spec, ComposeService service, ComposeModel model) {
		ArrayNode binds = spec.withObjectProperty("HostConfig").putArray("Binds");
		volumesOf(service, model).filter((volume) -> !holders(volume).isEmpty())
			.forEach((volume) -> binds.add(volume.name() + ":/" + binds.size()));
	}

	/** Returns the named volumes of a service, without those of the project's files. */
	static Stream<ComposeVolume> volumesOf(ComposeService service, ComposeModel model) {
		return service.mounts()
			.filter((mount) -> mount.isVolume() && mount.hasSource())
			.map((mount) -> model.volume(mount.source()))
			.filter((volume) -> !volume.key().endsWith(FileVolume.KEY));
	}

	/**
	 * Keeps the fixed addresses of a project out of the shares that hosts get while its
	 * containers are created.
	 */
	void reserveAddresses(DeployPlan plan, RequestContext context) {
		Caller caller = context.caller();
		for (ProjectNetwork network : ProjectNetwork.allOf(plan.model())) {
			if (!network.addresses().isEmpty() && (caller.isAdmin()
					|| !this.resources.nodes(ResourceEntry.Kind.NETWORK, network.name(), caller).isEmpty())) {
				this.overlays.reserve(network.spec(caller), network.addresses(), plan.project().home(), context);
			}
		}
	}

	/** Without a count, it would pass for the replacement of a removed container. */
	private static CreateOrder orderOf(ObjectNode spec, NodeName home, RequestContext context) {
		return new CreateOrder(spec, null, 1, PullPolicy.NEVER, null, home, null, null, null, context);
	}

	private static ObjectNode rulesOf(JsonNode service) {
		ObjectNode spec = JsonNodeFactory.instance.objectNode();
		service.path("environment")
			.forEachEntry((key, value) -> spec.withArrayProperty("Env").add(key + "=" + ComposeText.of(value)));
		service.path("labels").forEachEntry((key, value) -> {
			if (key.startsWith("com.docker.swarm.") || key.equals(Labels.FAILOVER_POLICY)) {
				spec.withObjectProperty("Labels").put(key, ComposeText.of(value));
			}
		});
		return spec;
	}

	/**
	 * Creates the new volumes of the services that cannot run on the home, where compose
	 * would create them.
	 */
	void createVolumes(DeployPlan plan, RequestContext context) {
		NodeName home = new NodeName(plan.project().node());
		for (String name : plan.services(DeployStep.Action.CREATE, DeployStep.Action.RECREATE)) {
			JsonNode service = plan.model().entry("services", name);
			List<ComposeVolume> volumes = plan.model()
				.service(name)
				.mounts()
				.filter(ComposeMount::hasSource)
				.map((mount) -> plan.model().volume(mount.source()))
				.toList();
			List<ComposeVolume> missing = volumes.stream().distinct().filter(this::isNewAndPlain).toList();
			missing.forEach((volume) -> releaseIfRemoved(volume.name(), context));
			if (!missing.isEmpty()) {
				NodeName preferred = volumes.stream()
					.filter((volume) -> !volume.key().endsWith(FileVolume.KEY))
					.flatMap((volume) -> holders(volume).stream())
					.findFirst()
					.orElse(home);
				hostsFor(service, home, context.privileged()).stream()
					.filter((host) -> !host.equals(home))
					.flatMap((any) -> hostsFor(service, preferred, context.privileged()).stream())
					.forEach((host) -> missing.forEach((volume) -> this.hosts.open(host, context.privileged())
						.client()
						.createVolume(specOf(volume, plan))));
			}
		}
	}

	/**
	 * The claim of a new volume outlives its removal at the daemon by some seconds, and
	 * would draw the whole project away from its home.
	 */
	private void releaseIfRemoved(String volume, RequestContext context) {
		NodeName claimed = this.claims.find(PlaceClaims.Kind.VOLUME, volume);
		if (claimed != null && this.hosts.nodes().up().contains(claimed)
				&& this.hosts.open(claimed, context.privileged()).client().findVolume(volume) == null) {
			this.claims.release(PlaceClaims.Kind.VOLUME, volume);
		}
	}

	private Set<NodeName> holders(ComposeVolume volume) {
		return this.resources.nodes(ResourceEntry.Kind.VOLUME, volume.name());
	}

	/**
	 * Any other volume is left to compose, whose request the hosts check against the
	 * client's rights.
	 */
	boolean isNewAndPlain(ComposeVolume volume) {
		String name = volume.name();
		return volume.isCreatedByCompose() && volume.driver().equals("local") && volume.options().isEmpty()
				&& Stream.concat(Stream.of(name), volume.labels().keySet().stream())
					.noneMatch((word) -> word.contains("dockermod") || word.startsWith("com.docker."))
				&& !DockerFormat.isId(name) && holders(volume).isEmpty();
	}

	private static ObjectNode specOf(ComposeVolume volume, DeployPlan plan) {
		ObjectNode spec = JsonNodeFactory.instance.objectNode().put("Name", volume.name());
		ObjectNode labels = spec.putObject("Labels");
		volume.labels().forEach(labels::put);
		labels.put(Labels.PROJECT, plan.project().name())
			.put("com.docker.compose.volume", volume.key())
			.put(Labels.HOME, plan.project().node());
		if (!plan.project().owner().isEmpty()) {
			labels.put(Caller.OWNER, plan.project().owner());
		}
		return spec;
	}

}
