package com.deblox.dockermod.features.helpers;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.index.VolumeStorage;
import com.deblox.dockermod.core.provisioning.VolumeSupply;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates and renames the volumes of one host. Docker cannot rename a volume, so this
 * class moves the data to a volume with the new name. A move can thus give a copy its
 * real name only when the copy is complete.
 *
 * @param work the id of the move, or of the restore
 */
public record HostVolumes(DataHost host, String work) {

	private static final String DATA = "/_data";

	private static final String NEW = ".dockermod-new-";

	private static final String OLD = ".dockermod-old-";

	public static String tree(String volume) {
		return "volumes/" + volume;
	}

	/** Whether a volume keeps its files in the daemon's data root. */
	public static boolean hasOwnData(VolumeDetails volume) {
		return VolumeStorage.of(volume.json()).kind() == VolumeStorage.Kind.HOST && volume.option("type").isEmpty();
	}

	/** Whether a volume stands for a folder of the host. */
	public static boolean isFolder(VolumeDetails volume) {
		return VolumeStorage.of(volume.json()).kind() == VolumeStorage.Kind.FOLDER
				&& volume.option("o").contains("bind");
	}

	/** Whether every host finds the same data in a volume. */
	public static boolean isShared(VolumeDetails volume) {
		VolumeStorage.Kind kind = VolumeStorage.of(volume.json()).kind();
		return kind == VolumeStorage.Kind.NETWORK || kind == VolumeStorage.Kind.DRIVER;
	}

	/** Whether each host fills a volume itself, with the files of a compose project. */
	public static boolean hasProjectFiles(VolumeDetails volume) {
		return isShared(volume) && FileVolume.isName(volume.name());
	}

	/** Whether the volumes of two hosts with one name stand for the same storage. */
	public static boolean isSame(VolumeDetails one, VolumeDetails other) {
		// Skip the options and labels of a global volume: only its creator knows them.
		return !hasOwnData(one) && one.driver().equals(other.driver())
				&& (one.isGlobal() || (one.options().equals(other.options()) && one.owner().equals(other.owner())));
	}

	/** Whether a move has created a volume for its own use, or has left it behind. */
	public static boolean isOfMove(VolumeDetails volume) {
		return Stream.of(Labels.HELPER, Labels.MOVED).anyMatch(volume::hasLabel);
	}

	public String stagingName(String volume) {
		return volume + NEW + this.work;
	}

	public String oldName(String volume) {
		return volume + OLD + this.work;
	}

	/** Creates the staging volume that receives the copy of a volume. */
	public VolumeDetails stage(String volume) {
		return create(stagingName(volume), Labels.HELPER, this.work, Map.of());
	}

	private VolumeDetails create(String name, String label, String value, Map<String, String> further) {
		ObjectNode spec = JsonNodeFactory.instance.objectNode().put("Name", name);
		further.forEach(spec.putObject("Labels").put(label, value)::put);
		VolumeDetails volume = this.host.client().createVolume(spec);
		// If the name is taken, Docker returns that volume, which may be a user's.
		if (!volume.label(label).equals(value)) {
			throw exists(name, this.host.name());
		}
		return volume;
	}

	/**
	 * Creates a volume like one of another host, and refuses if the name is taken.
	 * @param home the home that its project keeps, or an empty string if this host
	 * becomes the home
	 */
	public void createLike(VolumeDetails volume, String home) {
		ObjectNode spec = VolumeSupply.spec(volume.json());
		String request = this.host.client().context().id().value();
		spec.putObject("Labels").setAll(volume.labels().asObjectOpt().orElseGet(spec::objectNode));
		spec.withObjectProperty("Labels").put(RequestId.LABEL, request).remove(Labels.HOME);
		if (isAway(volume, home, this.host.name())) {
			spec.withObjectProperty("Labels").put(Labels.HOME, home);
		}
		VolumeDetails created = this.host.client().createVolume(spec);
		// Check the owner too, because a user can forge the label of a request.
		if (hasOwnData(volume)
				&& !(created.label(RequestId.LABEL).equals(request) && created.owner().equals(volume.owner()))) {
			throw exists(volume.name(), this.host.name());
		}
	}

	/** Whether the copy of a volume on a host must name the home of its project. */
	private static boolean isAway(VolumeDetails volume, String home, NodeName host) {
		return !home.isEmpty() && !home.equals(host.value()) && volume.hasLabel(Labels.PROJECT) && !isShared(volume);
	}

