package com.deblox.dockermod.cli.domains;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.CliJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code dockermod ingress trust}: names the load balancers in front of the ingress
 * hosts.
 */
@Command(name = "trust",
		description = "Names the load balancers or the CDN in front of the ingress hosts, in place of the former ones. Only they can tell the address of a visitor. The proxies restart one after the other. The exit status is 4 if a host has not followed.")
final class TrustCommand implements Callable<Integer> {

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private IngressCommand ingress;

	@Parameters(paramLabel = "ADDRESS",
			description = "An address or a network that sends X-Forwarded-For and X-Forwarded-Proto")
	private List<String> headers = new ArrayList<>();

	@Option(names = "--proxy-protocol", paramLabel = "ADDRESS", arity = "1..*",
			description = "The addresses or networks that speak the PROXY protocol instead")
	private List<String> proxyProtocol = new ArrayList<>();

	@Option(names = "--none", description = "Trust nobody")
	private boolean none;

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	@Override
	public Integer call() throws InterruptedException {
		ObjectNode body = JsonNodeFactory.instance.objectNode();
		split(this.headers).forEach(body.putArray("headers")::add);
		split(this.proxyProtocol).forEach(body.putArray("proxyProtocol")::add);
		Optional<String> trusted = describe(body);
		if (this.none == trusted.isPresent()) {
			throw new CommandException(ExitStatus.USAGE,
					"The command needs either addresses or --none: write it as in 'dockermod ingress trust 192.0.2.1'");
		}
		if (this.dryRun) {
			return this.ingress.preview("check the addresses, and trust " + trusted.orElse("nobody"));
		}
		Invocation root = this.ingress.parent();
		JsonNode hosts = root.node()
			.exchange("PUT", DockerPath.of("cluster", "ingress", "trusted-proxies"), body)
			.path("hosts");
		root.out().printNow("The cluster trusts " + trusted.orElse("nobody") + ".");
		Deadline deadline = Deadline.in(IngressCommand.START_TIME);
		while (hosts.valueStream().anyMatch(TrustCommand::isUnderWay) && !deadline.isExpired()) {
			Thread.sleep(IngressCommand.POLL);
			hosts = this.ingress.ask("GET", IngressCommand.PATH, null).path("hosts");
		}
		List<JsonNode> behind = hosts.valueStream().filter((host) -> !hasFollowed(host)).toList();
		behind.forEach((host) -> root.err()
			.printNow("The proxy of " + CliJson.text(host, "name") + " has not followed yet, because "
					+ IngressCommand.reasonOf(host) + "."));
		return behind.isEmpty() ? ExitStatus.SUCCESS : ExitStatus.PARTIAL;
	}

	/** Providers publish their networks with commas or line breaks between them. */
	private static Stream<String> split(List<String> words) {
		return words.stream().flatMap(Pattern.compile("[,\\s]+")::splitAsStream).filter((word) -> !word.isEmpty());
	}

	private static boolean hasFollowed(JsonNode host) {
		return CliJson.text(host, "state").equals("serving") && !host.path("outdated").asBoolean(false);
	}

	private static boolean isUnderWay(JsonNode host) {
		return !hasFollowed(host) && !host.has("problem") && !CliJson.text(host, "state").equals("unknown");
	}

	/** Names the trusted proxies, if there are any. */
	static Optional<String> describe(JsonNode trusted) {
		return Stream
			.concat(describe("the headers of ", CliJson.texts(trusted, "headers")),
					describe("the PROXY protocol of ", CliJson.texts(trusted, "proxyProtocol")))
			.reduce((first, second) -> first + ", and " + second);
	}

	private static Stream<String> describe(String way, List<String> addresses) {
		return addresses.isEmpty() ? Stream.empty() : Stream.of(way + String.join(", ", addresses));
	}

}
