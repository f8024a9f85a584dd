package com.deblox.dockermod.features.deploys.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.features.compose.ComposeModel;
import tools.jackson.databind.JsonNode;

/**
 * What a task or a job gets of its service. It lacks only what would make others take it
 * for a replica, and what two runs cannot share.
 */
public record TaskSettings(ComposeService service, ComposeModel model) {

	/** With these variables, nginx-proxy would send visitors. */
	public static final List<String> OF_PROXIES = List.of("VIRTUAL_HOST", "VIRTUAL_HOST_MULTIPORTS");

	/** These programs send requests or commands to each container with their labels. */
	private static final Pattern ATTRACTING = Pattern.compile("(traefik|caddy(_\\d+)?|ofelia)(\\..*)?");

	/** Whether a label is only the user's business. */
	public static boolean isPassedOn(String label) {
		return !label.startsWith("dockermod.") && !label.startsWith("com.docker.")
				&& !ATTRACTING.matcher(label).matches();
	}

	/**
	 * Docker's DNS also answers for a host name, so a run would get that service's
	 * requests.
	 */
	boolean hasNameOfReplica() {
		String name = this.service.json().path("hostname").asString("");
		return !name.isEmpty() && this.model.allServices()
			.filter((other) -> other.replicas() > 0)
			.flatMap(TaskSettings::namesOf)
			.anyMatch(name::equalsIgnoreCase);
	}

	private static Stream<String> namesOf(ComposeService other) {
		return Stream.concat(
				Stream.of(other.name(), other.json().path("hostname").asString(""),
						other.json().path("container_name").asString("")),
				other.json()
					.path("networks")
					.valueStream()
					.flatMap((network) -> DockerFormat.texts(network.path("aliases")).stream()));
	}

	/**
	 * Warns of the settings that {@code docker compose run} would follow, and a run does
	 * not.
	 */
	Optional<String> findWarning() {
		JsonNode json = this.service.json();
		List<String> lost = new ArrayList<>();
		if (hasNameOfReplica()) {
			lost.add("hostname (which another service has)");
		}
		if (!json.at("/healthcheck/test/0").asString("NONE").equals("NONE")
				&& !json.at("/healthcheck/disable").asBoolean(false)) {
			lost.add("healthcheck");
		}
		Stream
			.of("post_start", "pre_start", "pre_stop", "mac_address", "ipv4_address", "ipv6_address", "link_local_ips")
			.filter((key) -> json.has(key) || json.path("networks").valueStream().anyMatch((one) -> one.has(key)))
			.forEach(lost::add);
		OF_PROXIES.stream().filter(this.service.environment()::containsKey).forEach(lost::add);
		this.service.labels()
			.keySet()
			.stream()
			.filter((label) -> ATTRACTING.matcher(label).matches() && !this.service.label(label).equals("false"))
			.map((label) -> "labels for " + label.split("[._]", 2)[0])
			.distinct()
			.forEach(lost::add);
		this.model.dependencies(this.service.name())
			.stream()
			.filter((one) -> this.model.service(one.service()).replicas() == 0)
			.forEach((one) -> lost.add("depends_on " + one.service() + " (which has no container)"));
		return lost.isEmpty() ? Optional.empty() : Optional.of("The job " + this.service.name() + " runs without its "
				+ String.join(", ", lost) + ": remove that from the service.");
	}

}
