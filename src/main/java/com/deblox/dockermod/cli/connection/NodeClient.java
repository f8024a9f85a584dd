package com.deblox.dockermod.cli.connection;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;

import javax.net.ssl.SSLException;

import com.deblox.dockermod.base.docker.Dialer;
import com.deblox.dockermod.base.docker.StreamTransport;
import com.deblox.dockermod.base.docker.StreamTransport.UnsentException;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCause;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.base.linux.SocketAccess;
import com.deblox.dockermod.base.settings.ProgramVersion;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Sends HTTP requests to one node, each on its own connection. Every failure becomes a
 * {@link CommandException} with a message for the user. Safe for use by several threads.
 */
public final class NodeClient implements AutoCloseable {

	public static final Duration TIMEOUT = Duration.ofSeconds(30);

	private static final int MAX_BODY = 64 * 1024 * 1024;

	/** The transport wants a name for each node, and this command does not know it. */
	private static final NodeName ANY = new NodeName("node");

	private final NodeAddress address;

	final Dialer dialer;

	private final @Nullable String token;

	private final @Nullable Path closedSocket;

	private final ScheduledExecutorService timer = Executors
		.newSingleThreadScheduledExecutor(Thread.ofPlatform().name("timeouts").daemon().factory());

	private final StreamTransport transport = new StreamTransport(this.timer);

	private volatile @Nullable ClusterIdentity identity;

	public NodeClient(NodeAddress address, Dialer dialer, @Nullable String token) {
		this(address, dialer, token, null);
	}

	/**
	 * {@code closedSocket} is the socket of this host's node if this user may not open
	 * it, in which case {@code address} is only a fallback.
	 */
	public NodeClient(NodeAddress address, Dialer dialer, @Nullable String token, @Nullable Path closedSocket) {
		this.address = address;
		this.dialer = dialer;
		this.token = token;
		this.closedSocket = closedSocket;
	}

	public NodeAddress address() {
		return this.address;
	}

	public JsonNode get(DockerPath path) {
		return exchange("GET", path, null);
	}

	public JsonNode post(DockerPath path) {
		return exchange("POST", path, null);
	}

	public JsonNode exchange(String method, DockerPath path, @Nullable JsonNode body) {
		return exchange(method, path, body, TIMEOUT);
	}

	public JsonNode exchange(String method, DockerPath path, @Nullable JsonNode body, Duration timeout) {
		try (EngineResponse response = open(method, path, body, timeout)) {
			return readJson(response);
		}
	}

	/**
	 * Whether the node has refused a request because it does not know its route. A
	 * missing object has the same status, so the node's list of its own routes decides.
	 */
	private boolean lacksRoute(EngineRequest request, int status) {
		List<String> segments = request.path().segments();
		if ((status != 404 && status != 405) || segments.indexOf("cluster") != 0) {
			return false;
		}
		try {
			JsonNode routes = get(DockerPath.of("openapi")).path("paths");
			return routes.isObject() && routes.propertyStream()
				.noneMatch((route) -> route.getValue().has(request.method().toLowerCase(Locale.ROOT))
						&& fits(route.getKey(), segments));
		}
		catch (CommandException ex) {
			return false;
		}
	}

	private static boolean fits(String template, List<String> segments) {
		String[] parts = template.substring(1).split("/", -1);
		return parts.length == segments.size() && IntStream.range(0, parts.length)
			.allMatch((i) -> parts[i].startsWith("{") || parts[i].equals(segments.get(i)));
	}

	/**
	 * Sends a request that can take long, as long as the node sends spaces as
	 * keep-alives. The caller closes the response.
	 */
	BufferedReader lines(String method, DockerPath path, @Nullable JsonNode body) {
		return lines(method, path, body, Map.of());
	}

	public BufferedReader lines(String method, DockerPath path, @Nullable JsonNode body, Map<String, String> headers) {
		return new BufferedReader(new InputStreamReader(
				withIdleTimeout(open(method, path, body, TIMEOUT, headers), TIMEOUT), StandardCharsets.UTF_8));
	}

	/** Posts a request whose response has any size. The caller closes the stream. */
	public InputStream download(DockerPath path, JsonNode body, Map<String, String> headers, Duration timeout,
			Duration idleTimeout) {
		return withIdleTimeout(open("POST", path, body, timeout, headers), idleTimeout);
	}

	/** Posts a body of any size, and waits as long as the node works on it. */
	public JsonNode upload(DockerPath path, String contentType, InputStream body) {
		try (EngineResponse response = openUpload(path, Map.of("Content-Type", contentType), body)) {
			return readJson(response);
		}
	}

