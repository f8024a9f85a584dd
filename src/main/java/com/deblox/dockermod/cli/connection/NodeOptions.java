package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.access.Login;
import com.deblox.dockermod.cli.access.LoginFile;
import com.deblox.dockermod.cli.access.LoginRenewal;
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

	private static final String NOTE = "This token of ";

	/** The beginning of each token that a cluster signs. */
	private static final String SIGNED = "eyJhbGciOiJIUzI1NiJ9.";

	private static final Pattern WHOLE = Pattern.compile("[\\w-]+\\.[\\w-]+\\.[\\w-]{43}");

	private static final String LOOPBACK = "http://127.0.0.1:8080";

	@Option(names = "--node", paramLabel = "URL", scope = ScopeType.INHERIT,
			description = "The node to ask: http://host:8080, https://host:2376 or unix:///path. Default: " + NODE
					+ ", else that of 'dockermod login', else /run/dockermod/docker.sock if this user can open it, else "
					+ LOOPBACK)
	private @Nullable String node;

	@Option(names = "--token-file", paramLabel = "FILE", scope = ScopeType.INHERIT,
			description = "The file with the token for the node. Default: the token in " + TOKEN + ", else the file in "
					+ TOKEN_FILE + ", else that of 'dockermod login'")
	private @Nullable Path tokenFile;

	@Option(names = "--cacert", paramLabel = "FILE", scope = ScopeType.INHERIT,
			description = "The certificates (PEM) to trust with https, in place of Java's own and of the certificate authority that a personal token names")
	@Nullable Path cacert;

	/**
	 * With the token of a sign-in, returns the address that the sign-in has found, which
	 * can be the node's TLS port.
	 */
	public NodeAddress address(CliEnvironment environment) {
		boolean hasToken = tokenFile(environment) != null || environment.variable(TOKEN) != null;
		Login login = hasToken ? null : login(environment);
		return (login != null) ? login.target().address() : namedAddress(environment);
	}

	public NodeAddress namedAddress(CliEnvironment environment) {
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
		return Files.isWritable(environment.socket()) ? NodeAddress.unix(environment.socket())
				: NodeAddress.parse(LOOPBACK, "--node");
	}

	/**
	 * The socket of this host's node, if the command does not use it only because this
	 * user has no right to open it.
	 */
	public @Nullable Path closedSocket(CliEnvironment environment) {
		Path socket = environment.socket();
		boolean chosen = this.node != null || environment.variable(NODE) != null || login(environment) != null;
		// a folder that this user cannot read may have the socket
		return (chosen || Files.notExists(socket) || Files.isWritable(socket)) ? null : socket;
	}

	public @Nullable String token(CliEnvironment environment) {
		Path file = tokenFile(environment);
		if (file != null) {
			return read(file, (this.tokenFile != null) ? "--token-file" : TOKEN_FILE);
		}
		String token = environment.variable(TOKEN);
		if (token == null) {
			Login login = login(environment);
			return (login != null) ? new LoginRenewal(environment).current(login).token() : null;
		}
		try {
			return whole(TokenText.bare(token));
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.USAGE,
					TOKEN + " has a value " + ex.getMessage() + ": set it to the token, on one line", ex);
		}
	}

	/** The certificates to trust, or {@code null} for Java's own. */
	public @Nullable Path cacert(CliEnvironment environment) {
		Login login = (this.cacert == null && address(environment).isTls()) ? login(environment) : null;
		return (login != null) ? login.target().cacert() : this.cacert;
	}

	/** The sign-in, if it belongs to the chosen node. */
	private @Nullable Login login(CliEnvironment environment) {
		Login login = new LoginFile(environment).read();
		return (login != null && login.isAt(namedAddress(environment))) ? login : null;
	}

	/** The file that the token comes from, or {@code null} if it comes from no file. */
	public @Nullable Path tokenFile(CliEnvironment environment) {
		if (this.tokenFile != null) {
			return this.tokenFile;
		}
		String file = environment.variable(TOKEN_FILE);
		return (file != null && environment.variable(TOKEN) == null) ? Path.of(file) : null;
	}

	private static String read(Path file, String option) {
		try {
			List<String> lines = TokenText.lines(TokenText.read(file)).stream().map(TokenText::bare).toList();
			if (lines.isEmpty()) {
				throw new IOException("which contains no token");
			}
			// with 2>&1, the file also has the sentence that 'token create' prints
			return whole(lines.stream().filter((line) -> !line.startsWith(NOTE)).findFirst().orElse(""));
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
