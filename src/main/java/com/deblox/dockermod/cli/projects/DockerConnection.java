package com.deblox.dockermod.cli.projects;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DockerFolder;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.connection.LoginContext;
import com.deblox.dockermod.cli.connection.NodeAddress;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.cli.connection.SshSharing;
import com.deblox.dockermod.cli.connection.TlsEndpoint;
import com.deblox.dockermod.server.security.CertificateAuthority;
import com.deblox.dockermod.server.security.Pem;
import com.deblox.dockermod.server.security.SignedTokens;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Points the docker command at the node of this command, with its identity, whichever
 * context docker has. The credentials are in a private folder meanwhile, because other
 * users can see the arguments of a process.
 */
final class DockerConnection {

	private static final List<String> CONNECTION = List.of("DOCKER_CONTEXT", "DOCKER_TLS", "DOCKER_TLS_VERIFY",
			"DOCKER_CERT_PATH", "DOCKER_CUSTOM_HEADERS");

	private final Invocation command;

	private DockerConnection(Invocation command) {
		this.command = command;
	}

	/** Sets the variables of a docker command, which are valid while the work runs. */
	static <T> T use(Invocation command, ProcessBuilder docker, Work<T> work) throws IOException {
		return use(command, docker, null, work);
	}

	/** {@code host} is the node on which the docker command builds. */
	static <T> T use(Invocation command, ProcessBuilder docker, @Nullable String host, Work<T> work)
			throws IOException {
		Path folder = Files.createTempDirectory("dockermod-build");
		// Ctrl-C skips the finally block
		Runtime.getRuntime().addShutdownHook(new Thread(() -> FileSystemUtils.deleteRecursively(folder.toFile())));
		try {
			DockerConnection connection = new DockerConnection(command);
			if (host != null) {
				try (BuildRelay _ = connection.relay(folder, docker.environment(), host)) {
					return work.run();
				}
			}
			connection.connect(folder, docker.environment());
			return work.run();
		}
		finally {
			FileSystemUtils.deleteRecursively(folder.toFile());
		}
	}

	private BuildRelay relay(Path folder, Map<String, String> variables, String host) throws IOException {
		NodeClient node = this.command.node();
		String token = token();
		TlsEndpoint endpoint = findTls(token);
		Path socket = folder.resolve("s");
		CONNECTION.forEach(variables::remove);
		variables.put("DOCKER_HOST", "unix://" + socket);
		writeConfig(folder, null, variables);
		return (endpoint != null) ? new BuildRelay(socket, endpoint.address(),
				endpoint.address().tlsDialer(endpoint.trust()), token, host)
				: new BuildRelay(socket, node.address(), this.command.dialer(), token, host);
	}

	private @Nullable String token() {
		return this.command.node().address().isSocket() ? null : this.command.options.token(this.command.environment());
	}

	/** Only a personal token tells which certificate to trust. */
	private @Nullable TlsEndpoint findTls(@Nullable String token) {
		return (token == null || SignedTokens.idIn(token) == null) ? null
				: TlsEndpoint.find(this.command.node().address(),
						this.command.options.cacert(this.command.environment()), token, this.command.err()::printNow);
	}

	private void connect(Path folder, Map<String, String> variables) throws IOException {
		CliEnvironment environment = this.command.environment();
		NodeAddress address = this.command.node().address();
		String token = token();
		Path cacert = this.command.options.cacert(environment);
		TlsEndpoint endpoint = findTls(token);
		if (endpoint != null) {
			address = endpoint.address();
			writeCertificate(folder, endpoint, token);
		}
		else if (address.isTls()) {
			if (cacert == null) {
				throw new CommandException(ExitStatus.USAGE,
						"With TLS, the docker command needs the certificates that it trusts: name them with --cacert (Debian "
								+ "has those of public certificate authorities in /etc/ssl/certs/ca-certificates.crt)");
			}
			Files.write(folder.resolve("ca.pem"), Files.readAllBytes(cacert));
			Path keys = this.command.options.keys(environment, token);
			if (keys != null) {
				Files.copy(keys.resolve("cert.pem"), folder.resolve("cert.pem"));
				Files.copy(keys.resolve("key.pem"), folder.resolve("key.pem"));
			}
		}
		CONNECTION.forEach(variables::remove);
		variables.put("DOCKER_HOST", address.dockerHost());
		SshSharing.passOn(address, environment, folder, variables);
		if (address.isTls()) {
			variables.putAll(Map.of("DOCKER_TLS_VERIFY", "1", "DOCKER_CERT_PATH", folder.toString()));
		}
		if (endpoint == null && token != null && variables.putIfAbsent("DOCKER_BUILDKIT", "0") == null) {
			this.command.err()
				.printNow("Warning: BuildKit cannot send a token, so this build uses the classic builder. "
						+ "For BuildKit, use a personal token and the node's port with TLS.");
		}
		writeConfig(folder, (endpoint == null) ? token : null, variables);
	}

	private static void writeCertificate(Path folder, TlsEndpoint endpoint, @Nullable String token) throws IOException {
		KeyPair keys = CertificateAuthority.newKey();
		try (NodeClient node = endpoint.client(token)) {
			JsonNode answer = node.exchange("POST", DockerPath.of("cluster", "certificates"),
					JsonNodeFactory.instance.objectNode().put("publicKey", Pem.of(keys.getPublic())));
			Files.writeString(folder.resolve("key.pem"), Pem.of(keys.getPrivate()));
			Files.writeString(folder.resolve("cert.pem"), answer.path("certificate").asString(""));
			Files.writeString(folder.resolve("ca.pem"), answer.path("authority").asString(""));
		}
	}

	/** The build keeps the user's registry logins, proxies, plugins and builders. */
	private void writeConfig(Path folder, @Nullable String token, Map<String, String> variables) throws IOException {
		Path own = new LoginContext(this.command.environment()).dockerConfig();
		ObjectNode config = new DockerFolder(own).config().without("currentContext");
		config.withArrayProperty("cliPluginsExtraDirs").add(own.resolve("cli-plugins").toString());
		// the token of another identity would take priority over the certificate
		ObjectNode headers = config.withObjectProperty("HttpHeaders");
		headers.remove(headers.propertyNames().stream().filter("Authorization"::equalsIgnoreCase).toList());
		if (token != null) {
			headers.put("Authorization", "Bearer " + token);
		}
		Files.writeString(folder.resolve("config.json"), config.toString());
		variables.put("DOCKER_CONFIG", folder.toString());
		if (Files.isWritable(own.resolve("buildx"))) {
			variables.putIfAbsent("BUILDX_CONFIG", own.resolve("buildx").toString());
		}
	}

	/** Runs the docker command to its end. */
	interface Work<T> {

		T run() throws IOException;

	}

}
