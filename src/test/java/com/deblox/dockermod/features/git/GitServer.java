package com.deblox.dockermod.features.git;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

import com.deblox.dockermod.TestPorts;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.SshServer;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** One repository, which OpenSSH and git's own HTTP backend serve. */
public final class GitServer implements AutoCloseable {

	public static final String TOKEN = "the-token-of-the-repository";

	static final Path SSHD = Path.of("/usr/sbin/sshd");

	private static final char[] PASSWORD = "unused".toCharArray();

	private final Path folder;

	private final Path repository;

	private final String address;

	private final int sshPort = TestPorts.reserve();

	private @Nullable Process sshd;

	private @Nullable HttpsServer https;

	private volatile String login = "git:" + TOKEN;

	GitServer(Path folder, String address) throws IOException {
		this.folder = folder;
		this.address = address;
		this.repository = Files.createDirectories(folder.resolve("shop"));
		git("init", "-q", "-b", "main");
	}

	/** Creates a server at this machine's address in the network of the lab. */
	public static GitServer forLab(Path folder) throws IOException {
		return new GitServer(folder, LabTests.node1.address().replaceFirst("\\d+$", "254"));
	}

	String git(String... words) {
		return Lab
			.execute(Stream.concat(Stream.of("git", "-C", this.repository.toString(), "-c", "user.name=a", "-c",
					"user.email=a@b.test"), Stream.of(words))
				.toList())
			.strip();
	}

	Path repository() {
		return this.repository;
	}

	Path file(String name) throws IOException {
		Path file = this.repository.resolve(name);
		Files.createDirectories(Objects.requireNonNull(file.getParent()));
		return file;
	}

	/**
	 * Commits a file with all other changes, and returns the commit as the history shows
	 * it.
	 */
	public String push(String name, String text) throws IOException {
		Files.writeString(file(name), text);
		git("add", "-A");
		git("commit", "-q", "-m", "$(touch /tmp/message) <!channel>");
		return git("rev-parse", "--short=12", "HEAD");
	}

	/**
	 * Starts the ssh server with a new host key, and returns the repository's address.
	 */
	String serveSsh() throws IOException {
		return serveSsh(SshServer.createKey(Files.createTempDirectory(this.folder, "host")), "+ssh-ed25519");
	}

	/** Starts an ssh server that knows only RSA, as that of Azure DevOps. */
	String serveSshWithRsa() throws IOException {
		Path key = this.folder.resolve("rsa");
		Lab.execute(List.of("ssh-keygen", "-q", "-t", "rsa", "-b", "2048", "-N", "", "-f", key.toString()));
		return serveSsh(key, "rsa-sha2-256,rsa-sha2-512");
	}

	private String serveSsh(Path key, String algorithms) throws IOException {
		stopSsh();
		String user = System.getProperty("user.name");
		if (user.equals("root")) {
			Files.createDirectories(Path.of("/run/sshd"));
		}
		this.sshd = new ProcessBuilder(SSHD.toString(), "-D", "-f", "/dev/null", "-h", key.toString(), "-o",
				"ListenAddress=" + this.address + ":" + this.sshPort, "-o",
				"AuthorizedKeysFile=" + this.folder.resolve("keys"), "-o", "AuthenticationMethods=publickey", "-o",
				"StrictModes=no", "-o", "UsePAM=" + (user.equals("root") ? "yes" : "no"), "-o", "PidFile=none", "-o",
				"PubkeyAcceptedAlgorithms=" + algorithms)
			.start();
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.ignoreExceptions()
			.untilAsserted(() -> new Socket(this.address, this.sshPort).close());
		return "ssh://" + user + "@" + this.address + ":" + this.sshPort + this.repository;
	}

	/** Lets a key read the repository, and nothing else. */
	void allow(String key) throws IOException {
		Files.writeString(this.folder.resolve("keys"),
				"restrict,command=\"git upload-pack " + this.repository + "\" " + key + "\n");
	}

	void stopSsh() {
		if (this.sshd != null) {
			this.sshd.destroy();
			this.sshd.onExit().orTimeout(30, TimeUnit.SECONDS).join();
		}
	}

