package com.deblox.dockermod.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.Subcommand.Trait;
import com.deblox.dockermod.cli.access.AuditCommand;
import com.deblox.dockermod.cli.access.CertificateAuthorityCommand;
import com.deblox.dockermod.cli.access.ContextCommand;
import com.deblox.dockermod.cli.access.DownloadCommand;
import com.deblox.dockermod.cli.access.LimitsCommand;
import com.deblox.dockermod.cli.access.LoginCommand;
import com.deblox.dockermod.cli.access.LogoutCommand;
import com.deblox.dockermod.cli.access.RegistryCommand;
import com.deblox.dockermod.cli.access.ShareCommand;
import com.deblox.dockermod.cli.access.TokenCommand;
import com.deblox.dockermod.cli.backups.BackupCommand;
import com.deblox.dockermod.cli.backups.BackupsCommand;
import com.deblox.dockermod.cli.backups.RestoreCommand;
import com.deblox.dockermod.cli.containers.EventsCommand;
import com.deblox.dockermod.cli.containers.FailoverCommand;
import com.deblox.dockermod.cli.containers.MoveCommand;
import com.deblox.dockermod.cli.containers.ProblemsCommand;
import com.deblox.dockermod.cli.containers.PsCommand;
import com.deblox.dockermod.cli.containers.UpdateCommand;
import com.deblox.dockermod.cli.domains.CertificatesCommand;
import com.deblox.dockermod.cli.domains.DomainsCommand;
import com.deblox.dockermod.cli.domains.IngressCommand;
import com.deblox.dockermod.cli.domains.OrderCertificateCommand;
import com.deblox.dockermod.cli.domains.RemoveCertificateCommand;
import com.deblox.dockermod.cli.logs.LogsCommand;
import com.deblox.dockermod.cli.nodes.ClusterCommand;
import com.deblox.dockermod.cli.nodes.DoctorCommand;
import com.deblox.dockermod.cli.nodes.DrainCommand;
import com.deblox.dockermod.cli.nodes.NodeStateCommand;
import com.deblox.dockermod.cli.nodes.NodesCommand;
import com.deblox.dockermod.cli.nodes.RebalanceCommand;
import com.deblox.dockermod.cli.nodes.RecoverCommand;
import com.deblox.dockermod.cli.nodes.UnregisterCommand;
import com.deblox.dockermod.cli.nodes.WebhookCommand;
import com.deblox.dockermod.cli.projects.DeployCommand;
import com.deblox.dockermod.cli.projects.GitCommand;
import com.deblox.dockermod.cli.projects.HistoryCommand;
import com.deblox.dockermod.cli.projects.ProjectsCommand;
import com.deblox.dockermod.cli.projects.RestartCommand;
import com.deblox.dockermod.cli.projects.RollbackCommand;
import com.deblox.dockermod.cli.projects.RunCommand;
import com.deblox.dockermod.cli.projects.SecretCommand;
import com.deblox.dockermod.cli.projects.StatusCommand;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * The commands of {@code dockermod}, in the groups and the order of its help. To read the
 * options of all commands takes longer than to run one, so this table creates them on
 * demand. A member of a family needs a row only if it has a trait, or if the class of the
 * family does not declare it.
 */
final class Subcommands {

	private static final List<Subcommand> PROJECT = List.of(
			Subcommand.of("deploy", "Deploy the compose project of this folder", DeployCommand::new, Trait.CHANGE),
			Subcommand.of("status", "Show the project on one screen", StatusCommand::new),
			Subcommand.of("logs", "Print the logs of containers, merged by time", LogsCommand::new),
			Subcommand.of("run", "Run a command in a one-off container of a service",
					() -> new CommandLine(new RunCommand()).setStopAtPositional(true), Trait.CHANGE),
			Subcommand.of("restart", "Replace the replicas of services, as a deploy would", RestartCommand::new,
					Trait.CHANGE),
			Subcommand.of("history", "List the deploys", HistoryCommand::new, Trait.LS),
			Subcommand.of("rollback", "Return a project to an earlier deploy", RollbackCommand::new, Trait.CHANGE)
				.exceptWith("--list", "--show"),
			Subcommand.of("git", "Deploy each push to a branch", GitCommand::new, Trait.LS),
			Subcommand.member("git check", Trait.CHANGE), Subcommand.member("git connect", Trait.CHANGE),
			Subcommand.member("git disconnect", Trait.CHANGE), Subcommand.member("git pause", Trait.CHANGE),
			Subcommand.member("git resume", Trait.CHANGE),
			Subcommand.of("secret", "Keep the passwords and variables of projects", SecretCommand::new),
			Subcommand.member("secret remove", Trait.CHANGE), Subcommand.member("secret set", Trait.CHANGE));

