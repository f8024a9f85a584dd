package com.deblox.dockermod.cli.domains;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code dockermod certificates order}: orders a certificate through the DNS challenge.
 */
@Command(
		description = "Orders a certificate through the DNS challenge, for wildcards or for servers that the internet cannot reach, and waits for it. The cluster then keeps the provider's variables, encrypted, and renews it. It replaces a certificate with the same first name. With this, you accept the terms of the CA.")
public final class OrderCertificateCommand implements Callable<Integer> {

	private static final DockerPath PATH = DockerPath.of("cluster", "ingress", "orders");

	/** Longer than the node's time for a pull and an order. */
	private static final Duration TIME = Duration.ofMinutes(35);

	private final Invocation parent;

	@Parameters(paramLabel = "NAME", arity = "1..*",
			description = "The domains of the certificate, as in '*.shop.example.com' shop.example.com")
	private List<String> names = new ArrayList<>();

	@Option(names = "--dns", required = true, paramLabel = "PROVIDER",
			description = "lego's name of your DNS provider, such as cloudflare")
	private String provider = "";

	@Option(names = "--env-file", paramLabel = "FILE",
			description = "A file with the variables that lego needs for this provider")
	private @Nullable Path envFile;

	@Option(names = "--resolvers", paramLabel = "ADDRESS", split = ",",
			description = "The name servers to ask, if those of the hosts do not show the public zone")
	private List<String> resolvers = new ArrayList<>();

	@Option(names = "--propagation-wait", paramLabel = "SECONDS",
			description = "Wait this long for each record, up to 600, instead of checking it at the zone's name servers")
	private int propagationWait;

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	public OrderCertificateCommand(Invocation parent) {
		this.parent = parent;
	}

	@Override
	public Integer call() {
		ObjectNode body = JsonNodeFactory.instance.objectNode()
			.put("provider", this.provider)
			.put("propagationWait", this.propagationWait);
		this.names.forEach(body.putArray("names")::add);
		this.resolvers.forEach(body.putArray("resolvers")::add);
		if (this.envFile != null) {
			ProviderVariables.read(this.envFile).forEach(body.putObject("variables")::put);
		}
		String order = " a certificate for " + String.join(", ", this.names) + " through " + this.provider;
		ask(PATH.with("preview", "true"), body);
		if (this.dryRun) {
			this.parent.out().printNow("The cluster would order" + order + ".");
			return ExitStatus.SUCCESS;
		}
		this.parent.err().printNow("The cluster orders" + order + ", which can take some minutes.");
		IngressCommand ingress = new IngressCommand(this.parent);
		ingress.printCertificate(ask(PATH, body));
		if (ingress.ask("GET", IngressCommand.PATH, null).path("hosts").isEmpty()) {
			this.parent.err()
				.printNow("Only an ingress host serves and renews it: choose one with 'dockermod ingress add NODE'.");
		}
		return ExitStatus.SUCCESS;
	}

	private JsonNode ask(DockerPath path, JsonNode body) {
		return this.parent.node().exchange("POST", path, body, TIME);
	}

}
