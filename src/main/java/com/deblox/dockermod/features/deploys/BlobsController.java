package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.time.Duration;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import com.deblox.dockermod.features.snapshots.Snapshots;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.ObservedRequests;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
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

	BlobsController(Projects projects, Snapshots snapshots) {
		this.projects = projects;
		this.snapshots = snapshots;
	}

	@PostMapping("/cluster/projects/{name}/blobs/missing")
	JsonNode missing(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			HttpServletRequest request) throws IOException {
		ObservedRequests.onlyReads(request);
		return send("missing", name, node, request);
	}

	@PostMapping("/cluster/projects/{name}/blobs")
	JsonNode put(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			HttpServletRequest request) throws IOException {
		return send("put", name, node, request);
	}

	private JsonNode send(String verb, String name, @Nullable String node, HttpServletRequest request)
			throws IOException {
		Projects.Target target = ProjectsController.target(this.projects, name, node, request);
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