	private static final List<Subcommand> CONTAINERS = List.of(
			Subcommand.of("projects", "List and remove compose projects", ProjectsCommand::new),
			Subcommand.member("projects apply", Trait.CHANGE), Subcommand.member("projects purge", Trait.CHANGE),
			Subcommand.member("projects remove", Trait.CHANGE),
			Subcommand.of("ps", "List the containers of all nodes", PsCommand::new, Trait.LS),
			Subcommand
				.of("problems", "List the containers and nodes that have a problem", ProblemsCommand::new, Trait.LS),
			Subcommand.of("events", "Follow the events of containers and nodes", EventsCommand::new),
			Subcommand
				.of("update", "Replace containers, with a newer image or other settings", UpdateCommand::new,
						Trait.CHANGE)
				.exceptWith("--check"),
			Subcommand
				.of("move", "Move a project, a container or a volume to another node", MoveCommand::new, Trait.CHANGE)
				.exceptWith("--follow", "--list"),
			Subcommand.of("failover", "List the containers that fail over to another host", FailoverCommand::new)
				.exceptWith("--force", "--forget"),
			Subcommand.of("backups", "Create, list and restore backups, also the nightly ones", BackupsCommand::new,
					Trait.REPOSITORY, Trait.LS),
			Subcommand.member("backups create", BackupCommand::new, Trait.CHANGE).exceptWith("--verify"),
			Subcommand.member("backups restore", RestoreCommand::new, Trait.REPOSITORY_WITH_AT, Trait.CHANGE),
			Subcommand.member("backups disable", Trait.CHANGE),
			Subcommand.member("backups fence", Trait.REPOSITORY, Trait.FILLS, Trait.CHANGE),
			Subcommand.member("backups run", Trait.REPOSITORY, Trait.FILLS, Trait.CHANGE),
			Subcommand.member("backups secret", Trait.REPOSITORY), Subcommand.member("backups setup", Trait.CHANGE));

	private static final List<Subcommand> DOMAINS = List.of(
			Subcommand.of("domains", "List the domains, with their replicas and certificates", DomainsCommand::new,
					Trait.LS),
			Subcommand.member("domains grant", Trait.CHANGE), Subcommand.member("domains revoke", Trait.CHANGE),
			Subcommand.of("certificates", "List, order, add and renew certificates, and print the CAs",
					CertificatesCommand::new, Trait.LS),
			Subcommand.member("certificates add", CertificatesCommand.Add::new, Trait.CHANGE),
			Subcommand.member("certificates order", OrderCertificateCommand::new, Trait.CHANGE),
			Subcommand.member("certificates remove", RemoveCertificateCommand::new, Trait.CHANGE),
			Subcommand.member("certificates renew", CertificatesCommand.Renew::new, Trait.CHANGE),
			Subcommand.member("certificates replace-keys", CertificatesCommand.ReplaceKeys::new, Trait.CHANGE),
			Subcommand.member("certificates domains-ca", CertificatesCommand.Authority::new),
			Subcommand.member("certificates cluster-ca", CertificateAuthorityCommand::new),
			Subcommand.of("ingress", "Choose the hosts that serve the domains", IngressCommand::new, Trait.LS),
			Subcommand.member("ingress add-middleware", Trait.CHANGE), Subcommand.member("ingress add", Trait.CHANGE),
			Subcommand.member("ingress remove-middleware", Trait.CHANGE),
			Subcommand.member("ingress remove", Trait.CHANGE), Subcommand.member("ingress trust", Trait.CHANGE));

	private static final List<Subcommand> HOSTS = List.of(
			Subcommand.of("nodes", "List, drain and unregister the nodes", NodesCommand::new, Trait.LS),
			Subcommand.member("nodes drain", DrainCommand::new, Trait.CHANGE),
			Subcommand.member("nodes undrain", NodeStateCommand::undrain, Trait.CHANGE),
			Subcommand.member("nodes rebalance", RebalanceCommand::new, Trait.CHANGE),
			Subcommand.member("nodes recover", RecoverCommand::new, Trait.REPOSITORY, Trait.CHANGE),
			Subcommand.member("nodes unregister", UnregisterCommand::new, Trait.CHANGE),
			Subcommand.member("nodes register", NodeStateCommand::register, Trait.CHANGE),
			Subcommand.of("cluster", "Install, upgrade, join, leave or restore a cluster", ClusterCommand::new),
			Subcommand.member("cluster address", Trait.HOST_ONLY, Trait.CHANGE),
			Subcommand.member("cluster create", Trait.HOST_ONLY, Trait.CHANGE),
			Subcommand.member("cluster install", Trait.CHANGE), Subcommand.member("cluster invite", Trait.HOST_ONLY),
			Subcommand.member("cluster join", Trait.HOST_ONLY, Trait.CHANGE),
			Subcommand.member("cluster leave", Trait.HOST_ONLY, Trait.CHANGE),
			Subcommand.member("cluster remove", Trait.CHANGE), Subcommand.member("cluster restore", Trait.CHANGE),
			Subcommand.of("webhook", "Send the problems to your chat", WebhookCommand::new),
			Subcommand.member("webhook set", Trait.CHANGE), Subcommand.member("webhook remove", Trait.CHANGE),
			Subcommand.of("doctor", "Check this host and the cluster, and suggest fixes", DoctorCommand::new));

