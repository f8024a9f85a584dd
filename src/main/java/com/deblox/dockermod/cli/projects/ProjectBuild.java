package com.deblox.dockermod.cli.projects;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.DockerModCommand;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.access.DockerFolder;
import com.deblox.dockermod.cli.access.LoginContext;
import com.deblox.dockermod.cli.access.TlsEndpoint;
import com.deblox.dockermod.cli.connection.NodeAddress;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.server.security.CertificateAuthority;
import com.deblox.dockermod.server.security.Pem;
import com.deblox.dockermod.server.security.SignedTokens;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs {@code docker compose build} at the node of the command, with its identity,
 * whichever context the docker command has. The credentials are in a private folder for
 * the time of the build, because other users can see the arguments of a process.
 */
public record ProjectBuild(DockerModCommand command) {

	private static final Duration BUILD_TIME = Duration.ofHours(2);

	private static final List<String> CONNECTION = List.of("DOCKER_CONTEXT", "DOCKER_TLS", "DOCKER_TLS_VERIFY",
			"DOCKER_CERT_PATH", "DOCKER_CUSTOM_HEADERS");

	public void run(LocalProject project) {
		try {
			Path folder = Files.createTempDirectory("dockermod-build");
			// Ctrl-C skips the finally block
			Thread removal = new Thread(() -> FileSystemUtils.deleteRecursively(folder.toFile()));
			Runtime.getRuntime().addShutdownHook(removal);
			try {
				ProcessBuilder build = project.compose().command(project.flags(), "build");
				connect(folder, build.environment());
				follow(build.redirectErrorStream(true).start());
			}
			finally {
				FileSystemUtils.deleteRecursively(folder.toFile());
			}
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.FAILED,
					"The build cannot run (" + ex + "): build the images yourself, and add --no-build", ex);
		}
	}

	private void connect(Path folder, Map<String, String> variables) throws IOException {
		CliEnvironment environment = this.command.environment();
		NodeAddress address = this.command.node().address();
		String token = address.isUnix() ? null : this.command.options.token(environment);
		Path cacert = this.command.options.cacert(environment);
		TlsEndpoint endpoint = (token == null || SignedTokens.idIn(token) == null) ? null
				: TlsEndpoint.find(address, cacert, token, this.command.err()::printNow);
		if (endpoint != null) {
			address = endpoint.address();
			writeCertificate(folder, endpoint, token);
		}
		else if (address.isTls()) {
			if (cacert == null) {
				throw new CommandException(ExitStatus.USAGE,
						"With TLS, a build needs the certificates that docker trusts: name them with --cacert (Debian "
								+ "has those of public certificate authorities in /etc/ssl/certs/ca-certificates.crt)");
			}
			Files.write(folder.resolve("ca.pem"), Files.readAllBytes(cacert));
		}
		CONNECTION.forEach(variables::remove);
		variables.put("DOCKER_HOST", address.isUnix() ? address.toString() : "tcp://" + address.hostAndPort());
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

	private void follow(Process build) throws IOException {
		// the kill also ends the read below
		var _ = build.onExit().orTimeout(BUILD_TIME.toSeconds(), TimeUnit.SECONDS).whenComplete((_, _) -> kill(build));
		long start = System.nanoTime();
		try (BufferedReader lines = build.inputReader(StandardCharsets.UTF_8)) {
			build.getOutputStream().close();
			for (String line = lines.readLine(); line != null; line = lines.readLine()) {
				this.command.out().printNow(line);
			}
			if (build.onExit().join().exitValue() != 0) {
				throw new CommandException(ExitStatus.FAILED, (System.nanoTime() - start >= BUILD_TIME.toNanos())
						? "The build did not end within " + BUILD_TIME.toHours()
								+ " hours, so nothing is deployed: build the images yourself, and add --no-build"
						: "The build has failed, so nothing is deployed: its output above says why");
			}
		}
		finally {
			kill(build);
		}
	}

	private static void kill(Process build) {
		Stream.concat(build.descendants(), Stream.of(build.toHandle()))
			.toList()
			.forEach(ProcessHandle::destroyForcibly);
	}

}
