package com.deblox.dockermod.cli.install;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.backups.setup.ServersSetup;
import com.deblox.dockermod.cli.connection.ClusterNotice;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.connection.NodeAddress;
import com.deblox.dockermod.cli.install.Plan.Goal;
import com.deblox.dockermod.cli.install.Plan.Step;
import com.deblox.dockermod.cli.servers.Destination;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code dockermod cluster install}: installs, extends or upgrades a cluster over ssh.
 */
@Command(name = "install",
		description = "Makes a cluster of Debian or Ubuntu servers over ssh, installs Docker where it is missing, and sets up backups. It checks all servers before any change. Repeat it to go on after a failure, to add a server, or to upgrade one server after the other.",
		exitCodeList = { "0:all servers are well", "1:a server does not fit, or a step failed", "2:wrong usage",
				"4:the cluster runs, but doctor has found errors, or a check has failed" },
		footer = { "",
				"If the first server is in a cluster, the others join it. The command never restarts a Docker that runs, and never turns a firewall on." })
public final class InstallCommand implements Callable<Integer> {

	@Spec
	@SuppressWarnings("NullAway.Init")
	private CommandSpec spec;

	@Parameters(paramLabel = "SERVER", arity = "1..*",
			description = "A login as root or with sudo: [USER@]HOST[:PORT]. Add =INTERFACE or =ADDRESS to choose where the other servers reach it")
	private List<String> logins = new ArrayList<>();

	@Option(names = "--package", paramLabel = "FILE|FOLDER",
			description = "The Debian package, or a folder with some. Can be repeated, and the newest version counts (default: DOCKERMOD_PACKAGES, which script/dockermod sets)")
	private List<Path> packages = new ArrayList<>();

	@Option(names = "--name", paramLabel = "NAME",
			description = "The name of a new cluster and of its context, such as production (default: the cluster deblox, with the context dockermod)")
	private @Nullable String name;

	@Option(names = "--port", paramLabel = "PORT",
			description = "The plain port for clients of a new cluster (default: 8080)")
	private @Nullable Integer port;

	@Option(names = "--ingress",
			description = "Let these servers serve domains at ports 80 and 443. With this, you accept the terms of the CA, which is Let's Encrypt by default")
	private boolean ingress;

	@Option(names = "--backups", paramLabel = "REPOSITORY",
			description = "Where two servers keep the hourly and nightly backups: a folder on each, or a storage such as sftp:backup@storage:/srv/restic or s3:s3.amazonaws.com/bucket (default: "
					+ BackupChoice.DEFAULT_FOLDER + ", unless the cluster has a setup or projects already)")
	private @Nullable String backups;

	@Option(names = "--no-backups", description = "Set up no backups, and tell the cluster that it needs none")
	private boolean declinesBackups;

	@Option(names = "--webhook", paramLabel = "URL",
			description = "The webhook of your chat, which gets a test message and then each problem, as with 'webhook set'")
	private @Nullable String webhook;

	@Option(names = "--heartbeat", paramLabel = "URL",
			description = "A dead man's switch, which the cluster then calls each minute")
	private @Nullable String heartbeat;

	@Option(names = "--prepare", description = "Create no cluster, so that 'cluster restore' can use the servers")
	private boolean preparesOnly;

	@Option(names = "--allow-downgrade", description = "Install the package even on servers with a newer version")
	private boolean allowsDowngrade;

