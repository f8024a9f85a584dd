package com.deblox.dockermod.core.rights;

import java.util.Set;

import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static com.deblox.dockermod.core.rights.AllowedFields.FLAG;

/**
 * The networks of this host as a user sees them.
 */
record UserNetworks(UserObjects objects, UserLists lists) {

	/** Other options can open the host's own network. */
	private static final Set<String> OPTIONS = Set.of("com.docker.network.driver.mtu",
			"com.docker.network.bridge.enable_icc");

	/** Cuts an internal network off from its host, too, as for the copy of a backup. */
	private static final String NO_GATEWAY = "com.docker.network.bridge.inhibit_ipv4";

	EngineResponse execute(EngineRequest request) {
		Engine engine = this.objects.engine();
		return switch (request.operation().name()) {
			case "GET /networks" -> this.lists.networks(request);
			case "POST /networks/create" -> create(request);
			case "POST /networks/prune" ->
				engine.execute(UserObjects.onlyOf(UserObjects.pruned(request), request).write());
			case "GET /networks/{id}" -> {
				JsonNode network = find(request);
				yield this.objects.answer(200, isOwn(network, request) ? withOwnContainers(network, request)
						: UserLists.hideContainers(network));
			}
			case "POST /networks/{id}/connect" -> {
				String network = new NetworkDetails(find(request)).exactName();
				ContainerReferences references = new ContainerReferences(this.objects, request);
				ObjectNode body = new AllowedFields().with(container(request), "Container")
					.with(references::endpoint, "EndpointConfig")
					.write(UserEngine.read(request), "");
				references.withId(network, body.withObjectProperty("EndpointConfig"));
				yield engine.execute(UserEngine.write(request, body));
			}
			case "POST /networks/{id}/disconnect" -> {
				find(request);
				yield engine.execute(UserEngine.write(request,
						new AllowedFields().with(container(request), "Container")
							.with(FLAG, "Force")
							.write(UserEngine.read(request), "")));
			}
			default -> {
				if (!isOwn(find(request), request)) {
					throw UserRefusals.forbidden("The removal of this network");
				}
				yield engine.execute(request);
			}
		};
	}

	/** Somebody else of the group can have a container of their own in it. */
	private JsonNode withOwnContainers(JsonNode network, EngineRequest request) {
		if (new NetworkDetails(network).containers() instanceof ObjectNode containers) {
			containers.retain(containers.propertyNames()
				.stream()
				.filter((id) -> request.caller().owns(this.objects.owners().ownerOf(id)))
				.toList());
		}
		return network;
	}

	private JsonNode find(EngineRequest request) {
		return this.objects.network(request.path().segments().get(1), request);
	}

	private static boolean isOwn(JsonNode network, EngineRequest request) {
		return request.caller().owns(UserObjects.ownerIn(network));
	}

	private AllowedFields.Rule container(EngineRequest request) {
		return AllowedFields.text((reference, path) -> this.objects.container(reference, request));
	}

	private EngineResponse create(EngineRequest request) {
		JsonNode sent = UserEngine.read(request);
		String owner = OwnerLabel.of(sent, request.caller());
		ObjectNode spec = allowed(sent, owner);
		spec.set("Labels", SpecSizes.checkLabels(OwnerLabel.write(spec.path("Labels"), owner)));
		// without it, an older daemon creates a second network of the same name
		spec.put("CheckDuplicate", true);
		return this.objects.engine().execute(UserEngine.write(request, spec));
	}

	/** Refuses what no user may ask of a new network. */
	static ObjectNode allowed(JsonNode sent, String owner) {
		return new AllowedFields().with(AllowedFields.text((name, path) -> UserObjects.checkName(name)), "Name")
			.with(AllowedFields.oneOf("", "bridge"), "Driver")
			.with(FLAG, "CheckDuplicate", "Internal", "Attachable", "EnableIPv4", "EnableIPv6")
			.with(AllowedFields.oneOf("", "local"), "Scope")
			.with(new AllowedFields().with(AllowedFields.oneOf("", "default"), "Driver").asRule(), "IPAM")
			.with(AllowedFields.textsNamed((option) -> OPTIONS.contains(option)
					|| (option.equals(NO_GATEWAY) && sent.path("Internal").asBoolean(false))), "Options")
			.with((labels, path) -> OwnerLabel.write(labels, owner), "Labels")
			.write(sent, "");
	}

}
