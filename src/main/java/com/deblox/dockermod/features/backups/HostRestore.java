package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.docker.BackupTrailer;
import com.deblox.dockermod.base.docker.CheckedBackup;
import com.deblox.dockermod.base.engine.DockerFormat;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.FullDisk;
import com.deblox.dockermod.base.engine.UnixPaths;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.features.moves.HelperContainer;
import com.deblox.dockermod.features.moves.HostVolumes;
import com.deblox.dockermod.features.moves.MoveHost;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.moves.MovedFolder;
import com.deblox.dockermod.features.moves.ToolContainers;
import com.deblox.dockermod.server.web.BadRequests;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates the volumes and folders of a backup on this host. Its last file,
 * {@code manifest.json}, describes them.
 */
record HostRestore(MoveHost self, ToolContainers toolContainers, ResourceIndex resources) {

	private static final Pattern VOLUME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{1,254}");

	/** Unpacks into a volume of the helper, so a broken archive creates nothing. */
	JsonNode run(InputStream tar, RestoreSelection choice) {
		String work = this.toolContainers.begin();
		try {
			HelperContainer helper = HelperContainer.start(this.self, work, "restore",
					List.of(new HelperContainer.Mount("", "", true)));
			JsonNode manifest = unpack(helper, tar, choice.folders());
			MoveOrder.checkMatched(
					choice.leave().stream().filter((left) -> !BackupTrailer.matches(manifest, left)).toList(),
					"the archive");
			List<VolumeDetails> volumes = manifest.path("volumes")
				.valueStream()
				.map(VolumeDetails::new)
				.filter((volume) -> !choice.leave().contains(volume.name()))
				.toList();
			List<VolumeDetails> specs = volumes.stream().map(this::check).toList();
			List<String> paths = manifest.path("folders")
				.valueStream()
				.map((folder) -> folder.asString(""))
				.filter((path) -> !UnixPaths.isIn(path, choice.leave()))
				.toList();
			List<String> warnings = warnings(manifest, volumes, choice.folders() ? List.of() : paths);
			FolderRestore folders = FolderRestore.plan(helper, work, choice.folders() ? paths : List.of(),
					warnings::add);
			folders.checkMatched(choice.leave());
			String unpacked = this.self.client().inspect(helper.name()).volumes().findFirst().orElseThrow();
			Runnable erase = folders.write(choice.leave());
			try {
				create(specs, new HostVolumes(this.self, work), unpacked);
			}
			catch (EngineException | DaemonError ex) {
				erase.run();
				throw ex;
			}
			return JsonMapper.shared()
				.valueToTree(new Result(this.self.name().value(), volumes.stream().map(DockerObject::name).toList(),
						folders.folders().stream().map(MovedFolder::path).toList(), warnings));
		}
		finally {
			this.toolContainers.end(work);
		}
	}

	static JsonNode unpack(HelperContainer helper, InputStream tar, boolean withFolders) {
		CheckedBackup checked = new CheckedBackup(tar);
		try (tar) {
			JsonNode manifest = JsonMapper.shared()
				.readTree(helper.feed(checked, withFolders ? List.of("folders") : List.of(), "restore"));
			if (manifest.path("format").asInt(0) != BackupPlan.FORMAT || !manifest.path("volumes").isArray()) {
				throw BadRequests.badRequest("The manifest.json of the archive does not have the format "
						+ BackupPlan.FORMAT + ": restore it with the version of DockerMod that made it");
			}
			return manifest;
		}
		catch (JacksonException ex) {
			throw BadRequests.badRequest("The manifest.json of the archive is no JSON: send a backup of DockerMod");
		}
		catch (IOException ex) {
			throw EngineException.brokeOff(helper.host().name(), ex);
		}
		catch (EngineException ex) {
			if (checked.damage() != null) {
				throw BadRequests.badRequest("Nothing was restored. " + checked.damage());
			}
			throw (ex.errorCode() != ErrorCode.CONFLICT || FullDisk.isCause(ex.getMessage())) ? ex : BadRequests
				.badRequest(
						"Nothing was restored: send a whole backup, as a tar without compression. " + ex.getMessage());
		}
	}

	/** Keeps only name and labels: options in a foreign archive could mount anything. */
	private VolumeDetails check(VolumeDetails volume) {
		String name = volume.json().path("Name").asString("");
		if (!VOLUME.matcher(name).matches()) {
			throw BadRequests.badRequest("The manifest.json names the volume \"" + BadRequests.shown(name)
					+ "\": use letters, digits, '_', '.' and '-'");
		}
		this.resources.nodes(ResourceEntry.Kind.VOLUME, name).forEach((node) -> {
			throw HostVolumes.exists(name, node);
		});
		ObjectNode plain = JsonNodeFactory.instance.objectNode().put("Name", name).put("Driver", "local");
		plain.putObject("Options");
		return new VolumeDetails(plain.set("Labels", volume.labels()));
	}

	private static void create(List<VolumeDetails> specs, HostVolumes volumes, String unpacked) {
		List<String> created = new ArrayList<>();
		try {
			volumes.openFolders(volumes.host().client().volume(unpacked));
			for (VolumeDetails spec : specs) {
				volumes.createLike(spec);
				created.add(spec.name());
			}
			volumes.moveDataInto(created, (name) -> HostVolumes.folder(unpacked) + "/" + HostVolumes.tree(name));
		}
		catch (EngineException | DaemonError ex) {
			created.forEach((name) -> volumes.host().delete("volumes", name));
			throw ex;
		}
	}

	private static List<String> warnings(JsonNode manifest, List<VolumeDetails> volumes, List<String> unwritten) {
		List<String> warnings = new ArrayList<>();
		manifest.path("errors").forEach((error) -> warnings.add("The backup had this error: " + error.asString("")));
		for (VolumeDetails volume : volumes) {
			if (DockerFormat.isId(volume.name())) {
				warnings.add("The volume " + volume.name() + " was anonymous" + usersOf(volume, manifest)
						+ ": mount it by this name.");
			}
			if (volume.json().has("CopyOf")) {
				warnings.add(
						"The volume " + volume.name() + " has the files of " + volume.json().path("CopyOf").asString("")
								+ ", which lay on other storage: copy them there if that has lost them.");
			}
		}
		unwritten.forEach((path) -> warnings.add("The folder " + path
				+ " is not restored: add --folders, or unpack folders" + path + " from the archive with tar."));
		return warnings;
	}

	/** An older archive does not tell them. */
	private static String usersOf(VolumeDetails volume, JsonNode manifest) {
		return manifest.path("mounts")
			.valueStream()
			.filter((mount) -> mount.path("source").asString("").equals(volume.name()))
			.map((mount) -> ", at " + mount.path("path").asString("") + " in " + mount.path("container").asString("")
					+ (mount.path("service").asString("").isEmpty() ? ""
							: " of the service " + mount.path("service").asString("")))
			.collect(Collectors.joining());
	}

	private record Result(String dockerInstance, List<String> volumes, List<String> folders, List<String> warnings) {
	}

}
