package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.settings.ParserError;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.PrivateFiles;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.server.security.CertificateAuthority;
import com.deblox.dockermod.server.security.Pem;
import com.deblox.dockermod.server.security.PersonalCertificates;
import com.deblox.dockermod.server.security.SignedToken;
import com.deblox.dockermod.server.security.SignedTokens;
import com.deblox.dockermod.server.security.TokenText;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.util.FileSystemUtils;

/**
 * A configuration folder of the docker command. Nothing in it names its own path, so it
 * also works on another machine.
 *
 * @param path the folder
 */
public record DockerFolder(Path path) {

	private static final String HEADERS = "HttpHeaders";

	private static final String TOKEN_FILE = "dockermod-token.json";

	private static final String CURRENT = "currentContext";

	private static final String AUTHORIZATION = "Authorization";

	/**
	 * The docker command sends the {@code HttpHeaders} of its {@code config.json} with
	 * each request. There is no other way to give it a token.
	 */
	public void writeToken(String token) {
		Path file = this.path.resolve("config.json");
		try {
			ObjectNode config = read(file);
			ObjectNode headers = (config.path(HEADERS) instanceof ObjectNode existing) ? existing
					: config.putObject(HEADERS);
			headers.put(AUTHORIZATION, "Bearer " + token);
			write(file, CliJson.pretty(config));
		}
		catch (IOException ex) {
			throw failure("The token could not be written to " + file, ex);
		}
	}

	/** Writes a context that needs no credentials, as one over ssh. */
	public void writeContext(String context, NodeAddress address) {
		try {
			write(store("meta", context).resolve("meta.json"), description(context, address));
		}
		catch (IOException ex) {
			throw failure("The context " + context + " could not be written to " + this.path, ex);
		}
	}

	/**
	 * Writes a context with a client certificate, in the files that docker keeps for it.
	 * So this machine needs no docker command. The private key never leaves the folder.
	 * @return the node's response about the certificate
	 */
	public JsonNode writeCertificate(String context, TlsEndpoint endpoint, String token) {
		Path files = certificates(context);
		Path file = this.path.resolve("config.json");
		try (NodeClient node = endpoint.client(token)) {
			ObjectNode config = read(file);
			PublicKey kept = keyOf(files, SignedTokens.idIn(token));
			KeyPair keys = CertificateAuthority.newKey();
			JsonNode answer = node.exchange("POST", DockerPath.of("cluster", "certificates"),
					JsonNodeFactory.instance.objectNode()
						.put("publicKey", Pem.of((kept != null) ? kept : keys.getPublic())));
			if (kept == null) {
				// a crash must not leave the old certificate beside the new key
				Files.deleteIfExists(files.resolve("cert.pem"));
				write(files.resolve("key.pem"), Pem.of(keys.getPrivate()));
			}
			write(files.resolve("ca.pem"), answer.path("authority").asString(""));
			write(files.resolve("cert.pem"), answer.path("certificate").asString(""));
			write(store("meta", context).resolve("meta.json"), description(context, endpoint.address()));
			// a token would take priority over the certificate
			ObjectNode before = config.deepCopy();
			if (config.path(HEADERS) instanceof ObjectNode headers) {
				headers.remove(headers.propertyNames().stream().filter(AUTHORIZATION::equalsIgnoreCase).toList());
			}
			if (!config.equals(before) || Files.notExists(file)) {
				write(file, CliJson.pretty(config));
			}
			return answer;
		}
		catch (IOException ex) {
			throw failure("The context could not be written to " + this.path, ex);
		}
	}

	/** Writes a context that sends a token in place of a client certificate. */
	void writeWithToken(String context, NodeAddress node, @Nullable Path cacert, String token) {
		try {
			String trusted = (cacert != null && node.isTls()) ? Files.readString(cacert) : null;
			FileSystemUtils.deleteRecursively(store("tls", context));
			if (trusted != null) {
				write(certificates(context).resolve("ca.pem"), trusted);
			}
			write(store("meta", context).resolve("meta.json"), description(context, node));
		}
		catch (IOException ex) {
			throw failure("The context could not be written to " + this.path, ex);
		}
		writeToken(token);
		keepToken(context, node, token);
	}

