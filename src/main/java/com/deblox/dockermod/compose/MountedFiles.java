package com.deblox.dockermod.compose;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

import com.deblox.dockermod.engine.Sha256;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Brings the files of a project to the containers that mount them. The folder on the host
 * does not have these files, so each one becomes a mount from one of the
 * {@link FileVolumes}, or else one of the {@link FileCopies}.
 */
final class MountedFiles {

	private static final int READABLE = 0b110_100_100;

	private static final int EXECUTABLE = 0b111_101_101;

	private static final int PERMISSIONS = 0b111_111_111;

	private static final int OCTAL = 8;

	private final Model model;

	/** The texts, by their paths on the host. */
	private final Map<String, String> files = new HashMap<>();

	private final List<String> warnings = new ArrayList<>();

	MountedFiles(Model model, Map<String, String> files) {
		this.model = model;
		files.forEach((name, text) -> this.files.put(Path.of(model.folder(), name).toString(), text));
	}

	/**
	 * Changes the model, and returns warnings.
	 * @param hasSubpaths whether the daemon can mount one file of a volume
	 */
	List<String> embed(boolean hasSubpaths) {
		List<Use> uses = new ArrayList<>();
		this.model.services().forEach((name, service) -> {
			uses.addAll(take(service, "volumes", (mount) -> ofBind(name, mount)));
			uses.addAll(take(service, "configs", (use) -> of(name, "configs", "/", use)));
			uses.addAll(take(service, "secrets", (use) -> of(name, "secrets", "/run/secrets/", use)));
		});
		String obstacle = hasSubpaths ? FileCopies.obstacleToVolumes(this.model)
				: "its host has a Docker before version 26";
		Set<String> written = uses.stream().filter(Use::isWritable).map(Use::source).collect(Collectors.toSet());
		for (Use use : uses) {
			if (obstacle == null) {
				mount(use, written.contains(use.source()));
			}
			else {
				new FileCopies(this.model, obstacle).add(use, this.warnings::add);
			}
		}
		return this.warnings;
	}

	/** Removes the entries of a list that name a file of the project. */
	private static List<Use> take(ObjectNode service, String list, Function<JsonNode, @Nullable Use> reader) {
		List<Use> uses = new ArrayList<>();
		if (service.path(list) instanceof ArrayNode entries) {
			entries.removeIf((entry) -> {
				Use use = reader.apply(entry);
				return use != null && uses.add(use);
			});
		}
		return uses;
	}

	private @Nullable Use ofBind(String service, JsonNode mount) {
		String source = Model.text(mount.path("source"));
		if (source.startsWith(this.model.folder())
				&& this.files.keySet().stream().anyMatch((file) -> file.startsWith(source + "/"))) {
			this.warnings.add("The service " + service + " mounts the folder " + source
					+ " of the host, which does not get the files of this project. Mount each file that it needs by its own name.");
		}
		return use(service, source,
				JsonNodeFactory.instance.objectNode().put("target", mount.path("target").asString("")),
				!mount.path("read_only").asBoolean(false));
	}

	private @Nullable Use of(String service, String section, String folder, JsonNode entry) {
		String name = entry.path("source").asString("");
		String target = entry.path("target").asString(name);
		return use(service, Model.text(this.model.entry(section, name).path("file")),
				((ObjectNode) entry).deepCopy().put("target", target.startsWith("/") ? target : folder + target),
				false);
	}

	private @Nullable Use use(String service, String source, ObjectNode entry, boolean isWritable) {
		String text = this.files.get(source);
		return (text != null) ? new Use(service, source, text, entry, isWritable) : null;
	}

	private void mount(Use use, boolean isWritten) {
		JsonNode entry = use.entry();
		long mode = number(entry.path("mode"), OCTAL, use.text().startsWith("#!") ? EXECUTABLE : READABLE)
				& PERMISSIONS;
		long user = number(entry.path("uid"), 10, 0);
		long group = number(entry.path("gid"), 10, 0);
		String name = use.source().substring(this.model.folder().length() + 1);
		// the path follows the text, so compose notices a change, and a rollback finds
		// the old file
		String version = Sha256.hex(String.join("\0", name, use.text(), mode + " " + user + " " + group))
			.substring(0, 16);
		FileVolumes.File file = new FileVolumes.File(isWritten ? FileVolumes.WRITTEN : FileVolumes.READ,
				version + "-" + Objects.toString(Path.of(name).getFileName()).replaceAll("[^\\w.-]", "_"), use.text(),
				mode, user, group);
		this.model.add(file);
		ObjectNode mount = this.model.entry("services", use.service()).withArrayProperty("volumes").addObject();
		mount.put("type", "volume")
			.put("source", file.volume())
			.put("read_only", !use.isWritable())
			.set("target", entry.path("target"));
		mount.putObject("volume").put("nocopy", true).put("subpath", file.path());
	}

	/** Compose prints a mode as a number, or as octal digits in a text. */
	private static long number(JsonNode value, int radix, long otherwise) {
		String digits = value.asString("");
		return value.isNumber() ? value.asLong() : digits.matches((radix == OCTAL) ? "[0-7]{1,6}" : "\\d{1,9}")
				? Long.parseLong(digits, radix) : otherwise;
	}

	/**
	 * A service's use of a file.
	 *
	 * @param service the name of the service
	 * @param source the path that the file would have on the host
	 * @param text its content
	 * @param entry the {@code target}, and perhaps {@code uid}, {@code gid} and
	 * {@code mode}
	 * @param isWritable whether the service may write to it
	 */
	record Use(String service, String source, String text, ObjectNode entry, boolean isWritable) {
	}

}
