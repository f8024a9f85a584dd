package com.deblox.dockermod.cli.domains;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.ListOptions;
import com.deblox.dockermod.cli.output.Listing;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code dockermod certificates}: lists, adds and renews the certificates of domains. */
@Command(name = "certificates",
		description = "Manages the certificates of the domains, and prints those of the cluster's two certificate authorities (CA). Without a command, it lists the certificate of each domain, and for an administrator also the added ones.")
public final class CertificatesCommand implements Runnable {

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Mixin
	private ListOptions output = new ListOptions();

	@Override
	public void run() {
		Listing listing = this.output.listing(false, "Name", List.of("Name", "Source", "Expires"));
		Map<String, JsonNode> certificates = new TreeMap<>();
		added().forEach((one) -> certificates.put(CliJson.texts(one, "names").getFirst(), one));
		new DomainsCommand(this.parent).ask("GET", DomainsCommand.PATH, null)
			.path("domains")
			.forEach((site) -> certificates.putIfAbsent(CliJson.text(site, "domain"), site.path("certificate")));
		certificates.forEach((name, one) -> listing.row(name, one.isObject() ? CliJson.text(one, "source") : "pending",
				one.isObject() ? CliJson.text(one, "expires") : Listing.NONE));
		listing.print(this.parent.out());
	}

	private JsonNode added() {
		boolean isAdmin = CliJson.text(this.parent.node().get(DockerPath.of("cluster", "me")), "role").equals("admin");
		return isAdmin ? new IngressCommand(this.parent).ask("GET", IngressCommand.PATH, null).path("certificates")
				: MissingNode.getInstance();
	}

	/** {@code dockermod certificates add}. */
	@Command(
			description = "Stores a certificate of your own on all nodes, encrypted. It replaces one with the same first name. The exit status is 4 if it lacks the certificates of its issuers.")
	public static final class Add implements Callable<Integer> {

		private final IngressCommand ingress;

		@Parameters(index = "0", paramLabel = "CERTIFICATE",
				description = "A PEM file with the certificate, followed by those of its issuers")
		private Path certificate = Path.of("");

		@Parameters(index = "1", paramLabel = "KEY", description = "A PEM file with the private key")
		private Path key = Path.of("");

		@Option(names = "--dry-run", description = DryRun.HELP)
		private boolean dryRun;

		public Add(Invocation parent) {
			this.ingress = new IngressCommand(parent);
		}

		@Override
		public Integer call() {
			ObjectNode body = JsonNodeFactory.instance.objectNode()
				.put("certificate", IngressCommand.read(this.certificate))
				.put("key", IngressCommand.read(this.key));
			if (this.dryRun) {
				return this.ingress.preview("check and store " + this.certificate);
			}
			JsonNode stored = this.ingress.ask("POST", DockerPath.of("cluster", "ingress", "certificates"), body);
			this.ingress.printCertificate(stored);
			return stored.has("warning") ? ExitStatus.PARTIAL : ExitStatus.SUCCESS;
		}

	}

	/** {@code dockermod certificates renew}. */
	@Command(
			description = "Asks for a new certificate now, also during the pause after a failed order. Each order counts against the limits of the CA.")
	public static final class Renew implements Callable<Integer> {

		private final DomainsCommand domains;

		private final IngressCommand ingress;

		@Parameters(paramLabel = "DOMAIN",
				description = "The domain without a path, or a name of an ordered certificate")
		private String domain = "";

		@Option(names = "--dry-run", description = DryRun.HELP)
		private boolean dryRun;

		public Renew(Invocation parent) {
			this.domains = new DomainsCommand(parent);
			this.ingress = new IngressCommand(parent);
		}

		@Override
		public Integer call() {
			List<JsonNode> served = this.domains.ask("GET", DomainsCommand.PATH, null)
				.path("domains")
				.valueStream()
				.filter((site) -> CliJson.text(site, "domain").equalsIgnoreCase(this.domain))
				.map((site) -> site.path("certificate"))
				.toList();
			String order = (served.isEmpty() ? this.ingress.ask("GET", IngressCommand.PATH, null)
				.path("certificates")
				.valueStream()
				.filter((one) -> CliJson.texts(one, "names").contains(this.domain)) : served.stream())
				.filter((one) -> one.has("provider"))
				.map((one) -> CliJson.texts(one, "names").getFirst())
				.findFirst()
				.orElse(null);
			if (order != null) {
				return repeat(order);
			}
			boolean hasOwn = served.stream().anyMatch((one) -> CliJson.text(one, "source").equals("own"));
			return this.domains
				.change("POST", DockerPath.of("cluster", "domains", this.domain, "renew"), this.dryRun, "The cluster "
						+ (this.dryRun ? "would ask" : "asks") + " for a new certificate for " + this.domain
						+ (hasOwn
								? ". Visitors get the added certificate until 'dockermod certificates remove' removes it."
								: ". 'dockermod domains' shows the result."));
		}

		private int repeat(String order) {
			if (this.dryRun) {
				return this.ingress.preview("repeat the order of " + order);
			}
			this.ingress.ask("POST", DockerPath.of("cluster", "ingress", "orders", order, "renew"), null);
			this.ingress.parent()
				.out()
				.printNow("The cluster repeats the order of " + order
						+ ". 'dockermod certificates' shows the result, and 'dockermod problems' a failure.");
			return ExitStatus.SUCCESS;
		}

	}

	/** {@code dockermod certificates replace-keys}. */
	@Command(
			description = "Replaces the key of the CA for private names, which is also the key of the account at Let's Encrypt. The nodes then get a new certificate for each domain, also for the ordered ones, but not for those with an added one. Clients of private names must trust the new CA.")
	public static final class ReplaceKeys implements Callable<Integer> {

		private final Invocation parent;

		@Option(names = "--dry-run", description = DryRun.HELP)
		private boolean dryRun;

		public ReplaceKeys(Invocation parent) {
			this.parent = parent;
		}

		@Override
		public Integer call() {
			if (this.dryRun) {
				return new IngressCommand(this.parent)
					.preview("replace the key of the domains' CA, and ask for new certificates");
			}
			this.parent.node().exchange("POST", DockerPath.of("cluster", "domains", "authority", "replace"), null);
			this.parent.out()
				.printNow("The domains' CA has a new key, and the cluster asks for new certificates. "
						+ "Let the clients of private names trust 'dockermod certificates domains-ca' in place of the old CA.");
			return ExitStatus.SUCCESS;
		}

	}

	/** {@code dockermod certificates domains-ca}. */
	@Command(
			description = "Prints the certificate of the certificate authority (CA) that signs private names, such as wiki.internal.")
	public static final class Authority implements Callable<Integer> {

		private final Invocation parent;

		public Authority(Invocation parent) {
			this.parent = parent;
		}

		@Override
		public Integer call() {
			String pem = new DomainsCommand(this.parent)
				.ask("GET", DockerPath.of("cluster", "domains", "authority"), null)
				.path("certificate")
				.asString("");
			if (pem.isEmpty()) {
				throw new CommandException(ExitStatus.FAILED,
						"The cluster has no CA for private names yet: run 'dockermod ingress add NODE' first");
			}
			pem.lines().map(CliJson::printable).forEach(this.parent.out()::printNow);
			return ExitStatus.SUCCESS;
		}

	}

}
