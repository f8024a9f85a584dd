package com.deblox.dockermod.features.failover;

import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.HostConfig;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.VolumeStorage;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.core.projects.Sharing;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;

/**
 * Refuses a failover policy for a container that depends on something that only this host
 * has.
 *
 * @param placement knows the folders and volumes that hosts share
 * @param daemon inspects an object of this host; {@code null} if it is missing
 */
record PortabilityCheck(PlacementProperties placement, Function<DockerPath, @Nullable JsonNode> daemon) {

	private static final String SHARED = "use a volume on NFS or CIFS, or --tmpfs if its files may be lost";

	private static final Set<String> ON_EACH_HOST = Set.of("", "0.0.0.0", "::", "127.0.0.1", "::1");

	/**
	 * Checks a create spec.
	 * @param image its image, as inspected
	 * @throws EngineException with the reason and a remedy
	 */
	void check(JsonNode spec, ImageDetails image) {
		CreateRequest request = new CreateRequest(spec);
		HostConfig hostConfig = request.settings();
		checkCompanions(hostConfig);
		if (!hostConfig.devices().isEmpty() || hostConfig.requestsDevices()) {
			throw refusal("it uses a device of this host", "leave out --device and --gpus");
		}
		if (hostConfig.hasAutoRemove()) {
			throw refusal("Docker removes it when it stops", "leave out --rm");
		}
		Set<String> targets = checkMounts(hostConfig);
		Stream.concat(request.volumePaths().stream(), image.volumePaths().stream())
			.filter((path) -> !targets.contains(clean(path)))
			.forEach(PortabilityCheck::refuseAnonymous);
		checkNetworks(request);
		checkPorts(hostConfig);
	}

	private static void checkCompanions(HostConfig hostConfig) {
		// a link needs the other container only in a predefined network; elsewhere, it is
		// just an alias
		boolean hasLinks = !hostConfig.links().isEmpty()
				&& ContainerEntry.PREDEFINED_NETWORKS.contains(hostConfig.networkMode());
		if (hasLinks || !hostConfig.volumesFrom().isEmpty()) {
			throw refusal("it needs another container of this host", "leave out --link and --volumes-from");
		}
		for (String mode : Sharing.MODES) {
			if (hostConfig.json().path(mode).asString("").startsWith(Sharing.OF_CONTAINER)) {
				throw refusal("its " + mode + " names another container of this host",
						"give it a namespace of its own");
			}
		}
	}

	/** Returns the paths in the container that have a mount. */
	private Set<String> checkMounts(HostConfig hostConfig) {
		Set<String> targets = new HashSet<>();
		hostConfig.tmpfsPaths().forEach((path) -> targets.add(clean(path)));
		for (String bind : hostConfig.binds()) {
			String[] parts = bind.split(":", -1);
			if (parts.length == 1) {
				refuseAnonymous(parts[0]);
			}
			else if (parts[0].startsWith("/")) {
				checkFolder(parts[0]);
			}
			else {
				checkVolume(parts[0], MissingNode.getInstance());
			}
			targets.add(clean(parts[1]));
		}
		for (MountRequest mount : hostConfig.mounts()) {
			checkMount(mount);
			targets.add(clean(mount.target()));
		}
		return targets;
	}

	private void checkMount(MountRequest mount) {
		if (mount.isBind()) {
			checkFolder(mount.source());
		}
		else if (mount.isAnonymousVolume()) {
			refuseAnonymous(mount.target());
		}
		else if (mount.isVolume()) {
			checkVolume(mount.source(), mount.driverConfig());
		}
		else if (!mount.type().equals("tmpfs")) {
			throw refusal("it has a mount of the type " + mount.type(), "put these files into its image");
		}
	}

	private void checkFolder(String path) {
		if (!this.placement.isShared(clean(path))) {
			throw refusal("it mounts " + path + " of this host",
					"add the path to dockermod.placement.shared-folders if all hosts have it");
		}
	}

	/**
	 * Refuses a volume that hosts do not share. If it does not exist yet, checks the
	 * driver with which the daemon will create it.
	 */
	private void checkVolume(String name, JsonNode driver) {
		JsonNode volume = this.daemon.apply(DockerPath.of("volumes", name));
		if (volume == null) {
			String given = driver.path("Name").asString("");
			volume = JsonNodeFactory.instance.objectNode()
				.put("Driver", given.isEmpty() ? "local" : given)
				.set("Options", driver.path("Options"));
		}
		if (!this.placement.isShared(VolumeStorage.of(volume))) {
			throw refusal("its volume " + name + " is on the disk of one host", SHARED);
		}
	}

	private static void refuseAnonymous(String path) {
		throw refusal("it or its image has an anonymous volume at " + path + ", on the disk of one host", SHARED);
	}

	private void checkNetworks(CreateRequest request) {
		Set<String> names = new TreeSet<>(request.networks());
		names.removeAll(ContainerEntry.PREDEFINED_NETWORKS);
		for (String name : names) {
			JsonNode network = this.daemon.apply(DockerPath.of("networks", name));
			if (network != null && !new NetworkDetails(network).driver().equals("bridge")) {
				throw refusal("its network " + name + " needs an interface of this host", "use a bridge network");
			}
			if (network != null && Overlay.of(network) != null
					&& request.endpoint(name).fixedAddresses().valueStream().anyMatch(PortabilityCheck::isAddress)) {
				throw refusal("its fixed address in the network " + name + " belongs to this host",
						"let clients use its name");
			}
		}
	}

	private static boolean isAddress(JsonNode value) {
		return !value.stringValue("").isEmpty();
	}

	private static void checkPorts(HostConfig hostConfig) {
		hostConfig.bindings()
			.map(HostConfig.PortBinding::hostIp)
			.filter((address) -> !ON_EACH_HOST.contains(address))
			.forEach((address) -> {
				throw refusal("it publishes a port at " + address + ", an address of this host",
						"publish the port without an address");
			});
	}

	private static String clean(String path) {
		return StringUtils.cleanPath(("/" + path + "/").replaceAll("/+", "/")).replaceFirst("(?<=.)/$", "");
	}

	static EngineException refusal(String reason, String remedy) {
		return new EngineException(ErrorCode.BAD_REQUEST, null, "The container could not fail over, because " + reason
				+ ": " + remedy + ", or leave out the failover policy");
	}

}
