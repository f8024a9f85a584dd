package com.deblox.dockermod.cli.access;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DockerContext;
import com.deblox.dockermod.cli.connection.DockerFolder;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.connection.KnownServers;
import com.deblox.dockermod.cli.connection.LoginContext;
import com.deblox.dockermod.cli.connection.NodeAddress;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.cli.connection.NodeOptions;
import com.deblox.dockermod.cli.connection.TlsEndpoint;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.LinePrinter;
import com.deblox.dockermod.server.security.SignedTokens;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;

/**
 * {@code dockermod context}: creates a docker context for the cluster.
 */
@Command(name = "context",
		description = "Creates a docker context for the node, so that 'docker --context NAME' and 'dockermod --context NAME' work on the whole cluster. "
				+ "With a token, the context gets its own folder. With a personal token, it uses TLS and a client "
				+ "certificate. Otherwise, the config.json there contains the token.",
		footer = { "", "You can copy the folder to another machine. The kind of context depends on the token:",
				"- A personal token gets TLS at port 2376, and a client certificate that expires with the "
						+ "token. The command removes any token from config.json, and needs no docker command. If the "
						+ "node's certificate lacks the name in --node, the context uses the node's address.",
				"- A token from the node's token file gets the address in --node, and config.json sends the "
						+ "token with each request. For https, name the trusted certificates with --cacert, because a "
						+ "context uses no others.",
				"",
				"A personal token gets the second kind at a port with your own server.ssl. It also gets it, "
						+ "with a warning, if --node uses plain HTTP and the port for TLS is missing or unreachable. "
						+ "With https://host:2376, the command fails instead. If the second kind is needed and this "
						+ "host has no docker command, the command acts as with --print." })
public final class ContextCommand implements Callable<Integer> {

	private static final Duration DOCKER_TIME = Duration.ofMinutes(5);

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Parameters(arity = "0..1", paramLabel = "NAME", defaultValue = "dockermod",
			description = "The name of the context (default: dockermod)")
	private String name = "dockermod";

	@Option(names = "--docker-config", paramLabel = "FOLDER",
			description = "The configuration folder of the docker command (default: ~/.dockermod with a token, else docker's "
					+ "own)")
	private @Nullable Path folder;

	@Option(names = "--print", description = "Only print the commands that create a context without a certificate")
	private boolean print;

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	public ContextCommand() {
	}

	/** For {@code token renew}, which updates a context with the new token. */
	ContextCommand(Invocation parent, String name, @Nullable Path folder, boolean dryRun) {
		this.parent = parent;
		this.name = name;
		this.folder = folder;
		this.dryRun = dryRun;
	}

	@Override
	public Integer call() {
		checkName(this.name);
		NodeAddress address = this.parent.options.address(this.parent.environment());
		String token = address.isSocket() ? null : this.parent.options.token(this.parent.environment());
		if (this.parent.options.keys(this.parent.environment(), token) != null) {
			throw new CommandException(ExitStatus.USAGE,
					"A new context for " + address + " needs a token: name its file with --token-file");
		}
		return create(token, this.parent.out());
	}

	static void checkName(String name) {
		if (!name.matches("[a-zA-Z0-9][a-zA-Z0-9_.+-]+")) {
			throw new CommandException(ExitStatus.USAGE,
					"A context cannot be called '" + name + "': use two or more letters, digits and _.+-");
		}
		if (name.equals("default")) {
			throw new CommandException(ExitStatus.USAGE, "The context 'default' is docker's own: use another name");
		}
	}

	int create(@Nullable String token, LinePrinter out) {
		NodeAddress address = this.parent.options.address(this.parent.environment());
		Path folder = (this.folder != null || token == null) ? this.folder : home().resolve(".dockermod");
		if (folder != null && token != null && !this.print && SignedTokens.idIn(token) != null) {
			TlsEndpoint endpoint = TlsEndpoint.find(address, this.parent.options.cacert(this.parent.environment()),
					token, this.parent.err()::printNow);
			if (endpoint != null && this.dryRun) {
				try (NodeClient node = endpoint.client(token)) {
					// a node refuses a certificate for a token that has ended
					node.get(DockerPath.of("cluster", "me"));
				}
				return preview(folder, endpoint.address(), "a client certificate", out);
			}
			if (endpoint != null) {
				createWithCertificate(new DockerFolder(folder), endpoint, token, out);
				return ExitStatus.SUCCESS;
			}
		}
		return createWithoutCertificate(folder, token, out);
	}

