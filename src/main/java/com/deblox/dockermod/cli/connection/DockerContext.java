package com.deblox.dockermod.cli.connection;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import org.jspecify.annotations.Nullable;

/**
 * A context of the docker command: an address, and the credentials for it.
 *
 * @param cacert the certificates to trust, or {@code null} for Java's own
 * @param keys the folder with {@code cert.pem} and {@code key.pem}, if it has a client
 * certificate
 * @param token the token, if it needs one
 * @param folder where it is stored, unless it comes from variables or a sign-in
 */
public record DockerContext(String name, NodeAddress address, @Nullable Path cacert, @Nullable Path keys,
		@Nullable String token, @Nullable DockerFolder folder) {

	/** The name under which docker uses {@code DOCKER_HOST}, or else this host. */
	private static final String DEFAULT = "default";

	/**
	 * Reads the parts of a context.
	 * @param host the address, as docker writes it
	 * @param tls the folder with its certificates, if it uses TLS
	 * @param token can be empty
	 */
	public static DockerContext of(String name, String host, @Nullable Path tls, String token,
			@Nullable DockerFolder folder) {
		NodeAddress address = NodeAddress.parse(host.replaceFirst("^tcp:", (tls != null) ? "https:" : "http:"),
				"The address of the context " + name);
		if (address.isSocket()) {
			return new DockerContext(name, address, null, null, null, folder);
		}
		Path keys = (tls != null && Files.exists(tls.resolve("cert.pem"))) ? tls : null;
		return new DockerContext(name, address,
				(tls != null && Files.exists(tls.resolve("ca.pem"))) ? tls.resolve("ca.pem") : null, keys,
				(keys != null || token.isEmpty()) ? null : token, folder);
	}

	/** Looks in docker's own folder, in {@code ~/.dockermod}, and among the sign-ins. */
	public static @Nullable DockerContext find(String name, CliEnvironment environment) {
		LoginContext folders = new LoginContext(environment);
		DockerFolder docker = new DockerFolder(folders.dockerConfig());
		if (name.equals(DEFAULT)) {
			String certificates = environment.variable("DOCKER_CERT_PATH");
			Path tls = (certificates != null) ? environment.path(certificates) : docker.path();
			boolean isTls = environment.variable("DOCKER_TLS_VERIFY") != null
					|| environment.variable("DOCKER_TLS") != null;
			return of(name,
					Objects.requireNonNullElse(environment.variable("DOCKER_HOST"), "unix://" + environment.socket()),
					isTls ? tls : null, docker.token(), null);
		}
		DockerContext found = findInFolders(name, folders);
		Login login = (found == null) ? new LoginFile(environment).find((each) -> each.target().context().equals(name))
				: null;
		return (login != null) ? new DockerContext(name, login.target().address(), null, null, null, null) : found;
	}

	private static @Nullable DockerContext findInFolders(String name, LoginContext folders) {
		DockerContext ofDocker = new DockerFolder(folders.dockerConfig()).context(name);
		DockerContext own = (folders.environment().home() != null) ? folders.ownFolder().context(name) : null;
		if (ofDocker != null && own != null && !ofDocker.isAt(own.address())) {
			throw new CommandException(ExitStatus.USAGE,
					"The context " + name + " is " + ofDocker.address() + " in " + folders.dockerConfig() + ", but "
							+ own.address() + " in " + folders.ownFolder().path()
							+ ": remove one with 'docker --config FOLDER context rm " + name + "'");
		}
		return (ofDocker != null) ? ofDocker : own;
	}

	/** Returns the context that the docker command uses, if the user has chosen one. */
	static @Nullable DockerContext current(CliEnvironment environment) {
		try {
			if (environment.variable("DOCKER_HOST") != null) {
				return find(DEFAULT, environment);
			}
			DockerFolder docker = new DockerFolder(new LoginContext(environment).dockerConfig());
			String name = Objects.requireNonNullElseGet(environment.variable("DOCKER_CONTEXT"), docker::currentContext);
			if (name.isEmpty() || name.equals(DEFAULT)) {
				return null;
			}
			DockerContext ofDocker = docker.context(name);
			return (ofDocker != null) ? ofDocker : find(name, environment);
		}
		catch (CommandException ex) {
			// it leads to no cluster, like the named pipe of Docker Desktop
			return null;
		}
	}

	/** Fails if docker could not check the certificate of a node. */
	public static void checkTrust(NodeAddress address, @Nullable Path cacert) {
		if (address.isTls() && cacert == null) {
			throw new CommandException(ExitStatus.USAGE,
					"With TLS, a docker context needs the certificates that it trusts: name them with --cacert (Debian "
							+ "has those of public certificate authorities in /etc/ssl/certs/ca-certificates.crt)");
		}
	}

	public boolean isAt(NodeAddress other) {
		return this.address.dockerHost().equals(other.dockerHost());
	}

	/** Whether its credentials come from a token, or from a renewal of that token. */
	boolean isMadeWith(String token) {
		return (this.keys != null) ? DockerFolder.hasCertificateOf(this.keys, token)
				: this.token != null && DockerFolder.isSameToken(this.token, token);
	}

	@Nullable ClusterIdentity probe(CliEnvironment environment) {
		return ClusterIdentity.probe(this.address,
				() -> (this.keys != null) ? this.address.tlsDialer(ClusterTrust.ofClient(this.keys, this.cacert))
						: this.address.dialer(environment, this.cacert, this.token));
	}

	/** Whether this is a socket of this machine without a node, as Docker Desktop has. */
	boolean isLocalDaemon(CliEnvironment environment) {
		return this.address.isUnix() && Stream.ofNullable(probe(environment)).noneMatch(ClusterIdentity::isNode);
	}

	/** Never shows the token. */
	@Override
	public String toString() {
		return this.name + " (" + this.address + ")";
	}

}
