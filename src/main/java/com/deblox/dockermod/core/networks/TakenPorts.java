package com.deblox.dockermod.core.networks;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.labels.Labels;
import org.springframework.core.env.Environment;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Names the program that has a port of this host, if a container does not start because
 * of it. The daemon's error only says that the port is in use.
 *
 * @param ofNode the ports of the node and of its daemon
 */
public record TakenPorts(Set<Integer> ofNode) implements EngineFilter, NodePorts {

	/** Docker's own ports, and the default ports of a node. */
	private static final Set<Integer> ALWAYS = Set.of(2375, 2376, 2377, 5700, 5701, 8080);

	private static final Set<String> STARTS = Set.of("POST /containers/{id}/start", "POST /containers/{id}/restart");

	private static final String MEMBERS = "dockermod.members.port";

	/** The texts of Docker 20.10 to 29: the address, then the port. */
	private static final Pattern IN_USE = Pattern.compile("(?:Bind for |listen \\w+ |host port (?:for )?)"
			+ "(?:\\[[^]]*]|::|[\\d.]*):(\\d{1,5})\\b.* already (?:allocated|in use)");

	public static TakenPorts of(Environment environment) {
		Set<Integer> ports = Stream
			.concat(ALWAYS.stream(),
					Stream.of("server.port", "management.server.port", "dockermod.tls.port", MEMBERS)
						.map((name) -> environment.getProperty(name, Integer.class, 0)))
			.collect(Collectors.toCollection(HashSet::new));
		// the streams between nodes use the port below that of the members
		ports.add(environment.getProperty(MEMBERS, Integer.class, 1) - 1);
		return new TakenPorts(ports);
	}

	@Override
	public boolean concerns(Operation operation) {
		return STARTS.contains(operation.name());
	}

	/** Adds the program to the error, if the response is one about a port. */
	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		EngineResponse response = next.execute(request);
		if (response.status() != 500) {
			return response;
		}
		byte[] body = response.readBody();
		try {
			if (JsonMapper.shared().readTree(body) instanceof ObjectNode error) {
				String message = error.path("message").asString("");
				Matcher port = IN_USE.matcher(message);
				if (port.find()) {
					error.put("message", message + ". " + holder(Integer.parseInt(port.group(1)), request, next));
					body = error.toString().getBytes(StandardCharsets.UTF_8);
				}
			}
		}
		catch (JacksonException ex) {
			// the daemon's text stays as it is
		}
		return response.withBody(body);
	}

	private String holder(int port, EngineRequest request, Engine next) {
		if (this.ofNode.contains(port)) {
			return "Port " + port + " belongs to DockerMod or Docker on this host: publish another port";
		}
		EngineClient client = EngineClient.of(next, request.context().privileged(), request::deadline);
		try {
			for (ContainerSummary container : ContainerSummary.allOf(client.get(DockerPath.of("containers", "json")))) {
				if (container.name().equals(Provenance.INGRESS) && Provenance.INGRESS_PORTS.contains(port)) {
					return "This is an ingress host, whose proxy has port " + port + ": give the container the label "
							+ Labels.DOMAIN
							+ ", publish another port, or free this one with 'dockermod ingress remove'";
				}
				if (container.ports().stream().anyMatch((published) -> published.publicPort() == port)) {
					return "The container " + nameFor(request, container, next) + " has port " + port
							+ ": stop it, or publish another port";
				}
			}
		}
		catch (EngineException | DaemonError | JacksonException ex) {
			// another program is then as likely as a container
		}
		return "Another program of this host has port " + port + " ('ss -ltnp sport = :" + port
				+ "' names it): end it, or publish another port";
	}

	/** A user must not learn the names of the containers of others. */
	private static String nameFor(EngineRequest request, ContainerSummary row, Engine next) {
		if (!request.caller().isAdmin()) {
			ContainerDetails container = new EngineClient(next, request.context().privileged()).find(row.id());
			if (container == null || !request.caller().sees(container.owner())) {
				return "of another user";
			}
		}
		return row.name();
	}

}