	public Path authority() {
		return this.folder.resolve("ca.pem");
	}

	/** Starts the HTTPS server, and returns the repository's address. */
	public String serveHttps() throws IOException, GeneralSecurityException {
		String key = this.folder.resolve("key.pem").toString();
		Path both = this.folder.resolve("server.p12");
		Lab.execute(List.of("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=git", "-addext",
				"subjectAltName=IP:" + this.address, "-keyout", key, "-out", authority().toString()));
		Lab.execute(List.of("openssl", "pkcs12", "-export", "-inkey", key, "-in", authority().toString(), "-out",
				both.toString(), "-passout", "pass:unused"));
		KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
		keys.init(KeyStore.getInstance(both.toFile(), PASSWORD), PASSWORD);
		SSLContext tls = SSLContext.getInstance("TLS");
		tls.init(keys.getKeyManagers(), null, null);
		HttpsServer server = HttpsServer.create(new InetSocketAddress(this.address, TestPorts.reserve()), 0, "/",
				this::answer);
		server.setHttpsConfigurator(new HttpsConfigurator(tls));
		server.start();
		this.https = server;
		return "https://" + this.address + ":" + server.getAddress().getPort() + "/shop";
	}

	/** Sets the only {@code user:token} that HTTPS accepts. */
	void demand(String login) {
		this.login = login;
	}

	/** Has further repositories, which answer as the hosted ones of their names do. */
	private static boolean answerAsProvider(HttpExchange exchange) throws IOException {
		String own = "https://" + exchange.getRequestHeaders().getFirst("Host");
		String refs = "/info/refs?service=git-upload-pack";
		String name = exchange.getRequestURI().getPath().split("/", -1)[1];
		String location = Map
			.of("page", own + "/page.git" + refs, "renamed", "/shop" + refs, "transferred",
					own + "/other/shop.git" + refs, "sign-in", own + "/_signin?realm=git")
			.get(name);
		if (location != null) {
			exchange.getResponseHeaders().add("Location", location);
		}
		int status = (location != null) ? 301 : Map.of("no-scope", 403, "hidden", 404).getOrDefault(name, 0);
		if (status != 0) {
			exchange.sendResponseHeaders(status, -1);
		}
		return status != 0;
	}

	private void answer(HttpExchange exchange) throws IOException {
		try (exchange) {
			if (answerAsProvider(exchange)) {
				return;
			}
			String login = Base64.getEncoder().encodeToString(this.login.getBytes(StandardCharsets.UTF_8));
			if (!("Basic " + login).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
				exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"git\"");
				exchange.sendResponseHeaders(401, -1);
				return;
			}
			ProcessBuilder backend = new ProcessBuilder("git", "http-backend");
			backend.environment()
				.putAll(Map.of("GIT_PROJECT_ROOT", this.folder.toString(), "GIT_HTTP_EXPORT_ALL", "1", "REQUEST_METHOD",
						exchange.getRequestMethod(), "PATH_INFO",
						exchange.getRequestURI().getPath().replace("/page.git/", "/shop/"), "QUERY_STRING",
						Objects.requireNonNullElse(exchange.getRequestURI().getQuery(), ""), "CONTENT_TYPE",
						"application/x-git-upload-pack-request"));
			Process process = backend.redirectError(ProcessBuilder.Redirect.DISCARD).start();
			try (OutputStream in = process.getOutputStream()) {
				exchange.getRequestBody().transferTo(in);
			}
			String[] parts = new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1)
				.split("\r\n\r\n", 2);
			parts[0].lines()
				.map((line) -> line.split(": ", 2))
				.forEach((header) -> exchange.getResponseHeaders().add(header[0], header[1]));
			exchange.sendResponseHeaders(200, 0);
			exchange.getResponseBody().write(parts[1].getBytes(StandardCharsets.ISO_8859_1));
		}
	}

	@Override
	public void close() {
		stopSsh();
		if (this.https != null) {
			this.https.stop(0);
		}
	}

}
