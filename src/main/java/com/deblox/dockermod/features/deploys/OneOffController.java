package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeCalls;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.deploys.containers.OneOffCommand;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.runs.ComposeVerb;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.JsonBodies;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.rest.StrictJson;
import com.deblox.dockermod.server.web.StreamedResponse;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import tools.jackson.databind.JsonNode;

/** Serves {@code dockermod run}: asks the host of a replica for a one-off container. */
@ApiController
class OneOffController {

	private final Projects projects;

	private final ProjectContainers containers;

	private final Cluster cluster;

	OneOffController(Projects projects, ProjectContainers containers, Cluster cluster) {
		this.projects = projects;
		this.containers = containers;
		this.cluster = cluster;
	}

	@PostMapping("/cluster/projects/{name}/run")
	void run(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(defaultValue = "false") boolean preview, HttpServletRequest request,
			HttpServletResponse response) throws IOException, ServletException {
		Projects.Target target = ProjectsController.target(this.projects, name, node, request);
		ProjectId project = this.projects.locate(target);
		JsonNode body = JsonBodies.read(request.getInputStream(), target.context().caller());
		OneOffCommand command = OneOffCommand.of(body);
		ContainerSummary replica = this.containers.findDeployed(project, command.service(), target.context());
		command.checkBeside(replica);
		NodeName host = ProjectContainers.nodeOf(replica);
		if (preview) {
			ObservedRequests.onlyReads(request);
			ProjectsController.write(
					EngineResponse.json(host, Map.of("replica", replica.name(), "dockerInstance", host.value())),
					response);
			return;
		}
		ObservedRequests.markExec(request, replica.id(), command.command());
		EngineRequest create = DeployDispatch.request(project, ComposeVerb.ONE_OFF.path().with("replica", replica.id()),
				target.context());
		StreamedResponse.sendEndless(request, response, NodeCalls.send(this.cluster, host,
				create.withBody(StrictJson.write(body)), "cannot run one-off containers"));
	}

}
