package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.ComposeText;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.compose.ComposeModel;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A network of a compose file.
 *
 * @param key its key in the file
 * @param services the services that get containers in it
 */
record ProjectNetwork(String key, JsonNode json, List<ComposeService> services) {

	/** Returns the networks that get containers. */
	static List<ProjectNetwork> allOf(ComposeModel model) {
		List<ComposeService> services = model.allServices().filter((service) -> service.replicas() > 0).toList();
		return services.stream()
			.flatMap((service) -> service.networks().stream())
			.distinct()
			.map((key) -> new ProjectNetwork(key, model.entry("networks", key),
					services.stream().filter((service) -> service.networks().contains(key)).toList()))
			.toList();
	}

	String name() {
		return ComposeText.of(this.json.path("name"));
	}

	/** Whether compose creates it, with the label that spreads it. */
	boolean asksToSpread() {
		return !this.json.path("external").asBoolean(false)
				&& this.json.path("labels").path(Labels.PLACEMENT).asString("").equals(Labels.SPREAD);
	}

	/** Returns the fixed IPv4 address of a service, or an empty string. */
	String addressOf(ComposeService service) {
		return ComposeText.of(service.json().path("networks").path(this.key).path("ipv4_address"));
	}

	List<String> addresses() {
		return this.services.stream().map(this::addressOf).filter((address) -> !address.isEmpty()).toList();
	}

	/**
	 * Returns the parts of compose's request that decide whether and how it spreads. Only
	 * an administrator may choose addresses.
	 */
	ObjectNode spec(Caller caller) {
		ObjectNode spec = JsonNodeFactory.instance.objectNode()
			.put("Name", name())
			.put("Driver", this.json.path("driver").asString(""))
			.put("EnableIPv4", this.json.path("enable_ipv4").asBoolean(true));
		this.json.path("driver_opts").forEachEntry(spec.putObject("Options")::set);
		if (caller.isAdmin()) {
			JsonNode ipam = this.json.path("ipam");
			ArrayNode configs = spec.putObject("IPAM")
				.put("Driver", ipam.path("driver").asString(""))
				.putArray("Config");
			for (JsonNode pool : ipam.path("config")) {
				ObjectNode config = configs.addObject();
				Map.of("subnet", "Subnet", "ip_range", "IPRange", "gateway", "Gateway").forEach((name, field) -> {
					if (pool.hasNonNull(name)) {
						config.put(field, ComposeText.of(pool.path(name)));
					}
				});
			}
		}
		return spec;
	}

}
