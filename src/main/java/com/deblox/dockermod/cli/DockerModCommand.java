package com.deblox.dockermod.cli;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.settings.ProgramVersion;
import com.deblox.dockermod.cli.backups.setup.BackupServers;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.help.CompletionScript;
import com.deblox.dockermod.cli.help.ManualPage;
import com.deblox.dockermod.cli.help.WrongUsage;
import com.deblox.dockermod.cli.output.LinePrinter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/**
 * The {@code dockermod} command. It starts no part of a node: no Spring, no Hazelcast.
 */
@Command(name = "dockermod", versionProvider = DockerModCommand.Version.class, mixinStandardHelpOptions = true,
		synopsisSubcommandLabel = "COMMAND", scope = CommandLine.ScopeType.INHERIT, sortOptions = false,
		usageHelpAutoWidth = true, optionListHeading = "%nOptions:%n", commandListHeading = "%nCommands:%n",
		exitCodeListHeading = "%nExit status:%n",
		exitCodeList = { "0:success", "1:the command failed, or the node refused it", "2:wrong usage",
				"3:no node answered, or its response broke off" },
		addMethodSubcommands = false,
		description = "Shows and manages a cluster of Docker hosts through any of its nodes. Only 'java -jar dockermod.jar' "
				+ "without a command starts a node.")
public final class DockerModCommand extends Invocation implements Runnable {

	private static final List<String> FLAGS = List.of("--help", "-h", "--version", "-V");

	private static final List<String> VALUE_OPTIONS = List.of("--node", "--context", "--token-file", "--cacert");

	public DockerModCommand(CliEnvironment environment) {
		super(environment);

	}

	/**
	 * Whether the arguments are a command for {@link #execute}. Any others start a node.
	 */
	public static boolean isCommand(String... args) {
		if (args.length == 0) {
			return false;
		}
		int equals = args[0].indexOf('=');
		String first = (equals > 0) ? args[0].substring(0, equals) : args[0];
		// any other option belongs to Spring
		return !first.startsWith("-") || FLAGS.contains(first) || VALUE_OPTIONS.contains(first);
	}

	/**
	 * Runs a command with the streams and the environment of this process, and returns
	 * its exit status.
	 */
	public static int execute(String... args) {
		CliEnvironment environment = CliEnvironment.ofProcess();
		String training = System.getProperty(CommandTraining.PROPERTY);
		if (training != null) {
			return CommandTraining.run(environment, Path.of(training));
		}
		DockerModCommand command = new DockerModCommand(environment);
		try {
			return command.run(ProcessText.arguments(args));
		}
		catch (CommandException ex) {
			return command.reportFailure(ex);
		}
	}