	public static EngineException exists(String volume, NodeName node) {
		return DataHost.refusal(node + " already has a volume " + volume + ": remove it (docker volume rm " + node + "/"
				+ volume + ") if nobody needs it");
	}

	/**
	 * Starts the helper that {@link #moveDataInto} needs. The given volume only shows
	 * where the daemon keeps its volumes.
	 */
	public HelperContainer openFolders(VolumeDetails volume) {
		String path = volume.mountpoint();
		String end = "/" + volume.name() + DATA;
		if (!path.endsWith(end)) {
			throw DataHost.refusal(this.host.name() + " keeps the volume " + volume.name() + " in " + path
					+ ", and Docker keeps it in …" + end + ": copy it by hand");
		}
		closeFolders();
		return HelperContainer.startAsHostRoot(this.host, this.work, "volumes",
				List.of(HelperContainer.Mount.writableRoot(path.substring(0, path.length() - end.length()))));
	}

	/** Removes that helper, which also ends a command that still runs in it. */
	public void closeFolders() {
		HelperContainer.of(this.host, this.work, "volumes").close();
	}

	/** Returns the volumes that are not empty. */
	public List<VolumeDetails> withData(List<VolumeDetails> volumes) {
		try (HelperContainer helper = openFolders(volumes.getFirst())) {
			List<String> empty = helper.open(volumes.stream().map((one) -> folder(one.name())).toList(), "empty")
				.text()
				.lines()
				.toList();
			return volumes.stream().filter((one) -> !empty.contains(folder(one.name()))).toList();
		}
	}

	/**
	 * Moves the data into new volumes.
	 * @param origin finds the folder with the data of a volume
	 */
	public void moveDataInto(List<String> volumes, UnaryOperator<String> origin) {
		HelperContainer.of(this.host, this.work, "volumes")
			.open(volumes.stream().flatMap((name) -> Stream.of(origin.apply(name), folder(name))).toList(), "adopt")
			.text();
	}

	public static String folder(String volume) {
		return volume + DATA;
	}

	/**
	 * Moves the data of volumes to volumes with their {@link #oldName}, and leaves the
	 * volumes empty. It can be repeated after a crash.
	 * @param volumes inspected volumes that no running container uses
	 * @param subject the name of what has moved. With its owner, it labels the old
	 * volumes, so that a client can delete them later
	 * @param project its project as the index names it, or an empty string
	 */
	public void retire(List<VolumeDetails> volumes, String subject, String project) {
		if (volumes.isEmpty()) {
			return;
		}
		List<String> names = volumes.stream().map(DockerObject::name).toList();
		// Prefer the owner in the project's name, because anonymous volumes have none.
		String owner = project.endsWith("/" + subject) ? project.split("/", 2)[0]
				: volumes.stream().map(DataHost::owner).max(Comparator.naturalOrder()).orElse("");
		names.forEach((name) -> createOld(name, subject, owner));
		moveOut(volumes, this::oldName);
	}

	/** As {@link #retire}, for volumes that were replaced while this host was lost. */
	public void setAside(List<VolumeDetails> volumes, UnaryOperator<String> newName) {
		volumes.forEach((volume) -> create(newName.apply(volume.name()), Labels.REPLACED, volume.name(),
				volume.owner().isEmpty() ? Map.of() : Map.of(Caller.OWNER, volume.owner())));
		moveOut(volumes, newName);
	}

	private void moveOut(List<VolumeDetails> volumes, UnaryOperator<String> newName) {
		try (HelperContainer helper = openFolders(volumes.getFirst())) {
			helper
				.open(volumes.stream()
					.flatMap((one) -> Stream.of(folder(one.name()), folder(newName.apply(one.name()))))
					.toList(), "retire")
				.text();
		}
	}

	/** Creates the volume with an {@link #oldName}, unless this work has done so. */
	public VolumeDetails createOld(String name, String subject, String owner) {
		return create(oldName(name), Labels.MOVED, subject, Map.of(Labels.MOVED_OWNER, owner));
	}

	/** Returns the names of the old volumes that {@link #retire} has created. */
	public List<String> retired(List<String> volumes) {
		return volumes.stream().map(this::oldName).filter((old) -> this.host.client().findVolume(old) != null).toList();
	}

}
