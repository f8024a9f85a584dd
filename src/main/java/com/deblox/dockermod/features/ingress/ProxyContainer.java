package com.deblox.dockermod.features.ingress;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.docker.DockerEngine;
import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.PortProbe;
import com.deblox.dockermod.base.outgoing.OutgoingException;
import com.deblox.dockermod.base.outgoing.OutgoingHttp;
import com.deblox.dockermod.core.provisioning.PullResponse;
import com.deblox.dockermod.core.provisioning.RegistryLogins;
import com.deblox.dockermod.core.routing.Cluster;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The container of Traefik on this host. It has no restart policy: after a reboot, other
 * containers can have the addresses in its file, so the node writes a new one first. For
 * one thread.
 */
final class ProxyContainer {

	private static final String NAME = Provenance.INGRESS;

	private static final String FILE = "dockermod/routes/routes.yml";

	private static final String NEXT_FILE = "dockermod/next";

	private static final String SEE_LOG = "read 'docker logs " + NAME
			+ "' at the Docker engine of that host, and check dockermod.ingress.image";

	private static final List<String> ARGUMENTS = List.of("--entryPoints." + TraefikFile.HTTP + ".address=:80",
			"--entryPoints." + TraefikFile.HTTPS + ".address=:443",
			"--entryPoints." + TraefikFile.HTTPS + ".http.tls=true",
			// the default ends an upload after a minute
			"--entryPoints." + TraefikFile.HTTPS + ".transport.respondingTimeouts.readTimeout=1h",
			"--serversTransport.forwardingTimeouts.dialTimeout=1500ms", "--providers.file.directory=/dockermod/routes",
			"--providers.providersThrottleDuration=100ms", "--global.checkNewVersion=false",
			"--global.sendAnonymousUsage=false", "--log.noColor=true");

	private static final Duration TIME = Duration.ofSeconds(20);

	private static final Duration PULL_TIME = Duration.ofMinutes(10);

	private static final Duration POLL = Duration.ofMillis(100);

	private static final int OWNER_ONLY = 0b110_000_000;

	private final OutgoingHttp http = new OutgoingHttp(Map.of(), null);

	private final EngineClient daemon;

	private final Cluster cluster;

	private final RegistryLogins logins;

	private final String image;

	ProxyContainer(DockerEngine daemon, Cluster cluster, RegistryLogins logins, IngressProperties properties) {
		this.daemon = EngineClient.ofNode(daemon, TIME);
		this.cluster = cluster;
		this.logins = logins;
		this.image = properties.image();
	}

	boolean hasImage() {
		return !this.daemon.findImage(this.image).isMissing();
	}

	/** Pulls the image if this host lacks it. Any thread may call it. */
	void ensureImage() {
		if (hasImage()) {
			return;
		}
		ImageReference reference = ImageReference.parse(this.image);
		EngineRequest pull = EngineRequest.of("POST",
				DockerPath.of("images", "create").with("fromImage", reference.name()).with("tag", reference.tag()),
				RequestContext.ofNode(), Deadline.in(PULL_TIME));
		NodeResponse failure = PullResponse
			.failureOf(this.cluster.executeOn(List.of(this.cluster.self()), this.logins.addTo(pull)).getFirst());
		if (failure != null) {
			throw new IngressException("it cannot pull " + this.image + " (" + failure.errorMessage() + ")",
					"load the image with 'docker load', or set dockermod.ingress.image");
		}
	}

	/**
	 * Whether the proxy runs, and can stay. An outdated one stays until the new image is
	 * here.
	 */
	boolean isRunning() {
		ContainerDetails container = find();
		return container != null && container.isRunning()
				&& (container.label(Labels.INGRESS).equals(version()) || !hasImage());
	}

	private String version() {
		return Sha256.hex(this.image + ARGUMENTS);
	}

	private @Nullable ContainerDetails find() {
		ContainerDetails container = this.daemon.find(NAME);
		return (container != null && container.owner().isEmpty() && container.hasLabel(Labels.INGRESS)) ? container
				: null;
	}

	/** Starts a new container, and waits until it serves a file. */
	void start(TraefikFile file) {
		remove();
		for (int port : List.of(80, 443)) {
			if (PortProbe.failure("127.0.0.1:" + port, Duration.ofSeconds(1)).isEmpty()) {
				throw new IngressException("its port " + port + " is taken",
						"stop the container or program that has it, which 'ss -ltnp' shows there");
			}
		}
		String id = this.daemon.create(NAME, spec());
		upload(id, FILE, file);
		this.daemon.start(id);
		await(file);
	}

	private ObjectNode spec() {
		ObjectNode spec = JsonNodeFactory.instance.objectNode().put("Image", this.image);
		ARGUMENTS.forEach(spec.putArray("Cmd")::add);
		spec.putObject("Labels").put(Labels.INGRESS, version());
		// in the host's network, it sees the addresses of clients, and reaches each
		// bridge
		ObjectNode host = spec.putObject("HostConfig").put("NetworkMode", "host").put("UsernsMode", "host");
		host.putArray("CapDrop").add("ALL");
		// with userns-remap, its files belong to another root
		host.putArray("CapAdd").add("NET_BIND_SERVICE").add("DAC_OVERRIDE");
		host.putArray("SecurityOpt").add("no-new-privileges");
		return spec;
	}

	/**
	 * Replaces the file by a rename, so that Traefik never reads half of it, and waits
	 * until it counts.
	 */
	void update(TraefikFile file) {
		ContainerDetails container = running();
		upload(container.id(), NEXT_FILE, file);
		ObjectNode exec = JsonNodeFactory.instance.objectNode();
		exec.putArray("Cmd").add("mv").add("/" + NEXT_FILE).add("/" + FILE);
		this.daemon.post(DockerPath.of("exec", this.daemon.createExec(container.id(), exec), "start"),
				JsonNodeFactory.instance.objectNode().put("Detach", true));
		await(file);
	}

	private ContainerDetails running() {
		ContainerDetails container = find();
		if (container == null || !container.isRunning()) {
			throw new IngressException("its proxy has exited", SEE_LOG);
		}
		return container;
	}

	private void upload(String id, String path, TraefikFile file) {
		byte[] bytes = file.text().getBytes(StandardCharsets.UTF_8);
		InputStream archive = TarHeaders.archive(TarHeaders.file(path, bytes.length, OWNER_ONLY, 0, 0, 0),
				new ByteArrayInputStream(bytes));
		this.daemon
			.stream("PUT", DockerPath.of("containers", id, "archive").with("path", "/"), null,
					StreamOptions.of(archive))
			.close();
	}

	private void await(TraefikFile file) {
		Deadline deadline = Deadline.in(TIME);
		while (!serves(file)) {
			running();
			if (deadline.isExpired()) {
				throw new IngressException("its proxy does not answer with the current routes at 127.0.0.1:80",
						"run the node in the network of its host, " + SEE_LOG);
			}
			this.daemon.pause(POLL);
		}
	}

	boolean serves(TraefikFile file) {
		try {
			return this.http
				.send("GET", URI.create("http://127.0.0.1" + file.marker()), Map.of(), null, Duration.ofSeconds(2), 0)
				.status() == TraefikFile.MARKER_STATUS;
		}
		catch (OutgoingException ex) {
			return false;
		}
	}

	/** Lets the proxy finish its requests, and removes it with its keys. */
	void remove() {
		ContainerDetails container = find();
		if (container != null) {
			this.daemon.stop(container);
			this.daemon.remove(container.id(), true);
		}
	}

}