	/**
	 * Like the other upload, but lets the node answer with lines of progress, from which
	 * a function reads the result.
	 */
	public JsonNode upload(DockerPath path, String contentType, InputStream body,
			Function<EngineResponse, JsonNode> progress) {
		String lines = "application/x-ndjson";
		try (EngineResponse response = openUpload(path,
				Map.of("Content-Type", contentType, "Accept", "application/json, " + lines), body)) {
			return String.valueOf(response.header("Content-Type")).startsWith(lines) ? progress.apply(response)
					: readJson(response);
		}
	}

	private EngineResponse openUpload(DockerPath path, Map<String, String> headers, InputStream body) {
		return open(request("POST", path, Deadline.untilCallerLeaves()).withStreaming(StreamOptions.of(body)), headers);
	}

	/**
	 * Sends a request with a streamed response.
	 * @param path the path and query
	 * @param headers headers beside those of every request
	 * @param deadline when the response must have begun
	 * @return the response, never an error; any thread may close it
	 */
	public EngineResponse open(String method, DockerPath path, Map<String, String> headers, Deadline deadline) {
		return open(request(method, path, deadline), headers);
	}

	private EngineResponse open(String method, DockerPath path, @Nullable JsonNode body, Duration timeout) {
		return open(method, path, body, timeout, Map.of());
	}

	private EngineResponse open(String method, DockerPath path, @Nullable JsonNode body, Duration timeout,
			Map<String, String> more) {
		EngineRequest request = request(method, path, Deadline.in(timeout));
		if (body == null) {
			return open(request, more);
		}
		Map<String, String> headers = new HashMap<>(more);
		headers.put("Content-Type", "application/json");
		return open(request.withBody(body.toString().getBytes(StandardCharsets.UTF_8)), headers);
	}

	private EngineResponse open(EngineRequest request, Map<String, String> headers) {
		EngineResponse response = send(request, headers);
		if (response.isError()) {
			try (response) {
				if (lacksRoute(request, response.status())) {
					throw new CommandException(ExitStatus.FAILED, "The node at " + this.address
							+ " has an older version of DockerMod, which lacks this feature: upgrade it first");
				}
				// the status 1 would promise that nothing has changed
				boolean mayHaveChanged = !request.isRead() && ErrorCause.UNKNOWN_RESULT.isOf(response);
				throw (mayHaveChanged ? new CommandException(ExitStatus.NO_NODE, message(response)) : refused(response))
					.withHttpStatus(response.status());
			}
		}
		return response;
	}

	/** Asks once which cluster this is. It fails only if nothing answers. */
	ClusterIdentity identify(Duration timeout) {
		ClusterIdentity found = this.identity;
		if (found == null) {
			found = askIdentity(timeout);
			this.identity = found;
		}
		return found;
	}

	private ClusterIdentity askIdentity(Duration timeout) {
		try (EngineResponse response = send(request("GET", DockerPath.of("cluster", "authority"), Deadline.in(timeout)),
				Map.of())) {
			return ClusterIdentity.of(response, withIdleTimeout(response, timeout));
		}
		catch (IOException ex) {
			throw brokeOff(ex);
		}
	}

	private static EngineRequest request(String method, DockerPath path, Deadline deadline) {
		return EngineRequest.of(method, path, new RequestContext(Caller.LOCAL, RequestId.random()), deadline);
	}

	/** The body of a response, which breaks off if the node is silent for too long. */
	public InputStream withIdleTimeout(EngineResponse response, Duration timeout) {
		return new IdleTimeoutStream(response, this.timer, timeout);
	}

	private EngineResponse send(EngineRequest request, Map<String, String> headers) {
		long seconds = request.deadline().remaining().plusMillis(500).toSeconds();
		try {
			return this.transport.send(ANY, this.dialer, request.path().toString(), headers(headers), request, () -> {
			});
		}
		catch (UnsentException | SshConnection.Failure ex) {
			throw unreachable(ex);
		}
		catch (IOException ex) {
			throw brokeOff(ex);
		}
		catch (EngineException ex) {
			if (this.closedSocket != null) {
				throw closed(this.closedSocket, ex);
			}
			throw new CommandException(ExitStatus.NO_NODE, "The node at " + this.address + " did not answer within "
					+ seconds + " s: choose another one with --node", ex);
		}
	}

