package com.deblox.dockermod.base.client;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.DockerFormat;
import tools.jackson.databind.JsonNode;

/**
 * The body of a request that creates a container.
 */
public record CreateRequest(JsonNode json) implements DockerObject {

	public String image() {
		return this.json.path("Image").asString("");
	}

	public String hostname() {
		return this.json.path("Hostname").asString("");
	}

	public List<String> env() {
		return DockerFormat.texts(this.json.path("Env"));
	}

	/** Returns the paths that get an anonymous volume unless they have a mount. */
	public Collection<String> volumePaths() {
		return this.json.path("Volumes").propertyNames();
	}

	public HostConfig settings() {
		return new HostConfig(this.json.path("HostConfig"));
	}

	/** Returns the endpoints by the names of their networks. */
	public JsonNode endpoints() {
		return this.json.path("NetworkingConfig").path("EndpointsConfig");
	}

	public EndpointSettings endpoint(String network) {
		return new EndpointSettings(endpoints().path(network));
	}

	public Stream<EndpointSettings> allEndpoints() {
		return endpoints().valueStream().map(EndpointSettings::new);
	}

	/**
	 * Returns a new set: the network mode, even if empty, and each endpoint's network.
	 */
	public Set<String> networks() {
		Set<String> names = new LinkedHashSet<>();
		names.add(settings().networkMode());
		names.addAll(endpoints().propertyNames());
		return names;
	}

}
