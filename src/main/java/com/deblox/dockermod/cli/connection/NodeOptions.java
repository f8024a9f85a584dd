package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.docker.Dialer;
import com.deblox.dockermod.base.engine.MatchedPhrases;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.server.security.TokenText;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The node that a command connects to, and the credentials for it. Every command has
 * these options.
 */
public final class NodeOptions {

	public static final String NODE = "DOCKERMOD_NODE";

	public static final String TOKEN = "DOCKERMOD_TOKEN";

	public static final String TOKEN_FILE = "DOCKERMOD_TOKEN_FILE";

	/** The beginning of each token that a cluster signs. */
	private static final String SIGNED = "eyJhbGciOiJIUzI1NiJ9.";

	private static final Pattern WHOLE = Pattern.compile("[\\w-]+\\.[\\w-]+\\.[\\w-]{43}");

	private static final String LOOPBACK = "http://127.0.0.1:8080";

	@Option(names = "--node", paramLabel = "URL", scope = ScopeType.INHERIT,
			description = "The node to ask: http://host:8080, https://host:2376, ssh://user@host or unix:///path. Default: "
					+ NODE
					+ ", else that of 'dockermod login', else /run/dockermod/docker.sock if this user can open it, else "
					+ LOOPBACK + " if a node answers there, else docker's current context")
	private @Nullable String node;

	@Option(names = "--context", paramLabel = "NAME", scope = ScopeType.INHERIT,
			description = "The docker context to use, with its address and its credentials, in place of --node and the variables")
	private @Nullable String contextName;

	@Option(names = "--token-file", paramLabel = "FILE", scope = ScopeType.INHERIT,
			description = "The file with the token for the node. Default: the token in " + TOKEN + ", else the file in "
					+ TOKEN_FILE + ", else that of 'dockermod login'")
	private @Nullable Path tokenFile;

	@Option(names = "--cacert", paramLabel = "FILE", scope = ScopeType.INHERIT,
			description = "The certificates (PEM) to trust with https, in place of Java's own and of the certificate authority that a personal token names")
	@Nullable Path cacert;

	/** The port of this host's node. */
	String loopback = LOOPBACK;

	private boolean writesContext;

	private boolean isResolved;

	private @Nullable DockerContext context;

	/**
	 * With the token of a sign-in, returns the address that the sign-in has found, which
	 * can be the node's TLS port.
	 */
	public NodeAddress address(CliEnvironment environment) {
		boolean hasToken = tokenFile(environment) != null || variable(environment, TOKEN) != null;
		Login login = hasToken ? null : login(environment);
		return (login != null) ? login.target().address() : namedAddress(environment);
	}

	public NodeAddress namedAddress(CliEnvironment environment) {
		DockerContext context = context(environment);
		return (context != null) ? context.address() : Objects.requireNonNullElseGet(chosenAddress(environment),
				() -> NodeAddress.parse(this.loopback, "--node"));
	}

	private @Nullable NodeAddress chosenAddress(CliEnvironment environment) {
		if (this.node != null) {
			return NodeAddress.parse(this.node, "--node");
		}
		String variable = environment.variable(NODE);
		if (variable != null) {
			return NodeAddress.parse(variable, NODE);
		}
		Login login = new LoginFile(environment).read();
		if (login != null) {
			return login.target().node();
		}
		return Files.isWritable(environment.socket()) ? NodeAddress.unix(environment.socket()) : null;
	}

	/** The docker context that gives the command its node, if any. */
	@Nullable DockerContext context(CliEnvironment environment) {
		if (!this.isResolved) {
			this.context = (this.contextName != null) ? namedContext(this.contextName, environment)
					: defaultContext(environment);
			this.isResolved = true;
		}
		return this.context;
	}