	private int createWithoutCertificate(@Nullable Path folder, @Nullable String token, LinePrinter out) {
		NodeAddress address = this.parent.node().address();
		requireUsable(address, token);
		List<String> docker = new ArrayList<>(List.of("docker"));
		if (folder != null) {
			docker.addAll(List.of("--config", folder.toString()));
		}

		Path program = this.parent.environment().program("docker");
		if (this.print || program == null) {
			if (token != null && folder != null) {
				out.print("mkdir -p -m 700 " + folder);
				out.print("echo '{\"HttpHeaders\": {\"Authorization\": \"Bearer '\"$" + NodeOptions.TOKEN
						+ "\"'\"}}' > " + folder.resolve("config.json"));
			}
			out.printNow(String.join(" ", command(docker, "create", address)));
			return ExitStatus.SUCCESS;
		}
		if (this.dryRun) {
			return preview(folder, address, (token != null) ? "the token" : "no token", out);
		}
		if (token != null && folder != null) {
			new DockerFolder(folder).writeToken(token);
		}
		create(program, docker, address);
		if (token != null && folder != null) {
			new DockerFolder(folder).keepToken(this.name, address, token);
		}
		if (address.isSsh() && !learnServer(folder)) {
			out.printNow(
					"The context " + this.name + " leads to " + address + ". Repeat this command once that is fixed.");
			return ExitStatus.PARTIAL;
		}
		out.print("The context " + this.name + " is the cluster, through the node at " + address + ":");
		out.printNow("  " + String.join(" ", docker) + " --context " + this.name + " ps");
		return ExitStatus.SUCCESS;
	}

	/** Tries the login. The context stays if that fails: its server may come up later. */
	private boolean learnServer(@Nullable Path folder) {
		try {
			KnownServers.learn(new DockerFolder(configIn(folder)), this.name, this.parent.node());
			return true;
		}
		catch (CommandException ex) {
			this.parent.err().printNow(String.valueOf(ex.getMessage()));
			return false;
		}
	}

	private Path configIn(@Nullable Path folder) {
		return (folder != null) ? folder : new LoginContext(this.parent.environment()).dockerConfig();
	}

	private int preview(@Nullable Path folder, NodeAddress address, String credentials, LinePrinter out) {
		Path config = configIn(folder);
		new DockerFolder(config).checkUsable();
		out.printNow("The context " + this.name + " in " + config + " would be the cluster, through the node at "
				+ address + ", with " + credentials + ".");
		return ExitStatus.SUCCESS;
	}

	private void createWithCertificate(DockerFolder folder, TlsEndpoint endpoint, String token, LinePrinter out) {
		JsonNode certificate = folder.writeCertificate(this.name, endpoint, token);
		out.print("The context " + this.name + " is the cluster, through the node at " + endpoint.address() + ":");
		out.print("  docker --config " + folder.path() + " --context " + this.name + " ps");
		out.print("Its certificate of " + CliJson.text(certificate, "name") + " is valid until "
				+ CliJson.text(certificate, "expires") + ". Other clients need these variables:");
		out.printNow("  DOCKER_HOST=tcp://" + endpoint.address().hostAndPort()
				+ " DOCKER_TLS_VERIFY=1 DOCKER_CERT_PATH=" + folder.certificates(this.name).toAbsolutePath());
	}

	/** Fails if docker could not reach the node through the context. */
	private void requireUsable(NodeAddress address, @Nullable String token) {

		DockerContext.checkTrust(address, this.parent.options.cacert(this.parent.environment()));
		Path closed = this.parent.options.closedSocket(this.parent.environment());
		if (closed != null && token == null) {
			throw NodeClient.closed(closed, null);
		}
		if (this.folder != null && token != null) {
			new DockerFolder(this.folder).checkTokenStaysWith(this.name, address, token);
		}
	}

	private Path home() {
		return Objects.requireNonNullElse(this.parent.environment().home(), Path.of("."));
	}

	private List<String> command(List<String> docker, String verb, NodeAddress address) {
		Path cacert = this.parent.options.cacert(this.parent.environment());
		String endpoint = address.dockerHost()
				+ ((cacert != null && !address.isSocket()) ? ",ca=" + cacert.toAbsolutePath() : "");
		List<String> command = new ArrayList<>(docker);
		command.addAll(List.of("context", verb, this.name, "--docker", "host=" + endpoint));
		return command;
	}

	private void create(Path program, List<String> docker, NodeAddress address) {
		String error = run(program, command(docker, "create", address));
		if (error != null && error.contains("already exists")) {
			error = run(program, command(docker, "update", address));
		}
		if (error != null) {
			throw new CommandException(ExitStatus.FAILED, "docker could not create the context: " + error.strip());
		}
	}

	/** Returns the output of docker if it failed, else {@code null}. */
	private static @Nullable String run(Path program, List<String> command) {
		command.set(0, program.toString());
		try {
			ProgramRun run = ProgramRun.of(new ProcessBuilder(command).redirectErrorStream(true), "", DOCKER_TIME);
			if (run.timedOut()) {
				return "it did not end within " + DOCKER_TIME.toMinutes() + " minutes";
			}
			return run.succeeded() ? null : run.text();
		}
		catch (IOException ex) {
			return ex.getMessage();
		}
	}

}
