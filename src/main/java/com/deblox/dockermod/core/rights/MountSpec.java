package com.deblox.dockermod.core.rights;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import static com.deblox.dockermod.core.rights.AllowedFields.FLAG;
import static com.deblox.dockermod.core.rights.AllowedFields.NAMES;
import static com.deblox.dockermod.core.rights.AllowedFields.NUMBER;
import static com.deblox.dockermod.core.rights.AllowedFields.TEXT;

/**
 * The mounts of a new container: volumes of the user, and folders of the host that a
 * setting allows. For one request.
 */
final class MountSpec {

	private static final Set<String> VOLUME_OPTIONS = Set.of("ro", "rw", "z", "Z", "nocopy");

	/** Many compose files give their containers the time zone of the host. */
	private static final Set<String> TIME_ZONE = Set.of("/etc/localtime", "/etc/timezone");

	private final List<String> folders;

	private final String owner;

	/** The labels of each volume, in case it is new. */
	private final Map<String, JsonNode> volumes = new LinkedHashMap<>();

	/**
	 * Takes the folders that users may mount, and the owner of the new container.
	 */
	MountSpec(List<String> folders, String owner) {
		this.folders = folders;
		this.owner = owner;
	}

	/**
	 * Makes sure that the volumes belong to the user. Called after all checks, since it
	 * creates the missing ones.
	 */
	void ensureVolumes(UserObjects objects, EngineRequest request) {
		this.volumes.forEach((name, labels) -> objects.ensureVolume(name, labels, request));
	}

	static @Nullable JsonNode newVolumes(JsonNode sent, String path) {
		for (String folder : sent.propertyNames()) {
			if (!folder.startsWith("/") || folder.contains(":")) {
				throw UserRefusals.wrong(path, "an object whose names are absolute paths in the container");
			}
		}
		return NAMES.check(sent, path);
	}

	/** Checks {@code source:target:options}. */
	@Nullable String bind(String bind, String path) {
		if (bind.matches("[A-Za-z]:\\\\.*:.*")) {
			throw refuseFolder(bind.substring(0, bind.indexOf(':', 2)));
		}
		List<String> parts = List.of(bind.split(":", -1));
		if (parts.size() > 3 || (parts.size() == 1 && !bind.startsWith("/"))) {
			throw UserRefusals.wrong(path, "a list of source:target:options");
		}
		if (parts.size() > 1 && TIME_ZONE.contains(parts.getFirst())) {
			return exists(parts.getFirst()) ? parts.getFirst() + ":" + parts.get(1) + ":ro" : null;
		}
		if (parts.size() > 1) {
			boolean isVolume = source(parts.getFirst());
			for (String option : (parts.size() > 2) ? parts.get(2).split(",", -1) : new String[0]) {
				if (!(isVolume ? VOLUME_OPTIONS.contains(option) : List.of("ro", "rw").contains(option))) {
					throw UserRefusals.forbidden("The option " + option + " of -v (compose: volumes)", "leave it out");
				}
			}
		}
		return bind;
	}

	/** Returns whether the source is a volume, and not a folder of the host. */
	private boolean source(String source) {
		if (source.startsWith("/")) {
			if (!this.folders.contains(source)) {
				throw refuseFolder(source);
			}
			return false;
		}
		addVolume(source, MissingNode.getInstance());
		return true;
	}

	/** The daemon would create a folder in place of a missing file. */
	private static boolean exists(String file) {
		return Files.isRegularFile(Path.of(file));
	}

	private EngineException refuseFolder(String source) {
		if (source.endsWith("docker.sock")) {
			return UserRefusals.forbidden("The socket " + source + " in -v (compose: volumes)",
					"it gives root access to the host. Leave it out, or ask an administrator to create the container");
		}
		return new EngineException(ErrorCode.FORBIDDEN, null, "The path " + source
				+ " in -v (compose: volumes) would be one of the cluster's host, not of your machine, and only administrators "
				+ "may mount those: for data, write the name of a volume (data:/data). For files of your machine, use "
				+ "'docker cp', or in a compose file 'configs:' with 'content:'"
				+ (this.folders.isEmpty() ? "" : ". You may mount " + String.join(", ", this.folders)));
	}

	private void addVolume(String name, JsonNode labels) {
		if (!UserObjects.isName(name)) {
			throw UserRefusals.wrong("The source of a mount", "the name of a volume, or an absolute path");
		}
		this.volumes.putIfAbsent(UserObjects.checkLength(name),
				OwnerLabel.write(labels.isNull() ? MissingNode.getInstance() : labels, this.owner));
	}

	@Nullable ObjectNode mount(JsonNode sent, String path) {
		MountRequest mount = new MountRequest(sent);
		String file = mount.source();
		if (mount.isBind() && TIME_ZONE.contains(file)) {
			return !exists(file) ? null
					: JsonNodeFactory.instance.objectNode()
						.put("Type", "bind")
						.put("Source", file)
						.put("Target", mount.target())
						.put("ReadOnly", true);
		}
		AllowedFields fields = new AllowedFields().with(TEXT, "Target", "Consistency").with(FLAG, "ReadOnly");
		switch (mount.type()) {
			case "tmpfs" -> fields.with(AllowedFields.oneOf("tmpfs"), "Type")
				.with(new AllowedFields().with(NUMBER, "SizeBytes", "Mode").asRule(), "TmpfsOptions");
			case "bind" -> fields.with(AllowedFields.oneOf("bind"), "Type").with(AllowedFields.text((source, name) -> {
				if (!source.startsWith("/")) {
					throw refuseFolder(source);
				}
				source(source);
				return source;
			}), "Source")
				.with(new AllowedFields().with((value, name) -> null, "CreateMountpoint").asRule(), "BindOptions");
			case "volume" ->
				fields.with(AllowedFields.oneOf("volume"), "Type").with(AllowedFields.text((source, name) -> {
					if (!source.isEmpty()) {
						addVolume(source, sent.path("VolumeOptions").path("Labels"));
					}
					return source;
				}), "Source")
					.with(new AllowedFields().with(FLAG, "NoCopy")
						.with(TEXT, "Subpath")
						.with((labels, name) -> SpecSizes.checkLabels(OwnerLabel.write(labels, this.owner)), "Labels")
						.with(new AllowedFields().with(AllowedFields.oneOf("", "local"), "Name").asRule(),
								"DriverConfig")
						.asRule(), "VolumeOptions");
			default ->
				throw UserRefusals.forbidden("A mount of the type " + sent.path("Type"), "use a volume or tmpfs");
		}
		return fields.write(sent, path + ".");
	}

}
