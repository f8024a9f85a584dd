package com.deblox.dockermod.cli.install;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.ClusterNotice;
import com.deblox.dockermod.cli.connection.DockerContext;
import com.deblox.dockermod.cli.connection.DockerFolder;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.connection.KnownServers;
import com.deblox.dockermod.cli.connection.LoginContext;
import com.deblox.dockermod.cli.connection.NodeAddress;
import com.deblox.dockermod.cli.install.Plan.Goal;
import com.deblox.dockermod.cli.install.Plan.Step;
import com.deblox.dockermod.cli.output.DoctorReport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

/**
 * {@code dockermod cluster install}: installs, extends or upgrades a cluster over ssh.
 */
@Command(name = "install",
		description = "Makes a cluster of Debian or Ubuntu servers over ssh, and installs Docker where it is missing. It checks all servers before any change. Repeat it to go on after a failure, to add a server, or to upgrade one server after the other.",
		exitCodeList = { "0:all servers are well", "1:a server does not fit, or a step failed", "2:wrong usage",
				"4:the cluster runs, but doctor has found errors" },
		footer = { "",
				"If the first server is in a cluster, the others join it. The command never restarts a Docker that runs, and never turns a firewall on." })
public final class InstallCommand implements Callable<Integer> {

	private static final Duration PATIENCE = Duration.ofMinutes(3);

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
		Goal goal = new Goal(findPackages(), this.name, this.port, this.ingress, this.preparesOnly,
				this.allowsDowngrade);
		String aftermath = "Nothing was changed.";
		try {
			say("Checking the servers …");
			Servers servers = Servers.logIn(destinations, command().environment());
			List<Facts> facts = Server.atOnce(servers.all(), Server::facts);
			Plan plan = new Planner(goal, facts).plan(servers.findReached(facts));
			servers.checkPorts(plan, false);
			show(plan);
			if (this.dryRun) {
				return ExitStatus.SUCCESS;
			}
			confirm(plan);
			aftermath = "The command has stopped here. Fix that and repeat it: it goes on with what is left."
					+ (plan.steps().stream().anyMatch((step) -> step.facts().isMember() && step.file() != null)
							? " To roll back, add --package OLD.deb --allow-downgrade." : "");
			new Installation(plan, servers, command().out(), PATIENCE).run();
			return finish(plan, servers.all().getFirst());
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
		require(!this.preparesOnly || (!this.ingress && this.name == null),
				"--prepare creates no cluster: leave out --ingress and --name");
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
		plan.warnings().forEach((warning) -> command().err().printNow("Warning: " + warning));
	}

	private void confirm(Plan plan) {
		boolean changes = plan.steps().stream().anyMatch((step) -> !plan.describe(step).isEmpty());
		if (changes && !this.yes && command().environment().terminal()
				&& !new ClusterNotice(command()).confirms("Go on? [y/N] ")) {
			throw new CommandException(ExitStatus.FAILED, "You have not agreed to the plan.");
		}
	}

	private int finish(Plan plan, Server first) {
		if (this.preparesOnly) {
			say("The servers are ready. Next, run 'dockermod cluster restore' on " + first + ".");
			return ExitStatus.SUCCESS;
		}
		say("Running dockermod doctor …");
		JsonNode doctor = first.doctor();
		DoctorReport report = new DoctorReport(doctor.path("findings").valueStream().map(Finding::of).toList());
		report.print(doctor.path("nodes").size(), command().out());
		String dockermod = "dockermod " + connect(plan, first);
		if (report.status() == ExitStatus.FAILED) {
			say("Next, fix these errors, and check with '" + dockermod + " doctor'.");
			return ExitStatus.PARTIAL;
		}
		say("The cluster " + plan.cluster() + " is ready. Next, run this in the folder of a compose file:");
		say("  " + dockermod + " deploy");
		if (!this.ingress && !plan.newcomers().isEmpty()) {
			say(plan.first().facts().isMember()
					? "A new server serves no domains: before you point DNS records at it, repeat this command with --ingress."
					: "For domains with HTTPS, first repeat this command with --ingress.");
		}
		return ExitStatus.SUCCESS;
	}

	/**
	 * Creates a context or tells it the servers, unless it may be another cluster, and
	 * returns the option for the cluster.
	 */
	private String connect(Plan plan, Server first) {
		boolean namesContext = plan.cluster().length() > 1
				&& !List.of(Planner.DEFAULT_NAME, "default").contains(plan.cluster());
		String context = namesContext ? plan.cluster() : "dockermod";
		List<NodeAddress> addresses = plan.steps()
			.stream()
			.map((step) -> NodeAddress.parse("ssh://" + step.facts(), "The server"))
			.toList();
		// a login gets a new group only with its next connection, so root asks
		KnownServers servers = KnownServers.of(plan.cluster(), first.authority(), addresses);
		CliEnvironment environment = command().environment();
		DockerContext existing = DockerContext.find(context, environment);
		if (existing == null) {
			DockerFolder folder = new DockerFolder(new LoginContext(environment).dockerConfig());
			folder.writeContext(context, addresses.getFirst());
			servers.write(folder, context);
			say("Created the context " + context + ", for docker and dockermod.");
		}
		else if (!servers.addTo(existing, environment)) {
			String option = "--node ssh://" + plan.first().facts();
			say("Your context " + existing + " stays as it is. 'dockermod " + option + " context " + context
					+ "' points it at this cluster, and another name creates a second context.");
			return option;
		}
		return "--context " + context;
	}

	private Invocation command() {
		return (Invocation) this.spec.root().userObject();
	}

	private void say(String line) {
		command().out().printNow(line);
	}

}