	private DockerContext namedContext(String name, CliEnvironment environment) {
		if (this.node != null) {
			throw new CommandException(ExitStatus.USAGE, "--node and --context exclude each other: use one of them");
		}
		DockerContext named = DockerContext.find(name, environment);
		if (named == null) {
			throw new CommandException(ExitStatus.USAGE,
					"There is no context " + name + ": create it with 'dockermod --node ssh://user@host context " + name
							+ "', or name its folder in DOCKER_CONFIG");
		}
		if (named.isLocalDaemon(environment)) {
			throw new CommandException(ExitStatus.NO_NODE,
					"No node answers in the context " + named + ": start it, or name the context of a cluster");
		}
		return named;
	}

	private @Nullable DockerContext defaultContext(CliEnvironment environment) {
		DockerContext current = (chosenAddress(environment) == null) ? DockerContext.current(environment) : null;
		if (current == null || current.isLocalDaemon(environment)) {
			return null;
		}
		NodeAddress local = NodeAddress.parse(this.loopback, "--node");
		ClusterIdentity found = ClusterIdentity.probe(local, () -> local.dialer(null));
		return (found != null && found.isNode()) ? null : current;
	}

	/**
	 * Returns {@code --context} to a command that writes that context. It then chooses
	 * the node only if it exists, and nothing else names a node.
	 * @param isElsewhere whether the command writes to a folder that the user has named
	 */
	public @Nullable String contextToWrite(CliEnvironment environment, boolean isElsewhere) {
		String name = this.contextName;
		if (name != null && (isElsewhere || this.node != null || environment.variable(NODE) != null
				|| DockerContext.find(name, environment) == null)) {
			this.contextName = null;
		}
		this.writesContext = name != null;
		return name;
	}

	/**
	 * Returns {@code --context} to a sign-in. Only {@code --node} gives it a new address.
	 */
	public @Nullable String contextToSignIn(CliEnvironment environment) {
		String name = this.contextName;
		if (name == null || this.node != null) {
			return contextToWrite(environment, false);
		}
		DockerContext known = DockerContext.find(name, environment);
		if (known == null) {
			throw new CommandException(ExitStatus.USAGE,
					"There is no context " + name + " yet: name its node with --node, as in https://host-a:2376");
		}
		String variable = environment.variable(NODE);
		NodeAddress other = (variable != null) ? NodeAddress.parse(variable, NODE) : known.address();
		Login login = login(environment);
		if (!known.isAt(other) && (login == null || !login.isAt(other))) {
			throw new CommandException(ExitStatus.USAGE, NODE + " is " + other + ", which is not the context " + known
					+ ": unset it, or give the context a new address with --node");
		}
		return name;
	}

	/** Returns the token to renew. A context takes only its own from the shell. */
	public @Nullable String tokenToRenew(CliEnvironment environment) {
		String token = token(environment);
		DockerContext context = context(environment);
		boolean isOfShell = this.tokenFile == null
				&& (variable(environment, TOKEN) != null || variable(environment, TOKEN_FILE) != null);
		if (token != null && context != null && isOfShell && !context.isMadeWith(token)) {
			throw new CommandException(ExitStatus.USAGE,
					"The context " + context + " was not created with the token in " + TOKEN + " or " + TOKEN_FILE
							+ ": name its token with --token-file, or the token's node with --node");
		}
		return token;
	}

	/** Returns the name of the context, which need not exist, or else of the host. */
	public String clusterName(CliEnvironment environment) {
		if (this.contextName != null) {
			return this.contextName;
		}
		DockerContext context = context(environment);
		return (context != null) ? context.name() : Objects.toString(address(environment).uri().getHost(), "local");
	}

	public boolean hasContextOption() {
		return this.contextName != null;
	}

	/** Whether an option names the node. */
	public boolean isNamed() {
		return this.node != null || this.contextName != null;
	}

	/**
	 * The socket of this host's node, if the command does not use it only because this
	 * user has no right to open it.
	 */
	public @Nullable Path closedSocket(CliEnvironment environment) {
		boolean chosen = context(environment) != null || chosenAddress(environment) != null;
		// a folder that this user cannot read may have the socket
		return (chosen || Files.notExists(environment.socket())) ? null : environment.socket();
	}

