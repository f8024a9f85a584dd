package com.deblox.dockermod.cli.nodes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.HostAddress;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.PrivateFiles;
import com.deblox.dockermod.cli.backups.BackupsCommand;
import com.deblox.dockermod.cli.backups.archives.BackupOutput;
import com.deblox.dockermod.cli.backups.cluster.ClusterBackup;
import com.deblox.dockermod.cli.backups.cluster.NightlyClient;
import com.deblox.dockermod.cli.backups.recovery.ClusterRestore;
import com.deblox.dockermod.cli.backups.repository.NightlySettings;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.domains.IngressCommand;
import com.deblox.dockermod.cli.host.ClusterFolder;
import com.deblox.dockermod.cli.host.ClusterSettings;
import com.deblox.dockermod.cli.host.NodeService;
import com.deblox.dockermod.cli.install.RemoteRestore;
import com.deblox.dockermod.cli.install.Server;
import com.deblox.dockermod.cli.servers.Destination;
import com.deblox.dockermod.server.security.SecretFile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/**
 * {@code dockermod cluster restore}: creates a lost cluster again, from its nightly
 * backups.
 */
@Command(name = "restore",
		description = "Brings a lost cluster back from its nightly backups: its secrets, tokens, limits, certificates and projects. It replaces no data, goes on after a failure, and can be repeated.",
		exitCodeList = { "0:everything is back", "1:the command failed before the projects", "2:wrong usage",
				"3:no node answered", "4:the table or a message names what is not back" },
		footer = { "",
				"Run it on a laptop with --first, after 'cluster install --prepare'. Or run it as root on a new host with the package, in place of 'cluster create'." })
final class ClusterRestoreCommand implements Callable<Integer> {

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private ClusterCommand cluster;

	@Parameters(arity = "0..1", paramLabel = "REPOSITORY", description = BackupsCommand.REPOSITORY_HELP
			+ " (default with --first: that of the file which the setup has left for the context)")
	private @Nullable String repository;

	@Option(names = "--first", paramLabel = "SERVER",
			description = "Restore on this server through ssh, as in root@host-a, with the password that this machine keeps for the context")
	private @Nullable String first;

	@Option(names = "--password-file", paramLabel = "FILE", description = BackupsCommand.PASSWORD_HELP)
	private @Nullable Path passwordFile;

	@Option(names = "--interface", paramLabel = "INTERFACE",
			description = "Make this host the first of the cluster, at this interface. Without it, the node that you are connected to must have the cluster's secret")
	private @Nullable String networkInterface;

	@Option(names = "--join", paramLabel = "HOST",
			description = "Add this host through ssh first, as in root@host-b, or root@host-b=eth1 for another interface. Can be repeated")
	private List<String> joining = new ArrayList<>();

	@Option(names = "--at", paramLabel = "TIME",
			description = "Take the last complete backups up to this time (default: that of an unfinished restore, else latest)")
	private @Nullable String at;

	@Option(names = "--on", paramLabel = "OLD=NEW",
			description = "The node for the projects of an old host. Can be repeated")
	private Map<String, String> hosts = new LinkedHashMap<>();

	@Option(names = "--skip", paramLabel = "NAME",
			description = "Leave this project, volume or container out, as in shop or alice/shop. Can be repeated")
	private List<String> skipped = new ArrayList<>();

	@Option(names = "--no-projects", description = "Stop before the projects, so that you can add hosts or settings")
	private boolean withoutProjects;

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	@Override
	public Integer call() throws InterruptedException {
		Invocation command = this.cluster.parent();
		if (this.first != null) {
			return restoreOn(Destination.parse(this.first));
		}
		if (this.repository == null || command.options.hasContextOption()) {
			throw new CommandException(ExitStatus.USAGE,
					"This command needs a new server: name it with --first, or run the command there with the REPOSITORY, and without --context");
		}
		return restoreHere(this.repository);
	}

	private int restoreOn(Destination first) throws InterruptedException {
		Invocation command = this.cluster.parent();
		String chosen = first.networkInterface().isEmpty() ? this.networkInterface : first.networkInterface();
		if (chosen == null) {
			throw new CommandException(ExitStatus.USAGE,
					"--first needs the interface that connects the servers: add --interface");
		}
		Map<String, String> settings = RemoteRestore.settings(command, this.repository, this.passwordFile);
		List<String> options = new ArrayList<>(List.of("--interface=" + chosen));
		Stream.ofNullable(this.at).forEach((time) -> options.add("--at=" + time));
		this.skipped.forEach((name) -> options.add("--skip=" + name));
		if (this.withoutProjects) {
			options.add("--no-projects");
		}
		if (this.dryRun) {
			options.add("--dry-run");
		}
		return new RemoteRestore(command, Server.logIn(first, command.environment()), logIn(() -> chosen)).run(settings,
				options,
				this.hosts.entrySet().stream().map((one) -> "--on=" + one.getKey() + "=" + one.getValue()).toList());
	}

