package com.deblox.dockermod.features.compose;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.ComposeText;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.server.web.BadRequests;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns mounted files into configs with content, which compose copies into the container.
 * Only a project with a host that cannot mount them gets copies. The node refuses a copy
 * that the container would not see, and reports one that behaves unlike a mount.
 *
 * @param obstacle the reason why a host cannot use {@link FileVolumes}
 */
record FileCopies(ComposeModel model, String obstacle) {

	private static final int EXECUTABLE = 0b101_101_101;

	/** The paths at which Docker's own mounts would hide a copy. */
	private static final List<String> OF_DOCKER = List.of("/etc/hosts", "/etc/hostname", "/etc/resolv.conf", "/dev",
			"/proc", "/sys");

	void add(MountedFiles.Use use, Consumer<String> report) {
		ObjectNode service = (ObjectNode) this.model.entry("services", use.service());
		ComposeService view = this.model.service(use.service());
		String target = path(ComposeText.of(use.entry().path("target")));
		String gets = "The service " + use.service() + " gets a copy of " + use.source() + " and no mount, because "
				+ this.obstacle + ". ";
		if (service.path("read_only").asBoolean(false)) {
			throw BadRequests.badRequest(
					gets + "Compose cannot copy it with \"read_only:\": upgrade that host, or remove that line");
		}
		List<String> temporary = Stream
			.concat(view.tmpfsPaths().map(FileCopies::path), targets(view, ComposeMount::isTmpfs))
			.toList();
		if (UnixPaths.isIn(target, temporary) || UnixPaths.isIn(target, OF_DOCKER)) {
			throw BadRequests.badRequest(gets + "A tmpfs or a mount of Docker would hide " + target
					+ ": upgrade that host, or choose another path");
		}
		if (UnixPaths.isIn(target, targets(view, (mount) -> mount.isVolume() || mount.isBind()).toList())) {
			report.accept(gets + "The copy replaces " + target
					+ " in the volume or folder that has this path: mount the file elsewhere.");
		}
		else if (use.isWritable()) {
			report.accept(
					gets + "A new container loses what the service writes into it. Add :ro, or use a volume for data.");
		}
		// the name depends on the content, so that compose notices a change
		String name = "file-" + Sha256.hex(use.text());
		// compose refuses an empty content
		this.model.section("configs")
			.putObject(name)
			.put("content", use.text().isEmpty() ? "\n" : use.text().replace("$", "$$"));
		if (use.text().startsWith("#!") && !use.entry().has("mode")) {
			use.entry().put("mode", EXECUTABLE);
		}
		service.withArrayProperty("configs").add(use.entry().put("source", name));
	}

	private static Stream<String> targets(ComposeService service, Predicate<ComposeMount> kind) {
		return service.mounts().filter(kind).map((mount) -> path(mount.target()));
	}

	/**
	 * Normalizes a target: drops the options of a tmpfs, and resolves {@code /var/run},
	 * which is a link in nearly all images.
	 */
	private static String path(String target) {
		return UnixPaths.clean(target.split(":", 2)[0]).replaceFirst("^/var/run(?=/|$)", "/run");
	}

}
