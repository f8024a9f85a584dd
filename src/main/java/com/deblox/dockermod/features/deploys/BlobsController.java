package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.docker.Snapshot;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.filesnapshots.SnapshotEditor;
import com.deblox.dockermod.features.filesnapshots.SnapshotId;
import com.deblox.dockermod.features.filesnapshots.Snapshots;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.web.BadRequests;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Takes the blobs of a project's snapshots, and passes them to the node that will deploy
 * it.
 */
@ApiController
class BlobsController {

	private static final Duration UPLOAD_TIME = Duration.ofHours(1);

	private static final Duration PATIENCE = Duration.ofSeconds(20);

	private final PermitPool uploads = new PermitPool(null, "This node receives the files of too many deploys", 8, 2);

	private final Projects projects;

	private final Snapshots snapshots;

	private final SnapshotEditor editor;

	BlobsController(Projects projects, Snapshots snapshots, SnapshotEditor editor) {
		this.editor = editor;
		this.projects = projects;
		this.snapshots = snapshots;
	}

	@PostMapping("/cluster/projects/{name}/blobs/missing")
	JsonNode missing(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner, HttpServletRequest request) throws IOException {
		ObservedRequests.onlyReads(request);
		return send("missing", name, node, owner, request);
	}

	@PostMapping("/cluster/projects/{name}/blobs")
	JsonNode put(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner, HttpServletRequest request) throws IOException {
		return send("put", name, node, owner, request);
	}

	@GetMapping("/cluster/projects/{name}/snapshots/{id}")
	Map<String, List<Snapshot.Entry>> entries(@PathVariable String name, @PathVariable String id,
			@RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner, HttpServletRequest request) {
		ProjectTarget target = ProjectsController.target(this.projects, name, node, owner, ProjectTarget.Purpose.DEPLOY,
				request);
		return Map.of("entries", this.snapshots.index(snapshotOf(target, id)).entries());
	}

	@PostMapping("/cluster/projects/{name}/snapshots")
	Map<String, String> upload(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner,
			@RequestParam(required = false) @Nullable String base, @RequestParam(defaultValue = "") String file,
			HttpServletRequest request) throws IOException {
		ProjectTarget target = ProjectsController.target(this.projects, name, node, owner, ProjectTarget.Purpose.DEPLOY,
				request);
		Caller caller = target.context().caller();
		// refuses the clients that may not deploy
		this.projects.receiverOfBlobs(target);
		try (PermitPool.Permit _ = this.uploads.acquire(caller, PATIENCE)) {
			return Map.of("id",
					(base != null) ? this.editor.replace(snapshotOf(target, base), file, request.getInputStream())
							: this.editor.create(ProjectId.ownerOf(caller), request.getInputStream()));
		}
	}

	private static SnapshotId snapshotOf(ProjectTarget target, String id) {
		if (!DockerFormat.isId(id)) {
			throw BadRequests
				.badRequest(BadRequests.shown(id) + " is no id of a snapshot: take one from .dockermod.json");
		}
		return new SnapshotId(ProjectId.ownerOf(target.context().caller()), target.name(), id);
	}

	private JsonNode send(String verb, String name, @Nullable String node, @Nullable String owner,
			HttpServletRequest request) throws IOException {
		ProjectTarget target = ProjectsController.target(this.projects, name, node, owner, ProjectTarget.Purpose.DEPLOY,
				request);
		Caller caller = target.context().caller();
		NodeName receiver = this.projects.receiverOfBlobs(target);
		try (PermitPool.Permit _ = this.uploads.acquire(caller, PATIENCE)) {
			return JsonMapper.shared()
				.readTree(this.snapshots
					.send(receiver, verb, ProjectId.ownerOf(caller), request.getInputStream(), Deadline.in(UPLOAD_TIME))
					.takeBody());
		}
	}

}
