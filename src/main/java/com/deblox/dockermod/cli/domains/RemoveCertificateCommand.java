package com.deblox.dockermod.cli.domains;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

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
import tools.jackson.databind.JsonNode;

/**
 * {@code dockermod certificates remove}: removes an added certificate once its sites have
 * others.
 */
@Command(name = "remove", aliases = "rm",
		description = "Gets other certificates for the sites of one that you have added or ordered, and then removes it with the variables of its order. If an order fails, it stays.")
public final class RemoveCertificateCommand implements Callable<Integer> {

	private final IngressCommand ingress;

	@Parameters(paramLabel = "NAME", description = "The first name of the certificate")
	private String name = "";

	@Option(names = "--force", description = "Remove it at once. Browsers warn until the next certificates come")
	private boolean force;

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	public RemoveCertificateCommand(Invocation parent) {
		this.ingress = new IngressCommand(parent);
	}

	@Override
	public Integer call() throws InterruptedException {
		if (this.dryRun) {
			findWildcard().ifPresent((wildcard) -> {
				throw new CommandException(ExitStatus.FAILED, "The certificate would stay, because the site " + wildcard
						+ " needs it: remove its containers first");
			});
			return this.ingress.preview("have no certificate of yours for " + this.name);
		}
		// the node refuses the removal for such a wildcard, so other orders would be
		// wasted
		if (!this.force && findWildcard().isEmpty()) {
			orderSuccessors();
		}
		this.ingress.ask("DELETE", DockerPath.of("cluster", "ingress", "certificates", this.name), null);
		this.ingress.parent().out().printNow("Your certificate for " + this.name + " is removed.");
		return ExitStatus.SUCCESS;
	}

	/** Finds a wildcard that gets no other certificate. */
	private Optional<String> findWildcard() {
		return dependents().stream()
			.filter((each) -> each.has("problem"))
			.map((each) -> CliJson.text(each, "domain"))
			.filter((domain) -> domain.startsWith("*"))
			.findFirst();
	}

	private void orderSuccessors() throws InterruptedException {
		for (JsonNode dependent : dependents()) {
			String domain = CliJson.text(dependent, "domain");
			this.ingress.ask("POST", DockerPath.of("cluster", "domains", domain, "renew"), null);
			this.ingress.parent().err().printNow("The cluster asks for a new certificate for " + domain + ".");
		}
		Deadline deadline = Deadline.in(IngressCommand.START_TIME);
		for (List<JsonNode> left = dependents(); !left.isEmpty(); left = dependents()) {
			for (JsonNode dependent : left) {
				if (dependent.has("problem") || deadline.isExpired()) {
					throw new CommandException(ExitStatus.FAILED, "Your certificate stays, unless you add --force. "
							+ CliJson.text(dependent, "domain") + " has no other one, because "
							+ (dependent.has("problem") ? CliJson.text(dependent, "problem")
									: "no order has ended: check with 'dockermod ingress' that a host is serving"));
				}
			}
			Thread.sleep(IngressCommand.POLL);
		}
	}

	private List<JsonNode> dependents() {
		return this.ingress.ask("GET", IngressCommand.PATH, null)
			.path("dependents")
			.valueStream()
			.filter((each) -> CliJson.text(each, "certificate").equals(this.name))
			.toList();
	}

}
