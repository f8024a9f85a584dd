package com.deblox.dockermod.cli.backups.setup;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.backups.repository.NightlySettings;
import com.deblox.dockermod.cli.connection.ClusterNotice;
import com.deblox.dockermod.cli.connection.ServerCommand;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.servers.Destination;
import com.deblox.dockermod.cli.servers.RootShell;

/**
 * A server that gets the credentials of a repository from a laptop. They reach it through
 * standard input, so they are in no process list.
 */
public record SetupServer(ServerCommand command, RootShell shell) {

	/** Prints nothing if the storage admits root, and else a key and the error of ssh. */
	private static final String SFTP_TRIAL = """
			unset SSH_AUTH_SOCK
			error=$(ssh -oBatchMode=yes -oStrictHostKeyChecking=accept-new -oConnectTimeout=20 -s "$@" sftp 2>&1) && exit
			mkdir -p -m 700 ~/.ssh
			for type in ed25519 ecdsa rsa; do
			  [ -e ~/.ssh/id_$type ] || ssh-keygen -q -t $type -N '' -f ~/.ssh/id_$type
			  ssh-keygen -y -P '' -f ~/.ssh/id_$type && echo "$error" | tail -n 2 && exit
			done
			exit 1
			""";

	static SetupServer logIn(ServerCommand command) {
		return new SetupServer(command, RootShell.logIn(Destination.parse(command.toString()), command.environment()));
	}

	public static SetupServer of(RootShell shell, CliEnvironment environment) {
		return new SetupServer(new ServerCommand(shell.destination().address(), environment), shell);
	}

	/** Returns no variables if it has no setup. */
	public Map<String, String> readSettings(Path file) {
		String text = this.shell.run("read " + file, "",
				List.of("sh", "-c", "[ ! -e \"$0\" ] || cat \"$0\"", ServerCommand.pathOf(file)));
		return NightlySettings.parse(file + " on " + this,
				text.lines().map(String::strip).filter((line) -> !line.isEmpty() && !line.startsWith("#")).toList());
	}

	/**
	 * Creates a key if the storage refuses root, and root has none without a passphrase.
	 */
	Optional<Refusal> trySftp(List<String> destination) {
		List<String> lines = this.shell
			.run("create an SSH key without a passphrase", "",
					Stream.concat(Stream.of("sh", "-c", SFTP_TRIAL, "sh"), destination.stream()).toList())
			.lines()
			.map(CliJson::printable)
			.toList();
		return lines.stream()
			.findFirst()
			.map((key) -> new Refusal(key, this + ": " + String.join(" ", lines.subList(1, lines.size()))));
	}

	/** The output of a failed setup counts, too, because it can have a new password. */
	Result run(List<String> arguments, Map<String, String> variables) {
		StringBuilder script = new StringBuilder();
		variables.forEach((name, value) -> script.append(ServerCommand.quote(List.of("export", name + "=" + value)))
			.append('\n'));
		List<String> lines = this.shell
			.run("set up the backups", "", List.of("eval", script + this.command.line(arguments) + " 2>&1; echo $?"))
			.lines()
			.filter((line) -> !line.startsWith(ClusterNotice.START))
			.toList();
		return new Result(lines.getLast().equals("0"),
				lines.stream()
					.limit(lines.size() - 1L)
					.map((line) -> "\n  " + CliJson.printable(line))
					.collect(Collectors.joining("", this + ":", "")));
	}

	/**
	 * Runs a command with the user's terminal, and lends it the settings of a repository.
	 * The server stores nothing.
	 */
	public int runWith(Map<String, String> variables, List<String> arguments) {
		return this.command.runWith(this.shell.run("receive the password of the backups",
				"receive() { file=$(mktemp) && printf %s \"$1\" >\"$file\" && echo \"$file\"; }\n",
				List.of("receive", NightlySettings.format(variables))), arguments);
	}

	@Override
	public String toString() {
		return this.command.toString();
	}

	/** The end of a command, with its output below the name of the server. */
	record Result(boolean succeeded, String text) {

	}

	/** A public key that the storage lacks, and the error of ssh. */
	record Refusal(String key, String reason) {

	}

}