	/**
	 * Keeps a token with its context, because the next context replaces the one in
	 * {@code config.json}.
	 */
	public void keepToken(String context, NodeAddress node, String token) {
		try {
			write(besideContext(context, TOKEN_FILE),
					JsonNodeFactory.instance.objectNode().put(node.dockerHost(), token).toString());
		}
		catch (IOException ex) {
			throw failure("The token could not be written to " + this.path, ex);
		}
	}

	/** Returns {@code null} if this folder has no such context. */
	public @Nullable DockerContext context(String name) {
		Path meta = store("meta", name);
		try {
			String host = hostIn(meta);
			return host.isEmpty() ? null : DockerContext.of(name, host,
					Files.isDirectory(certificates(name)) ? certificates(name) : null, tokenOf(name, host), this);
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.FAILED, "The context " + name + " in " + this.path
					+ " cannot be read (" + ex.getMessage() + "): create it again", ex);
		}
	}

	/** The token in {@code config.json} can be that of any context that needs one. */
	private String tokenOf(String context, String host) throws IOException {
		String kept = read(besideContext(context, TOKEN_FILE)).path(host).asString("");
		if (!kept.isEmpty() || token().isEmpty()) {
			return kept;
		}
		return otherHosts(context, host).stream().anyMatch((other) -> other.startsWith("tcp:")) ? "" : token();
	}

	/** Fails if docker would begin to send a token to the hosts of other contexts. */
	public void checkTokenStaysWith(String context, NodeAddress node, String token) {
		try {
			List<String> others = otherHosts(context, node.dockerHost());
			if (!others.isEmpty() && !isSameToken(token(), token)) {
				throw new CommandException(ExitStatus.USAGE,
						"This context gets no client certificate, and docker would also send its token to the other contexts in "
								+ this.path + " (" + String.join(", ", others)
								+ "): name a folder of its own with --docker-config");
			}
		}
		catch (IOException ex) {
			throw failure("The contexts in " + this.path + " cannot be read", ex);
		}
	}

	private List<String> otherHosts(String context, String host) throws IOException {
		Path own = store("meta", context);
		List<String> hosts = new ArrayList<>();
		if (Files.isDirectory(own.resolveSibling(""))) {
			try (Stream<Path> all = Files.list(own.resolveSibling(""))) {
				for (Path meta : all.filter((each) -> !each.equals(own)).toList()) {
					hosts.add(hostIn(meta));
				}
			}
		}
		hosts.removeAll(List.of("", host));
		return hosts;
	}

	private static String hostIn(Path meta) throws IOException {
		return read(meta.resolve("meta.json")).at("/Endpoints/docker/Host").asString("");
	}

	/** A renewed token counts as the same. */
	public static boolean isSameToken(String one, String other) {
		String id = SignedTokens.idIn(one);
		return one.equals(other) || (id != null && id.equals(SignedTokens.idIn(other)));
	}

	/** Whether the client certificate in a folder was issued for a token. */
	public static boolean hasCertificateOf(Path files, String token) {
		try {
			return keyOf(files, SignedTokens.idIn(token)) != null;
		}
		catch (IOException ex) {
			throw failure("The certificate in " + files + " cannot be read", ex);
		}
	}

	/** The token that the docker command sends, or an empty string. */
	public String token() {
		return config().path(HEADERS)
			.propertyStream()
			.filter((header) -> header.getKey().equalsIgnoreCase(AUTHORIZATION))
			.map((header) -> TokenText.bare(header.getValue().asString("")))
			.findFirst()
			.orElse("");
	}

	/** Fails if the folder cannot be written, or its {@code config.json} is damaged. */
	public void checkUsable() {
		DryRun.checkCreatable(this.path);
		change(Function.identity());
	}

	/** Returns a copy of {@code config.json}, which is empty if there is none. */
	public ObjectNode config() {
		return change(ObjectNode::deepCopy);
	}

	/** The context that the docker command uses, or an empty string for its default. */
	public String currentContext() {
		return change((config) -> config.path(CURRENT).asString(""));
	}

	void use(String context) {
		change((config) -> context.isEmpty() ? config.without(CURRENT) : config.put(CURRENT, context));
	}

	void removeToken(String token) {
		change((config) -> config.path(HEADERS) instanceof ObjectNode headers
				&& headers.path(AUTHORIZATION).asString("").equals("Bearer " + token)
				&& headers.remove(AUTHORIZATION) != null);
	}

	public void delete(String context) {
		try {
			FileSystemUtils.deleteRecursively(store("tls", context));
			FileSystemUtils.deleteRecursively(store("meta", context));
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.FAILED, "The context " + context + " could not be deleted from "
					+ this.path + " (" + ex + "): let this user write there", ex);
		}
	}

	/** Writes {@code config.json} only if the function has changed it. */
	private <T> T change(Function<ObjectNode, T> function) {
		Path file = this.path.resolve("config.json");
		try {
			ObjectNode config = read(file);
			ObjectNode before = config.deepCopy();
			T result = function.apply(config);
			if (!config.equals(before)) {
				write(file, CliJson.pretty(config));
			}
			return result;
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.FAILED,
					file + " cannot be used (" + ex.getMessage() + "): fix it, or name another folder in DOCKER_CONFIG",
					ex);
		}
	}

	/** The folder with {@code ca.pem}, {@code cert.pem} and {@code key.pem}. */
	public Path certificates(String context) {
		return store("tls", context).resolve("docker");
	}

	/** A file of our own, which docker ignores, and removes with the context. */
	Path besideContext(String context, String file) {
		return store("meta", context).resolve(file);
	}

	private Path store(String part, String context) {
		return this.path.resolve("contexts").resolve(part).resolve(Sha256.hex(context));
	}

	/**
	 * A renewed token keeps its key. So only one file changes, and a docker command that
	 * starts meanwhile finds a certificate that fits the key.
	 */
	private static @Nullable PublicKey keyOf(Path files, @Nullable String id) throws IOException {
		if (!Files.isRegularFile(files.resolve("key.pem")) || !Files.isRegularFile(files.resolve("cert.pem"))) {
			return null;
		}
		for (X509Certificate old : Pem
			.certificates(Files.readString(files.resolve("cert.pem"), StandardCharsets.ISO_8859_1))) {
			SignedToken said = PersonalCertificates.read(old);
			if (said != null && said.id().equals(id)) {
				return old.getPublicKey();
			}
		}
		return null;
	}

	private static String description(String context, NodeAddress node) {
		ObjectNode meta = JsonNodeFactory.instance.objectNode().put("Name", context);
		meta.putObject("Metadata").put("Description", "DockerMod");
		meta.putObject("Endpoints").putObject("docker").put("Host", node.dockerHost()).put("SkipTLSVerify", false);
		return meta.toString();
	}

	private static ObjectNode read(Path file) throws IOException {
		try {
			if (CliJson
				.read(Files.exists(file) ? Files.readAllBytes(file) : new byte[0]) instanceof ObjectNode config) {
				return config;
			}
			throw new IOException(file.getFileName() + " is not a JSON object");
		}
		catch (JacksonException ex) {
			throw new IOException(file.getFileName() + " is not JSON: " + ParserError.describe(ex));
		}
	}

	static void write(Path file, String text) throws IOException {
		PrivateFiles.createFolders(file.toAbsolutePath().resolveSibling(""));
		PrivateFiles.replace(file, text);
	}

	private static CommandException failure(String what, IOException cause) {
		return new CommandException(ExitStatus.FAILED,
				what + " (" + cause + "): name another folder with --docker-config", cause);
	}

}
