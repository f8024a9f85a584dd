package com.deblox.dockermod.cli.access;

import java.util.List;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DockerLogins;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;

/**
 * {@code dockermod registry}: stores, lists and removes the registry logins of the
 * cluster.
 */
@Command(name = "registry", synopsisSubcommandLabel = "COMMAND",
		description = "Stores logins for private registries in the cluster, which only administrators may do. Nightly updates, failover, restores and the web UI use them.")
public final class RegistryCommand implements Runnable {

	private static final String REGISTRY = "The registry, as in the name of an image. Docker Hub is docker.io";

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Override
	public void run() {
		throw new CommandException(ExitStatus.USAGE, "A command is missing: 'dockermod registry --help' lists them");
	}

	@Command(description = "Stores the login that you have from 'docker login' on all nodes, encrypted.")
	int login(@Parameters(paramLabel = "REGISTRY", description = REGISTRY) String registry,
			@Option(names = "--dry-run", description = DryRun.HELP) boolean dryRun) {
		String image = registry + "/image";
		if (!ImageReference.registry(image).equals(registry)) {
			throw new CommandException(ExitStatus.USAGE, registry
					+ " is no registry: write it as in the name of an image, such as registry.example.com:5000 or docker.io");
		}
		JsonNode login = new DockerLogins(this.parent.environment(), this.parent.err()::printNow).of(List.of(image))
			.valueStream()
			.findFirst()
			.orElseThrow(() -> new CommandException(ExitStatus.FAILED,
					"You have no login for " + registry + ": run 'docker login " + registry + "' first"));
		return change("PUT", registry, login, dryRun);
	}

	@Command(description = "Removes a login from the cluster.")
	int logout(@Parameters(paramLabel = "REGISTRY", description = REGISTRY) String registry,
			@Option(names = "--dry-run", description = DryRun.HELP) boolean dryRun) {
		return change("DELETE", registry, null, dryRun);
	}

	@Command(aliases = "ls", description = "Lists the registries for which the cluster has a login.")
	int list() {
		Table table = new Table("REGISTRY", "STORED");
		ask("GET", DockerPath.of("cluster", "registries"), null).path("registries")
			.forEach((one) -> table.row(CliJson.text(one, "registry"), CliJson.text(one, "stored")));
		table.print(this.parent.out());
		return ExitStatus.SUCCESS;
	}

	private int change(String method, String registry, @Nullable JsonNode login, boolean dryRun) {
		if (dryRun) {
			ask("GET", DockerPath.of("cluster", "registries"), null);
		}
		else {
			ask(method, DockerPath.of("cluster", "registries", registry), login);
		}
		this.parent.out()
			.printNow("The cluster " + (dryRun ? "would have " : "has ") + ((login != null) ? "your" : "no")
					+ " login for " + registry + ".");
		return ExitStatus.SUCCESS;
	}

	private JsonNode ask(String method, DockerPath path, @Nullable JsonNode body) {
		return this.parent.node().exchange(method, path, body);
	}

}
