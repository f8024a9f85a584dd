package com.deblox.dockermod.base.client;

import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;

/**
 * What a daemon shows of a container both in a list and when it is inspected.
 */
public interface ContainerView extends DockerObject {

	/** Returns a word such as {@code created}, {@code running} or {@code exited}. */
	String status();

	/** Returns the image as the create spec names it. */
	String imageName();

	String imageId();

	/** A list shows little more of it than the network mode. */
	default JsonNode hostConfig() {
		return json().path("HostConfig");
	}

	/** Returns the endpoints by the names of their networks. */
	default JsonNode endpoints() {
		return json().path("NetworkSettings").path("Networks");
	}

	default Stream<String> networks() {
		return endpoints().propertyNames().stream();
	}

	default Stream<MountPoint> mounts() {
		return json().path("Mounts").valueStream().map(MountPoint::new);
	}

	default Stream<String> volumes() {
		return mounts().filter(MountPoint::isVolume).map(MountPoint::name);
	}

	default HostConfig settings() {
		return new HostConfig(hostConfig());
	}

	default EndpointSettings endpoint(String network) {
		return new EndpointSettings(endpoints().path(network));
	}

	default Stream<EndpointSettings> allEndpoints() {
		return endpoints().valueStream().map(EndpointSettings::new);
	}

}
