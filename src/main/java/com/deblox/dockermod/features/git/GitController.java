package com.deblox.dockermod.features.git;

import java.io.IOException;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.server.observability.Subject;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.JsonBodies;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.StreamedResponse;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Only administrators connect a repository. Its project's owner may do the rest. */
@ApiController
class GitController {

	private static final String USE = "use the branches of projects";

	private final Branches branches;

	private final RoleRights rights;

	GitController(Branches branches, RoleRights rights) {
		this.branches = branches;
		this.rights = rights;
	}

	@GetMapping("/cluster/git")
	Map<String, List<Branches.Shown>> list(HttpServletRequest request) {
		RequestContext context = ObservedRequests.context(request);
		this.rights.checkUse(context, USE);
		return Map.of("branches", this.branches.list(context.caller()));
	}

	@PutMapping("/cluster/git/{name}")
	Branches.Shown connect(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner,
			@RequestParam(defaultValue = "false") boolean preview, HttpServletRequest request) throws IOException {
		RequestContext context = ObservedRequests.context(request);
		this.rights.checkAdministration(context, "connect a repository");
		if (preview) {
			ObservedRequests.onlyReads(request);
		}
		return this.branches.connect(audited(this.branches.chooseNew(name, owner, context.caller()), request), node,
				JsonBodies.read(request.getInputStream(), context.caller()), preview, context);
	}

	@DeleteMapping("/cluster/git/{name}")
	Branches.Shown disconnect(@PathVariable String name, @RequestParam(required = false) @Nullable String owner,
			HttpServletRequest request) {
		return this.branches.disconnect(project(name, owner, request));
	}

	@PostMapping("/cluster/git/{name}/check")
	void check(@PathVariable String name, @RequestParam(required = false) @Nullable String owner,
			@RequestParam(defaultValue = "false") boolean again, @RequestParam(defaultValue = "") String accept,
			@RequestParam(defaultValue = "") String commit, HttpServletRequest request, HttpServletResponse response)
			throws IOException, ServletException {
		StreamedResponse.send(request, response, this.branches.check(project(name, owner, request),
				CheckOptions.read(again, accept, commit), ObservedRequests.context(request)));
	}

	@PostMapping("/cluster/git/{name}/pause")
	Branches.Shown pause(@PathVariable String name, @RequestParam(required = false) @Nullable String owner,
			HttpServletRequest request) {
		return this.branches.pause(project(name, owner, request), ObservedRequests.context(request).caller());
	}

	@PostMapping("/cluster/git/{name}/resume")
	Branches.Shown resume(@PathVariable String name, @RequestParam(required = false) @Nullable String owner,
			HttpServletRequest request) {
		return this.branches.resume(project(name, owner, request));
	}

	private ProjectName project(String name, @Nullable String owner, HttpServletRequest request) {
		RequestContext context = ObservedRequests.context(request);
		this.rights.checkUse(context, USE);
		return audited(this.branches.choose(name, owner, context.caller()), request);
	}

	private static ProjectName audited(ProjectName project, HttpServletRequest request) {
		ObservedRequests.about(request, (subjects) -> subjects
			.add(new Subject(Subject.Kind.PROJECT, project.name(), "", project.name(), "", "", project.owner(), "")));
		return project;
	}

}