	/**
	 * Prepares the command that the arguments name, or all commands if they name none.
	 */
	public CommandLine commandLine(String... args) {
		CommandLine line = new CommandLine(this);
		Subcommands.addTo(line, firstWord(args));
		line.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
		line.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST);
		line.getHelpSectionMap()
			.put(UsageMessageSpec.SECTION_KEY_DESCRIPTION, (help) -> help.description() + Subcommands.overview());
		line.setOut(new PrintWriter(environment().out(), true, StandardCharsets.UTF_8));
		line.setErr(new PrintWriter(environment().err(), true, StandardCharsets.UTF_8));
		line.setExecutionExceptionHandler((ex, command, result) -> reportFailure(ex));
		line.setParameterExceptionHandler((ex, all) -> reportWrongUsage(ex));
		line.setExecutionStrategy((parsed) -> {
			Subcommands.checkOptions(parsed);
			if (this.options.hasContextOption() && Subcommands.isHostOnly(parsed)) {
				return reportFailure(new CommandException(ExitStatus.USAGE,
						"This command works on the host on which it runs: run it on a host of that cluster, without --context"));
			}
			if (Subcommands.isChange(parsed)) {
				announceChange();
			}
			return executeHereOrOnServer(parsed);
		});
		line.registerConverter(Path.class, environment()::path);
		// @team is a group, and no file with arguments
		line.setExpandAtFiles(false);
		line.setCaseInsensitiveEnumValuesAllowed(true);
		// a file or a project can have the name of a command
		line.setAllowSubcommandsAsOptionParameters(true);
		return line;
	}

	private int executeHereOrOnServer(CommandLine.ParseResult parsed) {
		if (Subcommands.opensRepository(parsed)) {
			try {
				BackupServers servers = new BackupServers(this, Subcommands.directory(parsed));
				if (servers.areNeeded(Subcommands.has(parsed, Subcommand.Trait.CHANGE))) {
					return servers.run(withoutNodeOptions(parsed.originalArgs()),
							Subcommands.has(parsed, Subcommand.Trait.FILLS));
				}
			}
			catch (RuntimeException ex) {
				return reportFailure(ex);
			}
		}
		return new CommandLine.RunLast().execute(parsed);
	}

	private static List<String> withoutNodeOptions(List<String> args) {
		List<String> kept = new ArrayList<>();
		Iterator<String> words = args.iterator();
		while (words.hasNext()) {
			String word = words.next();
			if (kept.contains("--") || !VALUE_OPTIONS.contains(word.split("=", 2)[0])) {
				kept.add(word);
			}
			else if (!word.contains("=")) {
				words.next();
			}
		}
		return kept;
	}

	/** Skips the options that every command has, with their values. */
	private static String firstWord(String... args) {
		int at = 0;
		while (at < args.length && VALUE_OPTIONS.contains(args[at].split("=", 2)[0])) {
			at += args[at].contains("=") ? 1 : 2;
		}
		return (at < args.length) ? args[at] : "";
	}

	public int run(String... args) {
		try {
			return commandLine(args).execute(args);
		}
		finally {
			disconnect();
		}
	}

	private int reportFailure(Exception ex) {
		if (ex instanceof LinePrinter.ClosedPipe) {
			return ExitStatus.CLOSED_PIPE;
		}
		try {
			out().flush();
			if (ex instanceof CommandException failure) {
				err().printNow(failure.getMessage());
				return failure.status();
			}
			if (ex instanceof EngineException refused) {
				err().printNow(refused.getMessage());
				return ExitStatus.USAGE;
			}
			if (ex instanceof InvalidPathException path) {
				err().printNow(ProcessText.explain(path));
				return ExitStatus.USAGE;
			}
			err().printNow("This is a bug of the command: " + ex);
			return ExitStatus.FAILED;
		}
		catch (LinePrinter.ClosedPipe closed) {
			return ExitStatus.CLOSED_PIPE;
		}
	}

	private int reportWrongUsage(ParameterException ex) {
		err().printNow((ex.getCause() instanceof InvalidPathException path) ? ProcessText.explain(path)
				: new WrongUsage(this::commandLine).explain(ex));
		return ExitStatus.USAGE;
	}

	/** Runs if there are options and no command. */
	@Override
	public void run() {
		throw new CommandException(ExitStatus.USAGE, "A command is missing: 'dockermod --help' lists them");
	}

	@Command(description = "Prints a completion script for bash and zsh: 'source <(dockermod completion)'",
			footer = { "",
					"The script completes commands and options, and the names of nodes, containers, compose "
							+ "projects and network interfaces. It gets names from the cluster with curl, through the "
							+ "node that the command would use, and offers none if that node does not answer within a "
							+ "second." })
	void completion(@Parameters(arity = "0..1", paramLabel = "SHELL", completionCandidates = Shells.class,
			description = "bash or zsh: the script is the same") @Nullable String shell) {
		if (shell != null && !new Shells().contains(shell)) {
			throw new CommandException(ExitStatus.USAGE,
					"There is no completion for '" + shell + "': the script is for bash and zsh");
		}
		out().printNow(CompletionScript.of(commandLine().getCommandSpec()));
	}

	@Command(description = "Prints the manual page: 'dockermod manual | man -l -'")
	void manual() {
		out().printNow(ManualPage.of(commandLine().getCommandSpec()));
	}

	@Command(description = "Describes a command, as --help does.")
	void help(@Parameters(arity = "0..*", paramLabel = "COMMAND",
			description = "The command, and its subcommand") @Nullable List<String> words) {
		CommandLine line = commandLine();
		for (String word : (words != null) ? words : List.<String>of()) {
			CommandLine subcommand = line.getSubcommands().get(word);
			if (subcommand == null) {
				throw new CommandException(ExitStatus.USAGE,
						new WrongUsage(this::commandLine).unknownCommand(word, line));
			}
			line = subcommand;
		}
		line.usage(line.getOut());
	}

	@Command(description = "Prints the version, as --version does.")
	void version() {
		out().printNow(new Version().getVersion()[0]);
	}

	/** Provides the output of {@code --version}. */
	static final class Version implements IVersionProvider {

		@Override
		public String[] getVersion() {
			return new String[] { "DockerMod " + ProgramVersion.current() };
		}

	}

	/**
	 * The shells that can read the completion script.
	 */
	private static final class Shells extends ArrayList<String> {

		Shells() {
			super(List.of("bash", "zsh"));
		}

	}

}
