package com.deblox.dockermod.features.deploys.oneoffs;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.HostConfig;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.linux.UnixPaths;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes the write access to some data from a create spec. A <em>place</em> is a path of
 * the host, or the name of a volume with an optional subpath.
 *
 * @param settings the spec's {@code HostConfig}, which is changed
 */
record ReadOnlyMounts(ObjectNode settings) {

	boolean mayWrite() {
		return !writable().isEmpty() || !new HostConfig(this.settings).volumesFrom().isEmpty();
	}

	boolean reaches(String place) {
		return writable().stream()
			.anyMatch((mount) -> contains(place, mount.place()) || contains(mount.place(), place));
	}

	/**
	 * Protects a mount of another container. A folder above it stays writable.
	 * @return the paths in the new container that have become read-only
	 */
	List<String> protect(ContainerDetails other, MountPoint data) {
		String subpath = other.settings()
			.mounts()
			.stream()
			.filter((mount) -> UnixPaths.clean(mount.target()).equals(data.destination()))
			.map(MountRequest::subpath)
			.findFirst()
			.orElse("");
		String place = UnixPaths.clean(data.sourceInSpec() + "/" + subpath);
		List<String> paths = new ArrayList<>();
		for (Mount mount : writable()) {
			if (contains(place, mount.place())) {
				mount.makeReadOnly().run();
				paths.add(mount.target());
			}
			else if (contains(mount.place(), place)) {
				paths.add(UnixPaths.clean(mount.target() + "/" + place.substring(mount.place().length())));
				cover(paths.getLast(), data, subpath);
			}
		}
		if (new HostConfig(this.settings).volumesFrom()
			.stream()
			.map((from) -> from.split(":", 2)[0])
			.anyMatch(List.of(other.id(), other.name())::contains)) {
			paths.add(data.destination());
			cover(data.destination(), data, subpath);
		}
		return paths;
	}

	/** Mounts the data read-only at a path, unless that has a mount of its own. */
	private void cover(String target, MountPoint data, String subpath) {
		if (all().stream().noneMatch((mount) -> mount.target().equals(target))) {
			ObjectNode mount = this.settings.withArrayProperty("Mounts")
				.addObject()
				.put("Type", data.type())
				.put("Source", data.sourceInSpec())
				.put("Target", target)
				.put("ReadOnly", true);
			if (!subpath.isEmpty()) {
				mount.putObject("VolumeOptions").put("Subpath", subpath);
			}
		}
	}

	private static boolean contains(String outer, String inner) {
		return outer.equals("/") ? inner.startsWith("/") : UnixPaths.isIn(inner, List.of(outer));
	}

	private List<Mount> writable() {
		return all().stream().filter(Mount::isWritable).toList();
	}

	private List<Mount> all() {
		HostConfig view = new HostConfig(this.settings);
		List<String> binds = view.binds();
		return Stream.concat(IntStream.range(0, binds.size()).mapToObj((i) -> ofBind(i, binds.get(i))),
				view.mounts()
					.stream()
					.map((mount) -> new Mount(UnixPaths.clean(mount.source() + "/" + mount.subpath()),
							UnixPaths.clean(mount.target()), !mount.isReadOnly() && !mount.source().isEmpty(),
							() -> mount.json().asObject().put("ReadOnly", true))))
			.toList();
	}

	private Mount ofBind(int index, String bind) {
		String[] parts = (bind + "::").split(":", -1);
		List<String> options = List.of(parts[2].split(",", -1));
		String readOnly = Stream
			.concat(Stream.of("ro"), options.stream().filter((one) -> !one.isEmpty() && !one.equals("rw")))
			.collect(Collectors.joining(",", parts[0] + ":" + parts[1] + ":", ""));
		return new Mount(UnixPaths.clean(parts[0]), UnixPaths.clean(parts[1]),
				!parts[1].isEmpty() && !options.contains("ro"),
				() -> this.settings.withArrayProperty("Binds").set(index, readOnly));
	}

	private record Mount(String place, String target, boolean isWritable, Runnable makeReadOnly) {
	}

}
