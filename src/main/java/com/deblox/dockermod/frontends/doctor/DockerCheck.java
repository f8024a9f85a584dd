package com.deblox.dockermod.frontends.doctor;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.docker.Dialer;
import com.deblox.dockermod.base.docker.SecurityOptions;
import com.deblox.dockermod.base.docker.StreamTransport;
import com.deblox.dockermod.base.engine.ApiVersion;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.linux.SocketAccess;
import com.deblox.dockermod.server.security.SecretFile;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * Checks that this host's Docker daemon answers this user, is new enough, and has a
 * tested setup.
 */
final class DockerCheck {

	/** The API of Docker 20.10, the oldest version that is tested. */
	private static final String MIN_API = "1.41";

	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	private static final String WHY = "The node serves the rest of the cluster, but no container of this host.";

	private DockerCheck() {
	}

	static List<Finding> of(LocalSettings settings) {
		return of(settings, TIMEOUT);
	}

	static List<Finding> of(LocalSettings settings, Duration patience) {
		String host = settings.get("dockermod.docker.host", "unix:///var/run/docker.sock");
		try {
			URI uri = URI.create(host);
			if ("unix".equals(uri.getScheme())) {
				Finding wrong = file(Path.of(uri.getPath()), settings.isService());
				return (wrong != null) ? List.of(wrong) : answer(host, Dialer.unix(uri.getPath()), patience);
			}
			if ("tcp".equals(uri.getScheme()) && uri.getHost() != null && uri.getPort() > 0) {
				// with TLS, only the node can connect
				return (settings.get("dockermod.docker.cert-path") != null) ? List.of()
						: answer(host, Dialer.tcp(uri.getHost(), uri.getPort(), null), patience);
			}
		}
		catch (IllegalArgumentException ex) {
			// reported below
		}
		return List.of(Finding.error("docker", "", "dockermod.docker.host is '" + host + "'",
				"The node does not start.", "use unix:///path or tcp://host:port"));
	}

	private static @Nullable Finding file(Path socket, boolean service) {
		if (!Files.exists(socket)) {
			return Finding.error("docker", "", "There is no Docker at " + socket, WHY,
					"systemctl enable --now docker, or name its socket with dockermod.docker.host");
		}
		if (!Files.isWritable(socket)) {
			return rights(socket, SocketAccess.user());
		}
		// root can open every socket, but the service does not run as root
		return (service && SocketAccess.isOnlyForRoot(socket)) ? Finding.error("docker", "",
				"The node's user, " + SecretFile.SERVICE_GROUP + ", may not use Docker's socket " + socket, WHY,
				"sudo groupadd -f docker && sudo systemctl restart docker dockermod") : null;
	}

	static Finding rights(Path socket, String user) {
		return Finding.error("docker", "", "This user, " + user + ", may not use Docker's socket " + socket, WHY,
				SocketAccess.fix(socket, user) + ", and log in again");
	}

	private static List<Finding> answer(String host, Dialer dialer, Duration patience) {
		try {
			List<Finding> findings = new ArrayList<>(age(host, get("version", dialer, patience)));
			findings.addAll(untested(host, info(dialer, patience)));
			return findings;
		}
		catch (IOException | EngineException | JacksonException ex) {
			boolean hung = ex instanceof EngineException;
			return List.of(Finding.error("docker", "",
					"Docker at " + host + " does not answer: "
							+ (hung ? "nothing came within " + patience.toSeconds() + " s" : ex.getMessage()),
					WHY, "systemctl restart docker"));
		}
	}

	/** A daemon that works can be slow with this request, and a proxy can refuse it. */
	private static JsonNode info(Dialer dialer, Duration patience) {
		try {
			return get("info", dialer, patience);
		}
		catch (IOException | EngineException | JacksonException ex) {
			return MissingNode.getInstance();
		}
	}

	private static JsonNode get(String path, Dialer dialer, Duration patience) throws IOException {
		EngineRequest request = EngineRequest.of("GET", DockerPath.of(path), RequestContext.ofNode(),
				Deadline.in(patience));
		try (ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor()) {
			try (EngineResponse response = new StreamTransport(watch).send(new NodeName("docker"), dialer, "/" + path,
					Map.of("Host", List.of("localhost")), request, () -> {
					})) {
				watch.schedule(response::close, patience.toMillis(), TimeUnit.MILLISECONDS);
				return JsonMapper.shared()
					.readTree(new String(response.body().readNBytes(1024 * 1024), StandardCharsets.UTF_8));
			}
			finally {
				watch.shutdownNow();
			}
		}
	}

	private static List<Finding> untested(String host, JsonNode info) {
		SecurityOptions options = SecurityOptions.of(info);
		List<Finding> findings = new ArrayList<>();
		if (options.has("rootless")) {
			findings.add(Finding.warning("docker", "", "Docker at " + host + " is rootless, which is not tested",
					"Spread networks, moves and builders may fail on this host, and its guard cannot stop containers.",
					"use a daemon that runs as root, with userns-remap if its containers must not be root"));
		}
		if (options.has("selinux")) {
			findings.add(Finding.warning("docker", "", "Docker at " + host + " uses SELinux, which is not tested",
					"SELinux may deny containers the files that a move, a restore or a compose project has written.",
					"try these features before you rely on them, and look for denials with: ausearch -m avc"));
		}
		return findings;
	}

	private static List<Finding> age(String host, JsonNode version) {
		ApiVersion api = ApiVersion.parse(version.path("ApiVersion").asString(""));
		ApiVersion oldest = ApiVersion.parse(MIN_API);
		if (api == null || oldest == null || api.compareTo(oldest) < 0) {
			return List.of(Finding.warning("docker", "",
					"Docker at " + host + " is " + version.path("Version").asString("of no version") + ", whose API is "
							+ version.path("ApiVersion").asString("none"),
					"DockerMod is tried with Docker 20.10 (API " + MIN_API
							+ ") and later; the newest daemon of all nodes " + "decides which API clients are offered.",
					"install a newer Docker"));
		}
		return List.of();
	}

}