	@Option(names = { "-y", "--yes" }, description = "Do not ask in a terminal")
	private boolean yes;

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	@Override
	public Integer call() throws InterruptedException {
		checkUsage();
		List<Destination> destinations = this.logins.stream().map(Destination::parse).distinct().toList();
		require(destinations.stream().map(Destination::toString).distinct().count() == destinations.size(),
				"A server has two interfaces in this command: name each server once");
		List<NodeAddress> addresses = this.preparesOnly ? List.of()
				: destinations.stream().map(Destination::address).toList();
		Goal goal = new Goal(findPackages(), this.name, this.port, this.ingress, this.preparesOnly,
				this.allowsDowngrade, this.backups, this.declinesBackups);
		String aftermath = "Nothing was changed.";
		try {
			say("Checking the servers …");
			Servers servers = Servers.logIn(destinations, command().environment());
			List<Facts> facts = Server.atOnce(servers.all(), Server::facts);
			Plan plan = new Planner(goal, facts).plan(servers.findReached(facts));
			Handover handover = new Handover(plan, servers, addresses, command());
			handover.checkContextName();
			servers.checkPorts(plan, false);
			show(plan);
			if (this.dryRun) {
				return ExitStatus.SUCCESS;
			}
			confirm(plan);
			aftermath = "The command has stopped here. Fix that and repeat it: it goes on with what is left."
					+ (plan.steps().stream().anyMatch((step) -> step.facts().isMember() && step.file() != null)
							? " To roll back, add --package OLD.deb --allow-downgrade." : "");
			new Installation(plan, servers, command().out(), Server.PATIENCE).run();
			return handover.finish(this.webhook, this.heartbeat);
		}
		catch (CommandException ex) {
			throw new CommandException(ex.status(), ex.getMessage() + "\n" + aftermath, ex);
		}
	}

	private void checkUsage() {
		for (CommandLine line = this.spec.commandLine(); line != null; line = line.getParent()) {
			for (String option : List.of("--context", "--node", "--directory")) {
				require(!line.getParseResult().hasMatchedOption(option),
						"This command works on the servers that you name: leave out " + option);
			}
		}
		require(this.name == null || this.name.matches("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}"),
				"--name is '" + this.name + "': use at most 64 letters, digits, '_', '.' and '-'");
		require(this.port == null || (this.port > 0 && this.port <= 65535),
				"--port is " + this.port + ": use a port from 1 to 65535");
		require(!this.preparesOnly || (!this.ingress
				&& Stream.of(this.name, this.backups, this.webhook, this.heartbeat).allMatch(Objects::isNull)),
				"--prepare creates no cluster: leave out --ingress, --name, --backups, --webhook and --heartbeat");
		require(this.backups == null || !this.declinesBackups,
				"--backups and --no-backups exclude each other: use one of them");
		if (this.backups != null) {
			ServersSetup.checkLocation(this.backups);
		}
	}

	private static void require(boolean condition, String otherwise) {
		if (!condition) {
			throw new CommandException(ExitStatus.USAGE, otherwise);
		}
	}

	private List<PackageFile> findPackages() {
		CliEnvironment environment = command().environment();
		List<PackageFile> files = PackageFile
			.findNewest(this.packages.isEmpty() ? Optional.ofNullable(environment.variable("DOCKERMOD_PACKAGES"))
				.map(environment::path)
				.stream()
				.toList() : this.packages);
		require(this.packages.isEmpty() || !files.isEmpty(),
				"The folder of --package has no dockermod_*.deb: 'script/package' builds one in a clone");
		return files;
	}

	private void show(Plan plan) {
		say(this.preparesOnly ? "The plan:" : "The plan for the cluster " + plan.cluster() + ":");
		for (Step step : plan.steps()) {
			say("   " + step.facts() + " at " + step.address());
			List<String> changes = plan.describe(step);
			(changes.isEmpty() ? List.of("keep DockerMod " + step.version()) : changes)
				.forEach((change) -> say("      " + change));
		}
		plan.backups().explain().ifPresent(this::say);
		plan.warnings().forEach((warning) -> command().err().printNow("Warning: " + warning));
	}

	private void confirm(Plan plan) {
		boolean changes = plan.steps().stream().anyMatch((step) -> !plan.describe(step).isEmpty());
		if (changes && !this.yes && command().environment().terminal()
				&& !new ClusterNotice(command()).confirms("Go on? [y/N] ")) {
			throw new CommandException(ExitStatus.FAILED, "You have not agreed to the plan.");
		}
	}

	private Invocation command() {
		return (Invocation) this.spec.root().userObject();
	}

	private void say(String line) {
		command().out().printNow(line);
	}

}
