package com.deblox.dockermod.features.projectfiles;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import com.deblox.dockermod.base.bytes.BytePattern;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives this host the files that a new container mounts from a {@link FileVolume}. They
 * come from the {@link ProjectStore}, so the host that had the container can be lost.
 * Compose, updates, moves and failovers all pass through this filter.
 */
public final class FileSupplyFilter implements EngineFilter {

	private static final BytePattern MENTION = new BytePattern("_" + FileVolume.KEY + '"');

	private final NodeName self;

	private final ProjectStore store;

	private final VolumeWriter writer;

	private final UnusedCopies unused;

	FileSupplyFilter(NodeName self, ProjectStore store, VolumeWriter writer, UnusedCopies unused) {
		this.unused = unused;
		this.self = self;
		this.store = store;
		this.writer = writer;
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("POST /containers/create");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		byte[] body = request.body();
		if (body != null && MENTION.find(body, 0, body.length) >= 0) {
			EngineClient host = new EngineClient(next, request.context().privileged());
			JsonNode spec = DockerFormat.readLeniently(body);
			try {
				findFiles(spec).forEach((volume, files) -> {
					provide(volume, spec, host);
					// write all texts, because a backup can read the volume on any host
					this.writer.write(volume, files.stream()
						.filter((file) -> !file.isCopy()
								|| UnusedCopies.mounts(new CreateRequest(spec).settings().mounts(), file.subpath()))
						.toList(), (subpath) -> this.unused.contains(Provenance.ownerOfResource(spec), volume, subpath),
							request.context());
				});
			}
			catch (DaemonError ex) {
				return EngineResponse.error(this.self, ex.status(), ex.getMessage());
			}
		}
		return next.execute(request);
	}

	/**
	 * Finds the files that a spec mounts. It searches only the files of the container's
	 * owner, whose label the check of the rights has verified.
	 */
	private Map<String, List<MountedFile>> findFiles(JsonNode spec) {
		Map<String, List<MountedFile>> files = new TreeMap<>();
		CreateRequest request = new CreateRequest(spec);
		for (MountRequest mount : request.settings().mounts()) {
			String volume = mount.source();
			String path = mount.subpath();
			if (!FileVolume.isName(volume) || path.isEmpty()) {
				continue;
			}

			List<MountedFile> stored = this.store.findMounted(Provenance.ownerOfResource(spec), volume);
			if (stored.stream().anyMatch((file) -> file.subpath().equals(path))) {
				files.put(volume, stored);
			}
			else if (request.hasLabel(Labels.FAILOVER)) {
				throw new DaemonError(ErrorCode.CONFLICT.status(), "The cluster does not have the file for "
						+ mount.target() + ", which another host would need: apply the project again in the web UI");
			}
		}
		return files;
	}

	/**
	 * Creates the volume if it is missing, and checks its owner: one of the same name can
	 * belong to somebody else here.
	 */
	private void provide(String name, JsonNode container, EngineClient host) {
		String owner = Provenance.ownerOfResource(container);
		VolumeDetails volume = host.findVolume(name);
		if (volume == null) {
			ObjectNode spec = JsonNodeFactory.instance.objectNode().put("Name", name);
			if (!owner.isEmpty()) {
				spec.putObject("Labels").put(Caller.OWNER, owner);
			}
			volume = host.createVolume(spec);
		}
		if (!volume.owner().equals(owner)) {
			throw new DaemonError(ErrorCode.CONFLICT.status(),
					this.self + " has a volume " + name + " of another owner: remove that one, or rename the project");
		}
	}

}