	public @Nullable String token(CliEnvironment environment) {
		Path file = tokenFile(environment);
		if (file != null) {
			return read(file, (this.tokenFile != null) ? "--token-file" : TOKEN_FILE);
		}
		String token = variable(environment, TOKEN);
		if (token == null) {
			Login login = login(environment);
			DockerContext context = context(environment);
			return (login != null) ? new LoginRenewal(environment).current(login).token()
					: (context != null) ? context.token() : null;
		}
		try {
			return whole(TokenText.bare(token));
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.USAGE,
					TOKEN + " has a value " + ex.getMessage() + ": set it to the token, on one line", ex);
		}
	}

	/** A context gets no token from the shell, which may be that of another cluster. */
	private @Nullable String variable(CliEnvironment environment, String name) {
		return (this.writesContext || context(environment) == null) ? environment.variable(name) : null;
	}

	/** The certificates to trust, or {@code null} for Java's own. */
	public @Nullable Path cacert(CliEnvironment environment) {
		if (this.cacert != null || !address(environment).isTls()) {
			return this.cacert;
		}
		Login login = login(environment);
		DockerContext context = context(environment);
		if (context != null && context.cacert() != null) {
			return context.cacert();
		}
		return (login != null) ? login.target().cacert() : null;
	}

	/** The folder with the client certificate that stands in for a missing token. */
	public @Nullable Path keys(CliEnvironment environment, @Nullable String token) {
		DockerContext context = context(environment);
		return (context != null && token == null) ? context.keys() : null;
	}

	public Dialer dialer(CliEnvironment environment, @Nullable String token) {
		Path keys = keys(environment, token);
		NodeAddress address = address(environment);
		return (keys != null) ? address.tlsDialer(ClusterTrust.ofClient(keys, cacert(environment)))
				: address.dialer(environment, cacert(environment), token);
	}

	/** The sign-in that belongs to the chosen node and context. */
	public @Nullable Login login(CliEnvironment environment) {
		NodeAddress address = namedAddress(environment);
		DockerContext context = context(environment);
		return new LoginFile(environment).find(
				(login) -> login.isAt(address) && (context == null || context.name().equals(login.target().context())));
	}

	/** The file that the token comes from, or {@code null} if it comes from no file. */
	public @Nullable Path tokenFile(CliEnvironment environment) {
		if (this.tokenFile != null) {
			return this.tokenFile;
		}
		String file = variable(environment, TOKEN_FILE);
		return (file != null && environment.variable(TOKEN) == null) ? environment.path(file) : null;
	}

	private static String read(Path file, String option) {
		try {
			List<String> lines = TokenText.lines(TokenText.read(file)).stream().map(TokenText::bare).toList();
			if (lines.isEmpty()) {
				throw new IOException("which contains no token");
			}
			// with 2>&1, the file also has the sentences that 'token create' prints
			return whole(lines.stream()
				.filter((line) -> !line.startsWith(MatchedPhrases.TOKEN) && !line.startsWith(ClusterNotice.START)
						&& !line.startsWith("Warning: "))
				.findFirst()
				.orElse(""));
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.USAGE, option + " is " + file + ", " + ex.getMessage()
					+ ": name a file that this user can read, with the token on a line of its own", ex);
		}
	}

	/**
	 * Rejects a damaged token here, because a node could only say that it does not know
	 * it.
	 */
	private static String whole(String token) throws IOException {
		if (token.chars().anyMatch((each) -> each != '\t' && Character.isISOControl(each))) {
			throw new IOException("which has a line break or a control character in its token");
		}
		if (token.contains(SIGNED) && !WHOLE.matcher(token).matches()) {
			throw new IOException(
					token.startsWith(SIGNED) ? "which has a token that is cut off, wrapped, or followed by other text"
							: "which has other text before its token");
		}
		return token;
	}

}