	private Map<String, List<String>> headers(Map<String, String> more) {
		Map<String, List<String>> headers = new HashMap<>();
		headers.put("Host", List.of(this.address.hostAndPort()));
		headers.put("User-Agent", List.of("dockermod/" + ProgramVersion.current()));
		if (this.token != null && !this.address.isSocket()) {
			headers.put("Authorization", List.of("Bearer " + this.token));
		}
		more.forEach((name, value) -> headers.put(name, List.of(value)));
		return headers;
	}

	private CommandException unreachable(IOException ex) {
		String reason = (ex.getMessage() != null) ? ex.getMessage() : ex.getClass().getSimpleName();
		if (this.address.isSsh()) {
			return new CommandException(ExitStatus.NO_NODE,
					"No node answers at " + this.address + " (" + reason + ")" + SshConnection.adviseOn(ex), ex);
		}
		Path closed = (this.address.isUnix() && reason.contains("Permission denied"))
				? Path.of(this.address.uri().getPath()) : this.closedSocket;
		if (closed != null) {
			return closed(closed, ex);
		}
		String fix = ClusterTrust.isForeign(ex) ? "name another node, or ask an administrator for a new token" : (ex
			.getCause() instanceof SSLException)
					? "if its certificate comes from your own certificate authority, name that with --cacert ('dockermod certificates cluster-ca' prints that of the cluster)"
					: "start it, or name another with --node or " + NodeOptions.NODE;
		return new CommandException(ExitStatus.NO_NODE,
				"No node answers at " + this.address + " (" + reason + "): " + fix, ex);
	}

	public static CommandException closed(Path socket, @Nullable Exception cause) {
		String user = SocketAccess.user();
		return new CommandException(ExitStatus.NO_NODE,
				"The user " + user + " may not open " + socket + ", the socket of this host's node: use sudo, or run '"
						+ SocketAccess.fix(socket, user) + "' and log in again; --node names another node",
				cause);
	}

	private CommandException brokeOff(IOException ex) {
		return new CommandException(ExitStatus.NO_NODE, "The response of the node at " + this.address
				+ " broke off: try again, or choose another one with --node (" + ex.getMessage() + ")", ex);
	}

	public CommandException notDockerMod(@Nullable Exception ex) {
		if (this.closedSocket != null) {
			return closed(this.closedSocket, ex);
		}
		return new CommandException(ExitStatus.FAILED,
				"The server at " + this.address + " is not DockerMod: name a node with --node", ex);
	}

	private CommandException refused(EngineResponse response) {
		String message = message(response);
		if (String.valueOf(response.header("WWW-Authenticate")).startsWith("Bearer")) {
			// the node says why it refuses a sign-in, or a token of the provider
			return new CommandException(ExitStatus.FAILED, CliJson.printable(message));
		}
		if (ErrorCause.ENDED_TOKEN.isOf(response)) {
			// the message goes on with what other clients can do
			return new CommandException(ExitStatus.FAILED,
					message.split(": ", 2)[0] + ": ask an administrator for a new one");
		}
		if (response.status() == 401) {
			return new CommandException(ExitStatus.FAILED,
					"The node at " + this.address
							+ ((this.token != null) ? " does not know this token: put the right one"
									: " requires a token: put it")
							+ " into " + NodeOptions.TOKEN + ", or name a file that contains it with --token-file");
		}
		if (message.isEmpty() && response.status() == 400 && this.address.toString().matches("http:.*:2376/?")) {
			return new CommandException(ExitStatus.USAGE,
					"The node at " + this.address + " expects TLS: use https://" + this.address.hostAndPort());
		}
		if (message.isEmpty() && this.closedSocket != null) {
			return closed(this.closedSocket, null);
		}
		return new CommandException(ExitStatus.FAILED,
				!message.isEmpty() ? message : "The node at " + this.address + " answered with status "
						+ response.status() + ": check that it is DockerMod, of the same version as this command");
	}

	private String message(EngineResponse response) {
		try {
			JsonNode json = readJson(response);
			return json.path("error").asString(json.path("message").asString(""));
		}
		catch (CommandException ex) {
			return "";
		}
	}

	private JsonNode readJson(EngineResponse response) {
		ScheduledFuture<?> timeout = this.timer.schedule(response::close, TIMEOUT.toSeconds(), TimeUnit.SECONDS);
		try {
			return CliJson.read(response.body().readNBytes(MAX_BODY));
		}
		catch (IOException ex) {
			throw brokeOff(ex);
		}
		catch (JacksonException ex) {
			throw notDockerMod(ex);
		}
		finally {
			timeout.cancel(false);
		}
	}

	@Override
	public void close() {
		this.timer.shutdownNow();
	}

}
