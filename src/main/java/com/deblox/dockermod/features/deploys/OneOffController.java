package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.deploys.extensions.NextRuns;
import com.deblox.dockermod.features.deploys.oneoffs.OneOffCommand;
import com.deblox.dockermod.features.deploys.oneoffs.OneOffs;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.JsonBodies;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.web.StreamedResponse;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import tools.jackson.databind.JsonNode;

/** Serves {@code dockermod run}, and the list of detached runs. */
@ApiController
class OneOffController {

	private final Projects projects;

	private final OneOffs oneOffs;

	private final NextRuns schedules;

	private final Cluster cluster;

	OneOffController(Projects projects, OneOffs oneOffs, NextRuns schedules, Cluster cluster) {
		this.schedules = schedules;
		this.projects = projects;
		this.oneOffs = oneOffs;
		this.cluster = cluster;
	}

	@PostMapping("/cluster/projects/{name}/run")
	void run(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner,
			@RequestParam(defaultValue = "false") boolean preview, HttpServletRequest request,
			HttpServletResponse response) throws IOException, ServletException {
		ProjectTarget target = ProjectsController.target(this.projects, name, node, owner, ProjectTarget.Purpose.USE,
				request);
		ProjectId project = this.projects.find(target);
		JsonNode body = JsonBodies.read(request.getInputStream(), target.context().caller());
		OneOffCommand command = OneOffCommand.of(body);
		ContainerSummary replica = this.oneOffs.findReplica(project, command, target.context());
		if (preview) {
			ObservedRequests.onlyReads(request);
			ProjectsController.write(EngineResponse.json(this.cluster.self(),
					this.oneOffs.preview(project, command, replica, target.context())), response);
			return;
		}
		ObservedRequests.markExec(request, (replica != null) ? replica.id() : name + "-" + command.service(),
				command.command());
		StreamedResponse.sendEndless(request, response,
				this.oneOffs.open(project, command, replica, target.client(), target.context()));
	}

	@GetMapping("/cluster/projects/{name}/runs")
	void runs(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner, HttpServletRequest request,
			HttpServletResponse response) throws IOException {
		ProjectId project = this.projects
			.find(ProjectsController.target(this.projects, name, node, owner, ProjectTarget.Purpose.USE, request));
		ProjectsController.write(Projects.uncached(this.cluster.self(),
				Map.of("runs", this.oneOffs.list(project), "schedules", this.schedules.of(project))), response);
	}

}
