package com.deblox.dockermod.features.deploys.checks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.ComposeVolume;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.projectfiles.Findings;
import tools.jackson.databind.JsonNode;

/**
 * Compares a project with the ports and volumes that its host has already.
 */
final class HostConflicts {

	private final ProjectId project;

	private final ComposeModel model;

	private final Findings findings;

	HostConflicts(ProjectId project, ComposeModel model, Findings findings) {
		this.project = project;
		this.model = model;
		this.findings = findings;
	}

	/**
	 * Refuses to publish a port that the node uses, because compose would remove the old
	 * container before it fails.
	 * @param ofNode the ports that a node or its daemon may have
	 * @param containers the listed containers of the project, by service
	 */
	void checkPorts(Set<Integer> ofNode, Map<String, List<ContainerSummary>> containers) {
		Set<Integer> published = containers.values()
			.stream()
			.flatMap(List::stream)
			.flatMap((row) -> row.ports().stream())
			.filter((port) -> port.type().equals("tcp"))
			.map(ContainerSummary.Port::publicPort)
			.collect(Collectors.toSet());
		this.model.allServices().forEach((service) -> {
			String name = service.name();
			boolean publishes = service.replicas() > 0 && !List.of("host", "none").contains(service.networkMode());
			for (JsonNode port : service.json().path("ports")) {
				// skip a range, because the daemon chooses a free port of it
				String text = port.path("published").asString("");
				int number = text.matches("\\d{1,5}") ? Integer.parseInt(text) : 0;
				if (publishes && number > 0 && ofNode.contains(number) && !published.contains(number)) {
					checkPort(name, port, number);
				}
			}
		});
	}

	private void checkPort(String service, JsonNode port, int number) {
		String conflict = "The service " + service + " publishes the port " + number;
		if (!this.project.owner().isEmpty()) {
			this.findings.report(FindingKind.RESERVED_PORT,
					conflict + ", which belongs to DockerMod or Docker, so it gets another port.");
		}
		else if (port.path("protocol").asString("tcp").equals("tcp")
				&& isTaken(port.path("host_ip").asString(""), number)) {
			throw new EngineException(ErrorCode.CONFLICT, null, conflict + ", which is in use on " + this.project.node()
					+ ". It is one of the ports of DockerMod and Docker: publish another port");
		}
	}

	/**
	 * Tries to bind the port, because the node may be set to another port, or to a single
	 * address.
	 */
	private static boolean isTaken(String address, int port) {
		try (ServerSocket socket = new ServerSocket()) {
			socket.bind(address.isEmpty() ? new InetSocketAddress(port)
					: new InetSocketAddress(InetAddress.ofLiteral(address), port));
			return false;
		}
		catch (IOException ex) {
			return true;
		}
		catch (IllegalArgumentException ex) {
			// Docker reports the invalid address
			return false;
		}
	}

	/**
	 * Reports the volumes whose settings have changed. Compose would ask whether to
	 * delete their data, get no answer, and continue with the old settings.
	 * @param existing the listed volumes of the project
	 */
	void checkVolumes(List<VolumeDetails> existing) {
		for (ComposeVolume wanted : this.model.volumes().toList()) {
			String name = wanted.name();
			for (VolumeDetails volume : existing) {
				String change = volume.exactName().equals(name) ? changeOf(wanted, volume) : "";
				if (!change.isEmpty()) {
					this.findings.report(FindingKind.VOLUME_SETTINGS, "The volume " + name + " exists with " + change
							+ ", and would stay as it is, because Docker cannot change a volume: give it another name "
							+ "in the file, or remove the project and delete the volume with its data.");
				}
			}
		}
	}

	private static String changeOf(ComposeVolume wanted, VolumeDetails volume) {
		if (!plugin(wanted.driver()).equals(plugin(volume.driver()))) {
			return "another driver";
		}
		if (!ofUser(wanted.options()).equals(ofUser(volume.optionTexts()))) {
			return "other driver_opts";
		}
		return ofUser(wanted.labels()).equals(ofUser(texts(volume.labels()))) ? "" : "other labels";
	}

	private static String plugin(String driver) {
		return driver.replaceFirst(":latest$", "");
	}

	private static Map<String, String> texts(JsonNode object) {
		return object.propertyStream().collect(Collectors.toMap(Map.Entry::getKey, (one) -> one.getValue().asString()));
	}

	/** Leaves out the labels that compose and the nodes add. */
	private static Map<String, String> ofUser(Map<String, String> all) {
		Map<String, String> texts = new TreeMap<>(all);
		texts.keySet().removeIf((key) -> key.startsWith("com.docker.") || key.startsWith("dockermod."));
		return texts;
	}

}