	private static final List<Subcommand> ACCESS = List.of(
			Subcommand.of("context", "Connect the docker command to the cluster", ContextCommand::new),
			Subcommand.of("download", "Get this command for a laptop or a CI job", DownloadCommand::new),
			Subcommand.of("login", "Sign in with your company's provider", LoginCommand::new),
			Subcommand.of("logout", "Sign out", LogoutCommand::new),
			Subcommand.of("token", "Issue, list, revoke and renew tokens", TokenCommand::new),
			Subcommand.member("token create", Trait.CHANGE), Subcommand.member("token renew", Trait.CHANGE),
			Subcommand.member("token revoke", Trait.CHANGE),
			Subcommand.of("registry", "Store logins for private registries in the cluster", RegistryCommand::new),
			Subcommand.member("registry login", Trait.CHANGE), Subcommand.member("registry logout", Trait.CHANGE),
			Subcommand.of("share", "Let others read the states and logs of a project", ShareCommand::new, Trait.CHANGE)
				.exceptWith("--list"),
			Subcommand.of("limits", "Show your limits, and what uses them", LimitsCommand::new, Trait.LS),
			Subcommand.of("audit", "List who changed what", AuditCommand::new, Trait.LS));

	private static final List<Subcommand> HELP = List.of(method("help", "Describe a command"),
			method("manual", "Print the manual page"),
			method("completion", "Print a completion script for bash and zsh"), method("version", "Print the version"));

	private static final List<Group> GROUPS = List.of(new Group("A project, in its folder or with -p", PROJECT),
			new Group("Projects and containers", CONTAINERS), new Group("Domains", DOMAINS), new Group("Hosts", HOSTS),
			new Group("Access", ACCESS), new Group("Help", HELP));

	private static final List<Subcommand> ALL = GROUPS.stream().flatMap((group) -> group.rows().stream()).toList();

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
		List<Subcommand> family = ALL.stream().filter((row) -> row.path().split(" ", 2)[0].equals(word)).toList();
		(family.isEmpty() ? ALL : family).forEach((row) -> row.addTo(root));
	}

	static boolean isHostOnly(ParseResult root) {
		ParseResult last = last(root);
		return !last.isUsageHelpRequested()
				&& rowOf(last).filter((row) -> row.traits().contains(Trait.HOST_ONLY)).isPresent();
	}

	static boolean opensRepository(ParseResult root) {
		boolean isHelp = root.asCommandLineList()
			.stream()
			.anyMatch((line) -> line.isUsageHelpRequested() || line.isVersionHelpRequested());
		return !isHelp && (has(root, Trait.REPOSITORY)
				|| (has(root, Trait.REPOSITORY_WITH_AT) && last(root).hasMatchedOption("--at")));
	}

	static boolean has(ParseResult root, Trait trait) {
		return rowOf(last(root)).filter((row) -> row.traits().contains(trait)).isPresent();
	}

	/** Returns the value of {@code --directory}, which can stand after any word. */
	static @Nullable Path directory(ParseResult line) {
		if (line.hasMatchedOption("--directory")) {
			return line.matchedOption("--directory").getValue();
		}
		return line.hasSubcommand() ? directory(line.subcommand()) : null;
	}

	static boolean isChange(ParseResult root) {
		ParseResult last = last(root);
		return rowOf(last).filter((row) -> row.isChange(last)).isPresent();
	}

	/**
	 * Refuses the options of a family that its member would ignore, as in
	 * {@code backups -p shop create}.
	 */
	static void checkOptions(ParseResult root) {
		ParseResult family = root.subcommand();
		ParseResult member = last(root);
		if (family == null || rowOf(member).filter(Subcommand::isDetached).isEmpty()) {
			return;
		}
		Stream.concat(family.matchedOptions().stream(), member.matchedOptions().stream().filter(OptionSpec::inherited))
			.map(OptionSpec::longestName)
			.filter((name) -> root.commandSpec().findOption(name) == null)
			.findFirst()
			.ifPresent((name) -> {
				throw new ParameterException(member.commandSpec().commandLine(), name + " has no effect at this place");
			});
	}

	private static ParseResult last(ParseResult line) {
		return line.hasSubcommand() ? last(line.subcommand()) : line;
	}

	private static Optional<Subcommand> rowOf(ParseResult command) {
		CommandSpec spec = command.commandSpec();
		String path = spec.qualifiedName().substring(spec.root().name().length()).strip();
		return ALL.stream().filter((row) -> row.path().equals(path)).findFirst();
	}

	/** Returns the groups with one line for each command, and examples. */
	static String overview() {
		StringBuilder text = new StringBuilder();
		for (Group group : GROUPS) {
			text.append('\n').append(group.heading()).append(":\n");
			group.rows()
				.stream()
				.filter((row) -> !row.summary().isEmpty())
				.forEach((row) -> text.append("  %-14s%s%n".formatted(row.path(), row.summary())));
		}
		return text.append(EXAMPLES).toString();
	}

	private static Subcommand method(String name, String summary) {
		return Subcommand.of(name, summary,
				() -> CommandLine.getCommandMethods(DockerModCommand.class, name).getFirst());
	}

	private record Group(String heading, List<Subcommand> rows) {
	}

}
