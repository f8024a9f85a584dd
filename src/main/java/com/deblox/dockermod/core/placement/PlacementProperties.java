package com.deblox.dockermod.core.placement;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.settings.WrongSettingException;
import com.deblox.dockermod.core.index.SharedFolders;
import com.deblox.dockermod.core.index.VolumeStorage;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import tools.jackson.databind.JsonNode;

/**
 * The settings of placement. They apply to requests of the Docker API, and must be equal
 * on all nodes.
 *
 * @param newProjects the node of a new compose project: {@code asked-node} is the node
 * that the client is connected to, because the files of a project are usually on this
 * host. {@code least-loaded} is for projects that mount no files of a host. With
 * {@code spread}, the networks of a new project are spread, and its containers leave the
 * home unless they need its files or ports
 * @param newNetworks the node of the first container in a network, which the others
 * follow: {@code least-loaded}, or {@code asked-node} for a CI runner whose jobs also
 * mount its volumes or its socket. This one can differ between nodes
 * @param sharedFolders the folders that are the same on all hosts, such as a network file
 * system. A container that mounts only these folders can go to any node
 * @param hostLabels the labels of tools that look for their containers on this host only,
 * such as Testcontainers. A container or a network with such a label is created on the
 * node that you are connected to, and a list with such a filter shows only what this node
 * has. {@code org.testcontainers} also stands for {@code org.testcontainers.hash} and the
 * like
 */
@ConfigurationProperties("dockermod.placement")
public record PlacementProperties(@DefaultValue("asked-node") NewProjects newProjects,
		@DefaultValue("least-loaded") NewNetworks newNetworks, @DefaultValue List<String> sharedFolders,
		@DefaultValue( {
				"org.testcontainers", "devcontainer", "com.microsoft.developer.usvc-dev", "com.supabase.cli",
				"io.x-k8s.kind", "app=k3d", "k3d", "created_by.minikube.sigs.k8s.io",
				"name.minikube.sigs.k8s.io" }) List<String> hostLabels)
		implements
			SharedFolders{

	/** Every host has these paths, with the same content. */
	private static final List<String> SAME_EVERYWHERE = List.of("/etc/localtime", "/etc/timezone",
			"/usr/share/zoneinfo");

	public PlacementProperties {
		for (String folder : sharedFolders) {
			if (!folder.startsWith("/")) {
				throw new WrongSettingException("dockermod.placement.shared-folders has '" + folder
						+ "': use absolute paths, such as /mnt/shared");
			}
		}
		sharedFolders = List.copyOf(sharedFolders);
		for (String label : hostLabels) {
			if (label.isBlank() || label.startsWith("=")) {
				throw new WrongSettingException("dockermod.placement.host-labels has '" + label
						+ "': use names of labels, or a name and a value, such as app=k3d");
			}
		}
		hostLabels = List.copyOf(hostLabels);
	}

	@Override
	public boolean isShared(String path) {
		return isTimeZone(path) || isIn(path, this.sharedFolders) || FileVolume.isName(path);
	}

	public static boolean isTimeZone(String path) {
		return isIn(path, SAME_EVERYWHERE);
	}

	private static boolean isIn(String path, List<String> folders) {
		return folders.stream()
			.map((folder) -> folder.replaceFirst("/+$", ""))
			.anyMatch((folder) -> path.equals(folder) || path.startsWith(folder + "/"));
	}

	/**
	 * Tells whether each host can have a volume, with the same data.
	 * @param storage the storage of the volume
	 * @return {@code true} if it is shared
	 */
	public boolean isShared(VolumeStorage storage) {
		return switch (storage.kind()) {
			case HOST -> false;
			case FOLDER -> isShared(storage.folder());
			case NETWORK, DRIVER -> true;
		};
	}

	/**
	 * Whether a tool that gives this label to its objects means those of this host.
	 * @param label a label, with or without its value, as in {@code app=k3d}
	 */
	boolean isHostLabel(String label) {
		return this.hostLabels.stream()
			.anyMatch((known) -> label.startsWith(known)
					&& (label.length() == known.length() || ".=".indexOf(label.charAt(known.length())) >= 0));
	}

	/** Returns the first such label of a new object, or {@code null}. */
	@Nullable String findHostLabel(JsonNode labels) {
		return labels.properties()
			.stream()
			.filter((label) -> isHostLabel(label.getKey() + "=" + label.getValue().asString("")))
			.map(Map.Entry::getKey)
			.findFirst()
			.orElse(null);
	}

	/**
	 * The ways to choose the node of a new compose project.
	 */
	public enum NewProjects {

		ASKED_NODE, LEAST_LOADED, SPREAD

	}

	/** The node of the first container in a network. */
	public enum NewNetworks {

		LEAST_LOADED, ASKED_NODE

	}

}
