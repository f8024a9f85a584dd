package com.deblox.dockermod.core.rights;

import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.TemporaryName;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prepares the creates and connects of administrators, and of the nodes' own work. The
 * container of a user gets its verified owner, and the ids of its networks: a daemon
 * would look for their names at the start, when another user can have them.
 */
record AdminRequests(UserObjects objects, EngineRequest request) {

	private static final String NETWORK_ID = "NetworkID";

	EngineResponse create() {
		if (!(body() instanceof ObjectNode spec)) {
			// the daemon reports the error
			return this.objects.engine().execute(this.request);
		}
		String taken = new AdminResourceCheck(this.objects, this.request).findOfUser(spec);
		if (taken != null) {
			return EngineResponse.error(this.objects.self(), ErrorCode.CONFLICT.status(), taken);
		}
		String owner;
		try {
			owner = ownerOf(spec);
			if (!owner.isEmpty()) {
				Provenance.writeOwner(owner, spec);
				checkNewImage(spec);
				addNetworkIds(spec);
			}
		}
		catch (EngineException ex) {
			if (ex.errorCode() == ErrorCode.TOO_LARGE) {
				return EngineResponse.error(this.objects.self(), ex.errorCode().status(), ex.getMessage());
			}
			if (ex.errorCode() != ErrorCode.NOT_FOUND) {
				throw ex;
			}
			// the docker command takes "not found" for a missing image
			return EngineResponse.error(this.objects.self(), ErrorCode.BAD_REQUEST.status(), ex.getMessage());
		}
		return this.objects.engine().execute(owner.isEmpty() ? this.request : UserEngine.write(this.request, spec));
	}

	/**
	 * An administrator names an owner with the label. Tools that recreate a container
	 * send its verified owner, and all its labels, including those of its image.
	 */
	private String ownerOf(JsonNode spec) {
		String named = new CreateRequest(spec).label(Caller.OWNER);
		String verified = Provenance.ownerOf(spec);
		return (named.isEmpty() || named.equals(verified) || imageNamesOwner(spec)) ? verified : named;
	}

	private boolean imageNamesOwner(JsonNode spec) {
		String name = new CreateRequest(spec).image();
		JsonNode image = name.isEmpty() ? null : this.objects.get(DockerPath.of("images", name, "json"), this.request);
		JsonNode labels = (image != null) ? new ImageDetails(image).labels() : MissingNode.getInstance();
		SpecSizes.checkShown(labels);
		return labels.has(Caller.OWNER);
	}

	/**
	 * The owner chooses what a tag means, also if a node or an administrator updates the
	 * container. A container that keeps its image may be older than the limits.
	 */
	private void checkNewImage(JsonNode spec) {
		String name = Objects.requireNonNullElse(this.request.path().parameter("name"), "");
		String replaced = TemporaryName.original(name);
		String reference = new CreateRequest(spec).image();
		if (reference.isEmpty() || !name.equals(TemporaryName.NEW.of(replaced))) {
			return;
		}
		JsonNode old = this.objects.get(DockerPath.of("containers", replaced, "json"), this.request);
		JsonNode image = this.objects.get(DockerPath.of("images", reference, "json"), this.request);
		if (old != null && image != null && !old.path("Image").equals(image.path("Id"))) {
			SpecSizes.checkContainer(MissingNode.getInstance(), image, List.of());
		}
	}

	private void addNetworkIds(ObjectNode spec) {
		String mode = new CreateRequest(spec).settings().networkMode();
		if (new CreateRequest(spec).endpoints() instanceof ObjectNode endpoints && !endpoints.isEmpty()) {
			for (String network : endpoints.deepCopy().propertyNames()) {
				addId(network, (endpoints.get(network) instanceof ObjectNode endpoint) ? endpoint
						: endpoints.putObject(network));
			}
		}
		else if (!DockerFormat.isId(mode)) {
			references().addNetwork(spec);
		}
	}

	private void addId(String network, ObjectNode endpoint) {
		if (endpoint.path(NETWORK_ID).asString("").isEmpty()) {
			references().withId(network, endpoint);
		}
	}

	EngineResponse connect() {
		String network = this.request.path().segments().get(1);
		if (body() instanceof ObjectNode body && isOfUser(body.path("Container").asString(""))) {
			JsonNode found = this.objects.get(DockerPath.of("networks", network), this.request);
			if (found == null) {
				return EngineResponse.error(this.objects.self(), ErrorCode.NOT_FOUND.status(),
						"network " + network + " not found");
			}
			addId(new NetworkDetails(found).exactName(), body.withObjectProperty("EndpointConfig"));
			return this.objects.engine().execute(UserEngine.write(this.request, body));
		}
		return this.objects.engine().execute(this.request);
	}

	private boolean isOfUser(String container) {
		return !container.isEmpty() && this.objects.owners().ownerOf(container) != null;
	}

	private ContainerReferences references() {
		return new ContainerReferences(this.objects, this.request);
	}

	private JsonNode body() {
		return DockerFormat.readLeniently(this.request.body());
	}

}
