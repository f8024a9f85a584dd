package com.deblox.dockermod.cli;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

import com.deblox.dockermod.cli.access.AuditCommand;
import com.deblox.dockermod.cli.access.ContextCommand;
import com.deblox.dockermod.cli.access.DownloadCommand;
import com.deblox.dockermod.cli.access.LimitsCommand;
import com.deblox.dockermod.cli.access.LoginCommand;
import com.deblox.dockermod.cli.access.LogoutCommand;
import com.deblox.dockermod.cli.access.RegistryCommand;
import com.deblox.dockermod.cli.access.ShareCommand;
import com.deblox.dockermod.cli.access.TokenCommand;
import com.deblox.dockermod.cli.backups.BackupsCommand;
import com.deblox.dockermod.cli.containers.EventsCommand;
import com.deblox.dockermod.cli.containers.FailoverCommand;
import com.deblox.dockermod.cli.containers.MoveCommand;
import com.deblox.dockermod.cli.containers.ProblemsCommand;
import com.deblox.dockermod.cli.containers.PsCommand;
import com.deblox.dockermod.cli.containers.UpdateCommand;
import com.deblox.dockermod.cli.domains.CertificatesCommand;
import com.deblox.dockermod.cli.domains.DomainsCommand;
import com.deblox.dockermod.cli.domains.IngressCommand;
import com.deblox.dockermod.cli.logs.LogsCommand;
import com.deblox.dockermod.cli.nodes.ClusterCommand;
import com.deblox.dockermod.cli.nodes.DoctorCommand;
import com.deblox.dockermod.cli.nodes.NodesCommand;
import com.deblox.dockermod.cli.output.ListOptions;
import com.deblox.dockermod.cli.projects.DeployCommand;
import com.deblox.dockermod.cli.projects.HistoryCommand;
import com.deblox.dockermod.cli.projects.ProjectsCommand;
import com.deblox.dockermod.cli.projects.RestartCommand;
import com.deblox.dockermod.cli.projects.RollbackCommand;
import com.deblox.dockermod.cli.projects.RunCommand;
import com.deblox.dockermod.cli.projects.SecretCommand;
import com.deblox.dockermod.cli.projects.StatusCommand;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The commands of {@code dockermod}, in the groups and the order of its help. To read the
 * options of all commands takes longer than to run one, so this table creates them on
 * demand.
 */
final class Subcommands {

	private static final List<Group> GROUPS = List.of(
			new Group("A project, in its folder or with -p", List.of(
					new Entry("deploy", "Deploy the compose project of this folder", DeployCommand::new),
					new Entry("status", "Show the project on one screen", StatusCommand::new),
					new Entry("logs", "Print the logs of containers, merged by time", LogsCommand::new),
					new Entry("run", "Run a command in a one-off container of a service",
							() -> new CommandLine(new RunCommand()).setStopAtPositional(true)),
					new Entry("restart", "Replace the replicas of services, as a deploy would", RestartCommand::new),
					new Entry("history", "List the deploys", HistoryCommand::new),
					new Entry("rollback", "Return a project to an earlier deploy", RollbackCommand::new),
					new Entry("secret", "Keep the passwords of projects in the cluster", SecretCommand::new))),
			new Group("Projects and containers", List.of(
					new Entry("projects", "List and remove compose projects", ProjectsCommand::new),
					new Entry("ps", "List the containers of all nodes", PsCommand::new),
					new Entry("problems", "List the containers and nodes that have a problem", ProblemsCommand::new),
					new Entry("events", "Follow the events of containers and nodes", EventsCommand::new),
					new Entry("update", "Replace containers, with a newer image or other settings", UpdateCommand::new),
					new Entry("move", "Move a project, a container or a volume to another node", MoveCommand::new),
					new Entry("failover", "List the containers that fail over to another host", FailoverCommand::new),
					new Entry("backups", "Create, list and restore backups, also the nightly ones",
							BackupsCommand::new))),
			new Group("Domains", List.of(
					new Entry("domains", "List the domains, with their replicas and certificates", DomainsCommand::new),
					new Entry("certificates", "List, add and renew certificates, and print the CAs",
							CertificatesCommand::new),
					new Entry("ingress", "Choose the hosts that serve the domains", IngressCommand::new))),
			new Group("Hosts", List.of(new Entry("nodes", "List, drain and unregister the nodes", NodesCommand::new),
					new Entry("cluster", "Install, upgrade, join, leave or restore a cluster", ClusterCommand::new),
					new Entry("doctor", "Check this host and the cluster, and suggest fixes", DoctorCommand::new))),
			new Group("Access",
					List.of(new Entry("context", "Connect the docker command to the cluster", ContextCommand::new),
							new Entry("download", "Get this command for a laptop or a CI job", DownloadCommand::new),
							new Entry("login", "Sign in with your company's provider", LoginCommand::new),
							new Entry("logout", "Sign out", LogoutCommand::new),
							new Entry("token", "Issue, list, revoke and renew tokens", TokenCommand::new),
							new Entry("registry", "Store logins for private registries in the cluster",
									RegistryCommand::new),
							new Entry("share", "Let others read the states and logs of a project", ShareCommand::new),
							new Entry("limits", "Show your limits, and what uses them", LimitsCommand::new),
							new Entry("audit", "List who changed what", AuditCommand::new))),
			new Group("Help",
					List.of(method("help", "Describe a command"), method("manual", "Print the manual page"),
							method("completion", "Print a completion script for bash and zsh"),
							method("version", "Print the version"))));

