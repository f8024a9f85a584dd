package com.deblox.dockermod.features.overlay;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EndpointSettings;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One host's part of an overlay. Nodes send it to each other and store it, so other
 * versions read the names of the components.
 *
 * @param network the id of the network
 * @param gateway the address of the host in the network
 * @param linked the nodes to whose hosts this one sends the packets of the network
 * @param endpoints the containers of the host in the network
 */
record Segment(String network, String gateway, List<String> linked, List<Endpoint> endpoints) {

	/**
	 * A container in a network.
	 *
	 * @param address its IPv4 address. A stopped container has one only if it lasts
	 * @param address6 its IPv6 address, or an empty string
	 * @param names its name, and then its other names, in lower case. A stopped container
	 * has none
	 * @param links the names that only this container uses for others, each with the name
	 * of the other container
	 * @param state {@code starting} or {@code unhealthy}, or {@code null} if the
	 * container is ready
	 * @param lasting {@code true} if it keeps its IPv4 address through restarts, or else
	 * {@code null}
	 * @param stoppedNames the names that a stopped container will have again, or
	 * {@code null}
	 */
	record Endpoint(String address, String address6, List<String> names, Map<String, String> links,
			@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String state,
			@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean lasting,
			@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> stoppedNames) {

		private static final Set<String> NOT_READY = Set.of("starting", "unhealthy");

		/**
		 * Reads an endpoint.
		 * @param container the inspected container
		 * @param endpoint one of its networks
		 */
		static Endpoint of(JsonNode container, JsonNode endpoint) {
			ContainerDetails details = new ContainerDetails(container);
			EndpointSettings settings = new EndpointSettings(endpoint);
			boolean isLasting = !settings.fixedAddress().isEmpty();
			Set<String> names = new LinkedHashSet<>();
			names.add(details.name());
			settings.aliases().forEach((alias) -> names.add(Aliases.show(alias)));
			names.add(details.id().substring(0, DockerFormat.SHORT_ID));
			names.add(details.hostname());
			Map<String, String> links = new TreeMap<>();
			for (JsonNode link : endpoint.path("Links")) {
				String[] parts = link.asString("").toLowerCase(Locale.ROOT).split(":", 2);
				if (!MaskLinks.isMask(link.asString(""))) {
					links.put(parts[parts.length - 1], DockerFormat.withoutSlash(parts[0]));
				}
			}
			String health = details.health();
			Endpoint running = new Endpoint(isLasting ? settings.fixedAddress() : settings.address(),
					endpoint.path("GlobalIPv6Address").asString(""),
					names.stream().map((name) -> name.toLowerCase(Locale.ROOT)).distinct().toList(), links,
					NOT_READY.contains(health) ? health : null, isLasting ? true : null, null);
			return settings.address().isEmpty() ? running.stopped() : running;
		}

		@JsonIgnore
		boolean isRunning() {
			return !this.names.isEmpty();
		}

		boolean lasts() {
			return Boolean.TRUE.equals(this.lasting);
		}

		/** Returns the endpoint after its container has stopped. */
		Endpoint stopped() {
			return this.names.isEmpty() ? this : new Endpoint(lasts() ? this.address : "", "", List.of(), this.links,
					null, this.lasting, this.names);
		}

	}

}
