package com.deblox.dockermod.core.rights;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.HostConfig;
import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.labels.Labels;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.util.function.SingletonSupplier;

/**
 * Replaces what ordinary compose files ask for, and users may not have: a port of the
 * host gets another number, and a folder for data becomes a volume. A team shares such a
 * file, so one member cannot simply change it. The node that received the request does
 * this before it places the container. It grants nothing: the host checks the result like
 * any spec.
 */
public final class ComposeSubstitutes {

	private static final String WORKING_DIR = Labels.PROJECT + ".working_dir";

	private static final Pattern BIND = Pattern.compile("((?:[A-Za-z]:)?[^:]+):(/[^:]*)(?::(?:rw|z|Z|,)*)?");

	private final HostPorts ports;

	private final List<String> folders;

	ComposeSubstitutes(HostPorts ports, List<String> folders) {
		this.ports = ports;
		this.folders = folders;
	}

	/**
	 * Changes the spec of a user's container, if compose has written it.
	 * @param imageVolumes returns the folders in which the image keeps data
	 * @return a warning for each change
	 */
	public List<String> apply(ObjectNode spec, Supplier<Collection<String>> imageVolumes) {
		List<String> warnings = new ArrayList<>();
		CreateRequest create = new CreateRequest(spec);
		JsonNode labels = create.labels();
		if (!create.label(WORKING_DIR).isEmpty() && create.settings().json() instanceof ObjectNode config) {
			create.settings().bindings().forEach((binding) -> replacePort(binding, warnings));
			replaceFolders(config, labels, SingletonSupplier.of(imageVolumes), warnings);
		}
		// a port can be there for TCP and for UDP
		return warnings.stream().distinct().toList();
	}

	/**
	 * Returns the volume that a user gets in the place of a mount, if that is a writable
	 * folder in the folder of the project.
	 */
	public static Optional<String> volumeFor(ComposeMount mount, String project, String folder) {
		return Optional.of(mount.source())
			.filter((source) -> mount.isBind() && !mount.isReadOnly() && source.startsWith(folder + "/"))
			.map((source) -> volumeName(project, source.substring(folder.length() + 1)));
	}

	private static String volumeName(String project, String folder) {
		String name = folder.replaceAll("[^A-Za-z0-9_.-]", "-");
		// two folders must not get one volume
		String mark = name.equals(folder) ? "" : "-" + HexFormat.of().toHexDigits(folder.hashCode());
		return project + "_folder_" + name + mark;
	}

	private void replacePort(HostConfig.PortBinding binding, List<String> warnings) {
		String text = binding.hostPort();
		int port = text.matches("[1-9]\\d{0,4}") ? Integer.parseInt(text) : 0;
		String reason = (port > 0) ? this.ports.whyNot(port) : null;
		if (reason != null && binding.json() instanceof ObjectNode object) {
			object.put("HostPort", String.valueOf(HostPorts.substitute(port)));
			warnings.add("The port " + port + " of the host " + reason + ", so this container has the port "
					+ HostPorts.substitute(port));
		}
		// a node never opens a port to more machines than the file does
		if (port > 0 && List.of("127.0.0.1", "::1").contains(binding.hostIp())) {
			warnings.add("The port " + binding.hostPort() + " is open only on the loopback address of "
					+ "the cluster's host, not of your machine: to reach it, remove the address from 'ports:'");
		}
	}

	private void replaceFolders(ObjectNode config, JsonNode labels, Supplier<Collection<String>> imageVolumes,
			List<String> warnings) {
		List<ObjectNode> volumes = new ArrayList<>();
		BiPredicate<String, String> replace = (source, target) -> {
			String folder = inProject(source, labels);
			if (folder == null || imageVolumes.get().stream().noneMatch((data) -> isDataFolder(target, data))) {
				return false;
			}
			ObjectNode volume = volume(folder, target, labels.path(Labels.PROJECT).asString(""));
			warnings.add("The folder ./" + folder + " is on your machine, so this container keeps " + target
					+ " in the volume " + new MountRequest(volume).source() + ", without the files of that folder");
			return volumes.add(volume);
		};
		if (config.path("Binds") instanceof ArrayNode binds) {
			binds.removeIf((bind) -> {
				Matcher parts = BIND.matcher(bind.asString(""));
				return parts.matches() && replace.test(parts.group(1), parts.group(2));
			});
		}
		if (config.path("Mounts") instanceof ArrayNode mounts) {
			mounts.removeIf((json) -> {
				MountRequest mount = new MountRequest(json);
				return mount.isBind() && !mount.isReadOnly() && replace.test(mount.source(), mount.target());
			});
		}
		if (!volumes.isEmpty()) {
			((config.path("Mounts") instanceof ArrayNode mounts) ? mounts : config.putArray("Mounts")).addAll(volumes);
		}
	}

	/**
	 * Returns a folder's path relative to the project's folder, or {@code null} if it is
	 * outside it, or users may mount it.
	 */
	private @Nullable String inProject(String source, JsonNode labels) {
		String project = labels.path(WORKING_DIR).asString("").replace('\\', '/') + "/";
		String path = source.replace('\\', '/');
		return (path.startsWith(project) && path.length() > project.length() && !this.folders.contains(source))
				? path.substring(project.length()) : null;
	}

	/**
	 * A mount inside such a folder is often one file, which a volume cannot replace.
	 * Newer images of PostgreSQL name the folder above {@code data}.
	 */
	private static boolean isDataFolder(String target, String data) {
		String folder = data.replaceFirst("/$", "");
		return List.of(folder, folder + "/data").contains(target.replaceFirst("/$", ""));
	}

	/**
	 * The label ties the project to the host of the volume, even after {@code docker
	 * compose down}.
	 */
	private static ObjectNode volume(String folder, String target, String project) {
		ObjectNode mount = JsonNodeFactory.instance.objectNode()
			.put("Type", "volume")
			.put("Source", volumeName(project, folder))
			.put("Target", target);
		mount.putObject("VolumeOptions").putObject("Labels").put(Labels.PROJECT, project);
		return mount;
	}

}