	private int restoreHere(String repository) {
		Invocation command = this.cluster.parent();
		List<Server> others = logIn(this::interfaceForOthers);
		NightlySettings settings = NightlySettings
			.at(repository, this.passwordFile, this.cluster.folder().path(), command.environment())
			.withPassword(command.environment());
		NightlyClient client = new NightlyClient(command::node);
		ClusterRestore restore = new ClusterRestore(client, settings, command.environment(),
				new BackupOutput(command.out(), command.err()), time(client), this.skipped, this.hosts);
		ClusterSettings first = (this.networkInterface != null)
				? planFirstHost(ClusterInterface.of(this.networkInterface), restore.cluster()) : null;
		List<String> names = others.stream().flatMap((host) -> host.nodeNames().stream()).toList();
		if (this.dryRun) {
			if (first != null) {
				this.cluster.preview("This host would be the first of the cluster " + first.cluster() + ".", first);
			}
			return restore.preview(first == null, names);
		}
		if (first != null && !startFirstHost(first, restore.cluster(), settings)) {
			say("Then repeat this command, which has restored no project yet.");
			return ExitStatus.PARTIAL;
		}
		// until this, the revoked tokens are valid
		restore.restoreState();
		others.forEach((host) -> join(host, restore.cluster()));
		int status = this.withoutProjects ? restore.finish()
				: restore.restoreProjects(names, new IngressCommand(command)::tryToStartProxies);
		say((status != ExitStatus.SUCCESS) ? "Not everything is back: fix the errors, and repeat the command."
				: this.withoutProjects ? "To restore the projects, repeat the command without --no-projects."
						: "The cluster is back. Unless this is an exercise, go on with its nightly backups: run 'dockermod backups setup "
								+ settings + restore.formerOptions() + "'.");
		return status;
	}

	private String time(NightlyClient client) {
		if (this.at != null) {
			return this.at;
		}
		boolean isNew = this.networkInterface != null && !this.cluster.folder().isMember();
		return isNew ? "latest" : client.findUnfinishedRestore().orElse("latest");
	}

	private String interfaceForOthers() {
		if (this.networkInterface == null) {
			throw new CommandException(ExitStatus.USAGE, "--join needs the interface of this host: add --interface");
		}
		return ClusterInterface.of(this.networkInterface).valueForNextHost();
	}

	/** Logs in to the hosts that join. */
	private List<Server> logIn(Supplier<String> defaultInterface) {
		return this.joining.stream()
			.map((text) -> destination(text, defaultInterface.get()))
			.map((host) -> Server.logIn(host, this.cluster.parent().environment()))
			.toList();
	}

	private static Destination destination(String text, String defaultInterface) {
		Destination host = Destination.parse(text.contains("=") ? text : text + "=" + defaultInterface);
		if (host.networkInterface().equals("INTERFACE")) {
			throw new CommandException(ExitStatus.USAGE,
					"--join is '" + text + "': name the host and its interface, as in root@host-b=eth0");
		}
		return host;
	}

	/** Can be repeated. */
	private void join(Server host, ClusterBackup backup) {
		say("Adding " + host + " …");
		host.joinRestored(this.cluster.invitation().text(), this.cluster.folder().settings().tlsOnly(),
				backup.limitsYaml(), backup.secrets(), backup.tokens());
	}

	/** Returns {@code null} if an earlier run has made this host a member. */
	private @Nullable ClusterSettings planFirstHost(ClusterInterface chosen, ClusterBackup backup) {
		ClusterFolder folder = this.cluster.folder();
		folder.requireWritable();
		if (folder.isMember()) {
			if (!backup.secrets().isEmpty() && !backup.secrets().contains(folder.secret())) {
				throw new CommandException(ExitStatus.FAILED,
						"This host is in another cluster than that of the backup. If that cluster is new, run 'dockermod cluster leave' on each of its hosts first; nothing was changed");
			}
			return null;
		}
		folder.requireNoConflicts();
		HostAddress address = chosen.address();
		int port = folder.port(backup.json().path("port").asInt(8080));
		int memberPort = backup.json().path("memberPort").asInt(5701);
		ClusterInterface.requireFreePort(address, port);
		ClusterInterface.requireFreePort(address, memberPort);
		return new ClusterSettings(backup.json().path("name").asString("deblox"), address.address(), chosen.value(),
				port, memberPort, List.of(address.address() + ":" + memberPort),
				chosen.isTlsOnly(backup.json().path("tlsOnly").asBoolean(false)));
	}

	/** Returns whether the node runs with the new files. */
	private boolean startFirstHost(ClusterSettings first, ClusterBackup backup, NightlySettings settings) {
		ClusterFolder folder = this.cluster.folder();
		settings.write();
		try {
			new PrivateFiles(SecretFile.SERVICE_GROUP).writePublic(folder.path().resolve("limits.yaml"),
					backup.limitsYaml());
			// they can name addresses and files that this host lacks
			String former = backup.json().path("settings").asString("");
			Path own = folder.path().resolve("application.yaml");
			if (!former.isEmpty() && !(Files.exists(own) && Files.readString(own).equals(former))) {
				PrivateFiles.replace(Path.of(own + ".from-backup"), former);
				say("The old host had other settings. They are in " + own
						+ ".from-backup: copy those that you need into application.yaml on each host.");
			}
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.FAILED, "The files in " + folder + " could not be written: " + ex,
					ex);
		}
		folder.write(first, linesOrRandom(backup.secrets()), linesOrRandom(backup.tokens()));
		say("Wrote " + folder + "/secret, token, limits.yaml and cluster.yaml.");
		new NodeStartup(this.cluster.parent(), folder, first).restart(false);
		return new NodeService(this.cluster.parent().environment()).isStartedIn(folder);
	}

	private static String linesOrRandom(List<String> lines) {
		return lines.isEmpty() ? ClusterFolder.randomSecret() : String.join("\n", lines);
	}

	private void say(String line) {
		this.cluster.parent().out().printNow(line);
	}

}
