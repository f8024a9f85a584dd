package com.deblox.dockermod.moves;

import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import com.deblox.dockermod.engine.DockerFormat;
import com.deblox.dockermod.engine.EngineException;
import com.deblox.dockermod.engine.EngineResponse;
import com.deblox.dockermod.engine.ErrorCode;
import com.deblox.dockermod.engine.NodeName;
import com.deblox.dockermod.engine.Once;
import com.deblox.dockermod.engine.RequestContext;
import com.deblox.dockermod.index.ResourceEntry;
import com.deblox.dockermod.index.ResourceIndex;
import com.deblox.dockermod.recreation.Containers;
import com.deblox.dockermod.recreation.DaemonError;
import com.deblox.dockermod.web.BadRequests;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the volumes and folders of this host into a tar archive, and creates volumes
 * from such an archive. Its last file, {@code manifest.json}, describes the volumes.
 *
 * @param hosts the hosts
 * @param workshop keeps track of the helpers
 * @param resources knows the volumes of all hosts
 * @param isShared whether all hosts share a folder
 */
record Backups(Hosts hosts, Workshop workshop, ResourceIndex resources, Predicate<String> isShared) {

	private static final int FORMAT = 1;

	private static final Pattern VOLUME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{1,254}");

	EngineResponse backup(MoveOrder order, boolean isLive) {
		Host self = this.hosts.self(RequestContext.ofNode());
		Selection selection = Selection.ofBackup(self, order);
		for (JsonNode container : selection.containers()) {
			if (!isLive && Selection.runs(container)) {
				throw Host
					.refusal(Containers.nameOf(container) + " runs, and a copy of a running database may not open: "
							+ "stop it first, or accept that (--live)");
			}
		}
		FolderChoice choice = new FolderChoice(selection, this.isShared);
		List<Folder> folders = choice.questions().isEmpty() ? List.of() : choice
			.choose(Survey.of(self, new Survey.Question(choice.questions(), 0)), new Survey(0, Map.of()), null);
		List<Helper.Mount> mounts = DataCopy.mountsAtSource(selection.copiedVolumes(), folders);
		if (mounts.isEmpty()) {
			throw Host.refusal(order.name() + " has no volume and no folder of its host, so a backup would be empty");
		}
		Runnable end = null;
		try {
			String work = this.workshop.begin();
			end = new Once(() -> Thread.ofVirtual().name("backup-end").start(() -> this.workshop.end(work)));
			Exec tar = Helper.start(self, work, "backup", mounts)
				.open(mounts.stream().map(Helper.Mount::tree).toList(), "backup", isLive ? "live" : "final",
						manifest(selection, folders, self.name()).toPrettyString());
			EngineResponse response = new EngineResponse(self.name(), 200,
					Map.of("Content-Type", List.of("application/x-tar")), tar, tar::close);
			response.whenClosed(end);
			end = null;
			return response;
		}
		finally {
			if (end != null) {
				end.run();
			}
		}
	}

	private static ObjectNode manifest(Selection selection, List<Folder> folders, NodeName node) {
		ObjectNode manifest = JsonNodeFactory.instance.objectNode()
			.put("format", FORMAT)
			.put("kind", selection.order().kind())
			.put("name", selection.order().name())
			.put("dockerInstance", node.value())
			.put("time", Instant.now().toString());
		ArrayNode volumes = manifest.putArray("volumes");
		selection.volumes()
			.stream()
			.filter(Volumes::hasOwnData)
			.forEach((volume) -> volumes.addObject()
				.put("Name", Containers.nameOf(volume))
				.set("Labels", volume.path("Labels")));
		folders.stream().map(Folder::path).forEach(manifest.putArray("folders")::add);
		return manifest;
	}

	/** Unpacks into a volume of the helper, so a broken archive creates nothing. */
	JsonNode restore(InputStream tar) {
		Host self = this.hosts.self(RequestContext.ofNode());
		String work = this.workshop.begin();
		try {
			Helper helper = Helper.start(self, work, "restore", List.of(new Helper.Mount("", "", true)));
			JsonNode manifest = unpack(helper, tar);
			List<JsonNode> volumes = manifest.path("volumes").valueStream().map(this::check).toList();
			String unpacked = Volumes.of(self.containers().inspect(helper.name())).findFirst().orElseThrow();
			create(volumes, new Volumes(self, work), unpacked);
			return result(manifest, self.name());
		}
		finally {
			this.workshop.end(work);
		}
	}

	private static JsonNode unpack(Helper helper, InputStream tar) {
		try {
			JsonNode manifest = JsonMapper.shared().readTree(helper.feed(tar, List.of(), "restore"));
			if (manifest.path("format").asInt(0) != FORMAT || !manifest.path("volumes").isArray()) {
				throw BadRequests.badRequest("The manifest.json of the archive does not have the format " + FORMAT
						+ ": restore it with the version of DockerMod that made it");
			}
			return manifest;
		}
		catch (JacksonException ex) {
			throw BadRequests.badRequest("The manifest.json of the archive is no JSON: send a backup of DockerMod");
		}
		catch (EngineException ex) {
			throw (ex.errorCode() != ErrorCode.CONFLICT) ? ex : BadRequests.badRequest(
					"Nothing was restored: send a whole backup, as a tar without compression. " + ex.getMessage());
		}
	}

	/** Keeps only name and labels: options in a foreign archive could mount anything. */
	private JsonNode check(JsonNode volume) {
		String name = volume.path("Name").asString("");
		if (!VOLUME.matcher(name).matches()) {
			throw BadRequests.badRequest("The manifest.json names the volume \"" + BadRequests.shown(name)
					+ "\": use letters, digits, '_', '.' and '-'");
		}
		this.resources.nodes(ResourceEntry.Kind.VOLUME, name).forEach((node) -> {
			throw Volumes.exists(name, node);
		});
		ObjectNode plain = JsonNodeFactory.instance.objectNode().put("Name", name).put("Driver", "local");
		plain.putObject("Options");
		return plain.set("Labels", volume.path("Labels"));
	}

	private static void create(List<JsonNode> specs, Volumes volumes, String unpacked) {
		List<String> created = new ArrayList<>();
		try {
			volumes.openFolders(volumes.host().get("volumes", unpacked));
			for (JsonNode spec : specs) {
				volumes.createLike(spec);
				created.add(Containers.nameOf(spec));
			}
			volumes.adopt(created, (name) -> Volumes.folder(unpacked) + "/" + Volumes.tree(name));
		}
		catch (EngineException | DaemonError ex) {
			created.forEach((name) -> volumes.host().delete("volumes", name));
			throw ex;
		}
	}

	private static JsonNode result(JsonNode manifest, NodeName node) {
		ObjectNode result = JsonNodeFactory.instance.objectNode().put("dockerInstance", node.value());
		ArrayNode volumes = result.putArray("volumes");
		ArrayNode warnings = result.putArray("warnings");
		for (JsonNode volume : manifest.path("volumes")) {
			volumes.add(Containers.nameOf(volume));
			if (DockerFormat.isId(Containers.nameOf(volume))) {
				warnings.add("The volume " + Containers.nameOf(volume) + " was anonymous: mount it by this name.");
			}
		}
		manifest.path("folders")
			.forEach((folder) -> warnings.add("A restore writes no folder of a host: unpack folders"
					+ folder.asString("") + " from the archive with tar."));
		return result;
	}

}
