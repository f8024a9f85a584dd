package com.deblox.dockermod.core.placement;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.HostConfig;
import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.engine.ApiVersion;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.index.ContainerEntry;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A client's request for one or more containers of the same kind, somewhere in the
 * cluster.
 *
 * @param spec the body of <a href="https://docs.docker.com/reference/api/engine/">{@code
 * POST /containers/create}</a>; never changed
 * @param name the name of the container, or {@code null} if the daemon chooses one;
 * several containers are called {@code name-1}, {@code name-2} …
 * @param instances the number of containers, or {@code null} for one without a number in
 * its name
 * @param pull when to pull the image
 * @param node the node that the client requested, or {@code null}
 * @param asked the node that a client of the Docker API is connected to, whose folders it
 * mounts; {@code null} for a request of the JSON API or the message bus, which is meant
 * for any host
 * @param platform the requested platform, as in {@code linux/arm64}, or {@code null}
 * @param version the API version of the client's request, which decides how a daemon
 * reads the spec; {@code null} for the newest
 * @param registryAuth the credentials for the pull, or {@code null}
 */
public record CreateOrder(ObjectNode spec, @Nullable String name, @Nullable Integer instances, PullPolicy pull,
		@Nullable NodeName node, @Nullable NodeName asked, @Nullable String platform, @Nullable ApiVersion version,
		@Nullable String registryAuth, RequestContext context) {

	private static final String DEVICES = "devices";

	/**
	 * Creates the order for a request of the JSON API or the message bus, for any
	 * platform.
	 */
	public CreateOrder(ObjectNode spec, @Nullable String name, @Nullable Integer instances, PullPolicy pull,
			@Nullable NodeName node, @Nullable String registryAuth, RequestContext context) {
		this(spec, name, instances, pull, node, null, null, null, registryAuth, context);
	}

	public int count() {
		return (this.instances != null) ? this.instances : 1;
	}

	/**
	 * Returns the networks of the containers, without those that every daemon has.
	 */
	public Set<String> networks() {
		Set<String> names = request().networks();
		names.removeIf((name) -> ContainerEntry.PREDEFINED_NETWORKS.contains(name) || name.contains(":"));
		return names;
	}

	/** Returns the fixed address of the containers in a network, or an empty text. */
	String addressIn(String network) {
		return request().endpoint(network).fixedAddress();
	}

	/** Returns a view of the spec. */
	public CreateRequest request() {
		return new CreateRequest(this.spec);
	}

	/**
	 * Returns the named volumes of the containers.
	 */
	public Set<String> volumes() {
		Set<String> volumes = new LinkedHashSet<>();
		for (String bind : binds()) {
			// the source of a bind mount is a path
			if (!bind.contains("/") && !bind.startsWith(".")) {
				volumes.add(bind);
			}
		}
		request().settings()
			.mounts()
			.stream()
			.filter(MountRequest::isVolume)
			.map(MountRequest::source)
			.forEach(volumes::add);
		volumes.remove("");
		return volumes;
	}

	/**
	 * Returns the absolute paths of the host's folders, files and devices that the
	 * containers use, and {@value #DEVICES} for devices without a path, such as GPUs.
	 */
	Set<String> hostPaths() {
		Set<String> paths = folders();
		HostConfig settings = request().settings();
		for (MountRequest mount : settings.mounts()) {
			JsonNode options = mount.driverConfig().path("Options");
			if (options.path("o").asString("").contains("bind")) {
				paths.add(options.path("device").asString(""));
			}
		}
		paths.addAll(settings.devices());
		if (settings.requestsDevices()) {
			paths.add(DEVICES);
		}
		paths.remove("");
		return paths;
	}

	/** Returns the sources of bind mounts. */
	private Set<String> folders() {
		Set<String> folders = new LinkedHashSet<>();
		binds().stream().filter((bind) -> bind.startsWith("/")).forEach(folders::add);
		request().settings()
			.mounts()
			.stream()
			.filter(MountRequest::isBind)
			.map(MountRequest::source)
			.forEach(folders::add);
		return folders;
	}

	/**
	 * Returns the folders and named volumes, sorted, in the form of
	 * {@link ContainerEntry#files()}, to compare the files of containers.
	 */
	public Set<String> files() {
		Set<String> files = new TreeSet<>(volumes());
		files.removeIf(DockerFormat::isId);
		folders().forEach((folder) -> files.add(UnixPaths.clean(folder)));
		files.remove("");
		return files;
	}

	/** Returns the sources of {@code source:destination[:options]}. */
	private List<String> binds() {
		return request().settings()
			.binds()
			.stream()
			.filter((bind) -> bind.indexOf(':') > 0)
			.map((bind) -> bind.substring(0, bind.indexOf(':')))
			.toList();
	}

	public Caller caller() {
		return this.context.caller();
	}

	/**
	 * Returns the compose project, as in {@link ComposeProject#of}, or an empty string.
	 */
	public String project() {
		return ComposeProject.of(this.spec, caller());
	}

	/** Leaves out the spec and the credentials, which can contain secrets. */
	@Override
	public String toString() {
		return "CreateOrder[name=" + this.name + ", instances=" + this.instances + "]";
	}

}