	private static final String EXAMPLES = """

			Examples:
			  dockermod deploy                     Deploy the compose.yaml of this folder
			  dockermod logs -f web                Follow the log of its service web
			  dockermod status -p shop             Show another project
			  dockermod context                    Let 'docker' work on the whole cluster
			  dockermod move shop host-b           Move a compose project with its data
			  dockermod nodes drain --move host-b  Empty a node before its maintenance

			Each list also takes 'ls', as in 'dockermod domains ls'.
			'dockermod help COMMAND' describes a command and its options.
			""";

	private Subcommands() {
	}

	/** Adds the command with this name. For any other word, it adds all commands. */
	static void addTo(CommandLine root, String word) {
		List<Entry> all = GROUPS.stream().flatMap((group) -> group.entries().stream()).toList();
		boolean isKnown = all.stream().anyMatch((entry) -> entry.name().equals(word))
				|| FamilyMember.hasFirstWord(word);
		Predicate<String> isWanted = (name) -> !isKnown || name.equals(word);
		all.stream()
			.filter((entry) -> isWanted.test(entry.name()))
			.forEach((entry) -> root.addSubcommand(entry.name(), entry.command().get()));
		root.getSubcommands().values().forEach((command) -> acceptLs(command.getCommandSpec()));
		FamilyMember.addAll(root, isWanted);
	}

	/** Lets a command that only lists skip the word {@code ls}. */
	private static void acceptLs(CommandSpec command) {
		if (command.findOption("--format") != null && command.findOption("--dry-run") == null
				&& !command.subcommands().containsKey("ls")) {
			command.preprocessor((words, spec, argument, info) -> {
				if (!words.isEmpty() && ListOptions.WORDS.contains(words.peek())) {
					words.pop();
				}
				return false;
			});
		}
	}

	/** Returns the groups with one line for each command, and examples. */
	static String overview() {
		StringBuilder text = new StringBuilder();
		for (Group group : GROUPS) {
			text.append('\n').append(group.heading()).append(":\n");
			group.entries().forEach((entry) -> text.append("  %-14s%s%n".formatted(entry.name(), entry.summary())));
		}
		return text.append(EXAMPLES).toString();
	}

	private static Entry method(String name, String summary) {
		return new Entry(name, summary, () -> CommandLine.getCommandMethods(DockerModCommand.class, name).getFirst());
	}

	private record Group(String heading, List<Entry> entries) {
	}

	private record Entry(String name, String summary, Supplier<Object> command) {
	}

}
