package com.deblox.dockermod.features.ingress.replicas;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.linux.PortProbe;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperCommand;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.ingress.replicas.RoutePorts.Rule;
import org.springframework.beans.factory.annotation.Qualifier;

/**
 * Writes the rules of {@link RoutePorts} into the network namespaces of containers. The
 * node may not enter these, so a helper container runs the host's own {@code iptables}
 * there, as the daemon does for its name server. It runs nothing of a user's image.
 */
public final class NamespaceRules implements RoutePorts.Host {

	/** The helper has no operation, and takes none of the places of backups. */
	private static final String WORK = "000000000000";

	/** Takes a namespace and two ports for each rule, and prints the failed ones. */
	private static final String SCRIPT = """
			PATH+=:/usr/sbin:/sbin
			nat() { chroot host nsenter --net="$2" iptables -w 5 -t nat "$1" PREROUTING \
			-p tcp --syn --dport "$3" -j DNAT --to-destination ":$4" 2>&1; }
			while (($#)); do error=$(nat -C "$@") || error=$(nat -I "$@") || echo "$2 ${error%%$'\\n'*}."; shift 3; done
			""";

	private static final Duration TIME = Duration.ofSeconds(60);

	private static final Duration CONNECT_TIME = Duration.ofMillis(500);

	private final DataHost host;

	NamespaceRules(NodeName self, @Qualifier("hostEngine") Engine engine) {
		this.host = new DataHost(self, EngineClient.ofNode(engine, TIME), () -> {
		});
	}

	@Override
	public Map<Rule, String> add(List<Rule> rules) {
		List<String> arguments = rules.stream()
			.flatMap((rule) -> findNamespace(rule).stream()
				.flatMap((path) -> Stream.of(path, rule.port(), rule.containerPort()).map(String::valueOf)))
			.toList();
		Map<Rule, String> failures = new HashMap<>();
		try {
			List<String> lines = arguments.isEmpty() ? List.of() : run(arguments);
			for (Rule rule : rules) {
				lines.stream()
					.filter((line) -> line.startsWith(rule.port() + " "))
					.forEach((line) -> failures.put(rule, line.replaceAll("^\\d+ |\\.+$", "")));
			}
		}
		catch (DaemonError | EngineException ex) {
			// a daemon that does not answer has refused nothing
			if (ex instanceof EngineException failure && failure.errorCode() != ErrorCode.CONFLICT) {
				throw ex;
			}
			rules.forEach((rule) -> failures.put(rule, String.valueOf(ex.getMessage())));
		}
		return failures;
	}

	private List<String> run(List<String> arguments) {
		List<String> command = new ArrayList<>(
				List.of("timeout", TIME.toSeconds() + "s", "bash", "-c", SCRIPT, "rules"));
		command.addAll(arguments);
		try (HelperContainer helper = HelperContainer.of(this.host, WORK, "ports")) {
			helper.startAmongNetworks(WORK);
			return new HelperCommand(this.host, helper.name(), false, command, "The helper").text().lines().toList();
		}
	}

	@Override
	public boolean isCurrent(Rule rule) {
		return findNamespace(rule).isPresent();
	}

	private Optional<String> findNamespace(Rule rule) {
		return Optional.ofNullable(this.host.client().find(rule.id()))
			.filter((container) -> container.hasProcess()
					&& container.allEndpoints().anyMatch((endpoint) -> endpoint.id().equals(rule.endpoint())))
			.map(ContainerDetails::networkNamespace);
	}

	@Override
	public boolean connects(String target) {
		return PortProbe.failure(target, CONNECT_TIME).isEmpty();
	}

}
