package com.deblox.dockermod.base.formats;

import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.linux.UnixPaths;
import tools.jackson.databind.JsonNode;

/**
 * A read-only view of a service in the output of {@code docker compose config}.
 *
 * @param json its settings, or a missing node if the project has no such service
 */
public record ComposeService(String name, JsonNode json) {

	/** The label with the times at which a service runs. */
	public static final String SCHEDULE = "dockermod.schedule";

	/** Returns the services of a model, sorted by their names. */
	public static Stream<ComposeService> allOf(JsonNode model) {
		return model.path("services")
			.propertyStream()
			.map((one) -> new ComposeService(one.getKey(), one.getValue()))
			.sorted(Comparator.comparing(ComposeService::name));
	}

	public boolean exists() {
		return this.json.isObject();
	}

	public boolean has(String key) {
		return this.json.has(key);
	}

	/** Returns its image, or an empty string if it only has a build. */
	public String image() {
		return ComposeText.of(this.json.path("image"));
	}

	public boolean isScheduled() {
		return this.json.path("labels").has(SCHEDULE);
	}

	public long replicas() {
		return isScheduled() ? 0 : Math
			.clamp(this.json.path("scale").asLong(this.json.at("/deploy/replicas").asLong(1)), 0, Integer.MAX_VALUE);
	}

	/** Returns the number of CPUs to which it is limited, or 0. */
	public double cpus() {
		return this.json.at("/deploy/resources/limits/cpus").asDouble(this.json.path("cpus").asDouble(0));
	}

	/** Whether it has a restart policy, and that takes an exit with 0 for its end. */
	public boolean mayEnd() {
		return this.json.at("/deploy/restart_policy/condition")
			.asString(this.json.path("restart").asString(""))
			.matches("no|none|on-failure.*");
	}

	/** Returns the entries of its {@code volumes}, without configs and secrets. */
	public Stream<ComposeMount> mounts() {
		return this.json.path("volumes").valueStream().map(ComposeMount::new);
	}

	/** Returns the paths of its {@code tmpfs}, without their options. */
	public Stream<String> tmpfsPaths() {
		return this.json.path("tmpfs")
			.valueStream()
			.map((one) -> UnixPaths.clean(ComposeText.of(one).split(":", 2)[0]));
	}

	public Map<String, String> labels() {
		return ComposeText.mapOf(this.json.path("labels"));
	}

	/** Returns the value of a label, or an empty string. */
	public String label(String key) {
		return ComposeText.of(this.json.path("labels").path(key));
	}

	/** A variable without a value gets an empty one. */
	public Map<String, String> environment() {
		return ComposeText.mapOf(this.json.path("environment"));
	}

	/** Returns the keys of its networks in the file. */
	public Collection<String> networks() {
		return this.json.path("networks").propertyNames();
	}

	public String networkMode() {
		return this.json.path("network_mode").asString("");
	}

	/** Whether a name in its {@code extra_hosts} leads to whichever host runs it. */
	public boolean usesHostGateway() {
		return DockerFormat.texts(this.json.path("extra_hosts")).stream().anyMatch(DockerFormat::isHostGateway);
	}

	/** Returns the ports of the host that it asks for, each a number or a range. */
	public Stream<String> publishedPorts() {
		return this.json.path("ports").findValuesAsString("published").stream();
	}

	/** Leaves out the settings, which can hold secrets. */
	@Override
	public String toString() {
		return this.name;
	}

}
