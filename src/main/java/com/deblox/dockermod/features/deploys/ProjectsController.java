package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.features.deploys.extensions.LastBackups;
import com.deblox.dockermod.features.deploys.history.Deployed;
import com.deblox.dockermod.features.deploys.runs.ComposeVerb;
import com.deblox.dockermod.server.observability.Subject;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.web.StreamedResponse;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * Serves compose projects: their files, and the runs of compose.
 */
@ApiController
class ProjectsController {

	private final Projects projects;

	private final LastBackups backups;

	ProjectsController(Projects projects, LastBackups backups) {
		this.backups = backups;
		this.projects = projects;
	}

	@GetMapping("/cluster/projects")
	ProjectList.Answer list(@RequestParam(defaultValue = "false") boolean all, HttpServletRequest request) {
		return this.projects.list(all, this.backups, ObservedRequests.context(request));
	}

	@GetMapping("/cluster/projects/{name}/files")
	void open(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner, @RequestParam(defaultValue = "") List<String> file,
			HttpServletRequest request, HttpServletResponse response) throws IOException {
		ObservedRequests.audit(request, null);
		write(this.projects.open(target(name, node, owner, ProjectTarget.Purpose.DEPLOY, request), file), response);
	}

	@DeleteMapping("/cluster/projects/{name}/files")
	void deleteFiles(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner, HttpServletRequest request,
			HttpServletResponse response) {
		this.projects.deleteFiles(target(name, node, owner, ProjectTarget.Purpose.DEPLOY, request));
		response.setStatus(HttpServletResponse.SC_NO_CONTENT);
	}

	@PostMapping("/cluster/projects/{name}/check")
	void check(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner, HttpServletRequest request,
			HttpServletResponse response) throws IOException {
		preview(target(name, node, owner, ProjectTarget.Purpose.DEPLOY, request), ComposeVerb.PREVIEW_APPLY, null,
				request, response);
	}

	@PostMapping("/cluster/projects/{name}/up")
	void up(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner,
			@RequestParam(required = false) @Nullable String turn,
			@RequestParam(required = false) @Nullable String author, HttpServletRequest request,
			HttpServletResponse response) throws IOException, ServletException {
		follow(target(name, node, owner, ProjectTarget.Purpose.DEPLOY, request), ComposeVerb.APPLY, null, turn, author,
				request, response);
	}

	@PostMapping("/cluster/projects/{name}/turn")
	void turn(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner, @RequestParam(defaultValue = "0") int wait,
			@RequestParam(defaultValue = "false") boolean rollback, HttpServletRequest request,
			HttpServletResponse response) throws IOException, ServletException {
		ObservedRequests.onlyReads(request);
		StreamedResponse.sendEndless(request, response,
				this.projects.awaitTurn(target(name, node, owner, ProjectTarget.Purpose.DEPLOY, request),
						rollback ? ProjectChange.Kind.ROLLBACK : ProjectChange.Kind.DEPLOY, Duration.ofSeconds(wait)));
	}

	@PostMapping("/cluster/projects/{name}/deploy")
	void deploy(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner,
			@RequestParam(required = false) @Nullable String turn,
			@RequestParam(required = false) @Nullable String author, HttpServletRequest request,
			HttpServletResponse response) throws IOException, ServletException {
		follow(target(name, node, owner, ProjectTarget.Purpose.DEPLOY, request), ComposeVerb.DEPLOY, null, turn, author,
				request, response);
	}

	@PostMapping("/cluster/projects/{name}/failed-build")
	void noteFailedBuild(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner,
			@RequestParam(required = false) @Nullable String turn,
			@RequestParam(required = false) @Nullable String author, HttpServletRequest request,
			HttpServletResponse response) throws IOException {
		write(this.projects.send(target(name, node, owner, ProjectTarget.Purpose.DEPLOY, request),
				ComposeVerb.FAILED_BUILD, null, turn, author, request.getInputStream()), response);
	}

	@PostMapping("/cluster/projects/{name}/deploy/preview")
	void previewDeploy(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner, HttpServletRequest request,
			HttpServletResponse response) throws IOException {
		preview(target(name, node, owner, ProjectTarget.Purpose.DEPLOY, request), ComposeVerb.PREVIEW_DEPLOY, null,
				request, response);
	}

	@PostMapping("/cluster/projects/{name}/rollback")
	void rollback(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner,
			@RequestParam(required = false) @Nullable String turn,
			@RequestParam(required = false) @Nullable String author, @RequestParam(required = false) @Nullable Long to,
			HttpServletRequest request, HttpServletResponse response) throws IOException, ServletException {
		follow(target(name, node, owner, ProjectTarget.Purpose.CHANGE, request), ComposeVerb.ROLLBACK, to, turn, author,
				request, response);
	}

	@PostMapping("/cluster/projects/{name}/rollback/preview")
	void previewRollback(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner, @RequestParam(required = false) @Nullable Long to,
			HttpServletRequest request, HttpServletResponse response) throws IOException {
		preview(target(name, node, owner, ProjectTarget.Purpose.CHANGE, request), ComposeVerb.PREVIEW_ROLLBACK, to,
				request, response);
	}

	@PostMapping("/cluster/projects/{name}/restart")
	void restart(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner,
			@RequestParam(required = false) @Nullable String turn,
			@RequestParam(required = false) @Nullable String author, HttpServletRequest request,
			HttpServletResponse response) throws IOException, ServletException {
		follow(target(name, node, owner, ProjectTarget.Purpose.CHANGE, request), ComposeVerb.RESTART, null, turn,
				author, request, response);
	}

	@PostMapping("/cluster/projects/{name}/restart/preview")
	void previewRestart(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner, HttpServletRequest request,
			HttpServletResponse response) throws IOException {
		preview(target(name, node, owner, ProjectTarget.Purpose.CHANGE, request), ComposeVerb.PREVIEW_RESTART, null,
				request, response);
	}

	@GetMapping("/cluster/projects/{name}/deploys")
	Map<String, List<Deployed>> deploys(@PathVariable String name,
			@RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner,
			@RequestParam(required = false) @Nullable Long files, @RequestParam(required = false) @Nullable Long logs,
			@RequestParam(defaultValue = "false") boolean all, HttpServletRequest request) {
		if (files != null || logs != null) {
			ObservedRequests.audit(request, null);
		}
		return Map.of("deploys",
				this.projects.deploys(target(name, node, owner, ProjectTarget.Purpose.USE, request), all, files, logs));
	}

	@PostMapping("/cluster/projects/{name}/down")
	void down(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner, HttpServletRequest request,
			HttpServletResponse response) throws IOException, ServletException {
		follow(target(name, node, owner, ProjectTarget.Purpose.CHANGE, request), ComposeVerb.DOWN, null, null, null,
				request, response);
	}

	@PostMapping("/cluster/projects/{name}/down/preview")
	void previewDown(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner, HttpServletRequest request,
			HttpServletResponse response) throws IOException {
		ObservedRequests.onlyReads(request);
		write(this.projects.previewDown(target(name, node, owner, ProjectTarget.Purpose.CHANGE, request)), response);
	}

	@PostMapping("/cluster/projects/{name}/purge")
	void purge(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner,
			@RequestParam(defaultValue = "false") boolean volumes,
			@RequestParam(required = false) @Nullable String digest, HttpServletRequest request,
			HttpServletResponse response) throws IOException, ServletException {
		StreamedResponse.send(request, response,
				this.projects.purge(target(name, node, owner, ProjectTarget.Purpose.CHANGE, request), ComposeVerb.PURGE,
						new PurgeSequence.Request(volumes, digest)));
	}

	@PostMapping("/cluster/projects/{name}/purge/preview")
	void previewPurge(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner,
			@RequestParam(defaultValue = "false") boolean volumes, HttpServletRequest request,
			HttpServletResponse response) throws IOException {
		ObservedRequests.onlyReads(request);
		write(this.projects.purge(target(name, node, owner, ProjectTarget.Purpose.CHANGE, request),
				ComposeVerb.PREVIEW_PURGE, new PurgeSequence.Request(volumes, null)), response);
	}

	@GetMapping("/cluster/projects/{name}/progress")
	void progress(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String owner, HttpServletRequest request,
			HttpServletResponse response) throws IOException, ServletException {
		follow(target(name, node, owner, ProjectTarget.Purpose.DEPLOY, request), ComposeVerb.PROGRESS, null, null, null,
				request, response);
	}

	private void preview(ProjectTarget target, ComposeVerb verb, @Nullable Long to, HttpServletRequest request,
			HttpServletResponse response) throws IOException {
		ObservedRequests.onlyReads(request);
		write(this.projects.send(target, verb, to, null, null, request.getInputStream()), response);
	}

	private void follow(ProjectTarget target, ComposeVerb verb, @Nullable Long to, @Nullable String turn,
			@Nullable String author, HttpServletRequest request, HttpServletResponse response)
			throws IOException, ServletException {
		StreamedResponse.send(request, response,
				this.projects.send(target, verb, to, turn, author, request.getInputStream()));
	}

	private ProjectTarget target(String name, @Nullable String node, @Nullable String owner,
			ProjectTarget.Purpose purpose, HttpServletRequest request) {
		return target(this.projects, name, node, owner, purpose, request);
	}

	static ProjectTarget target(Projects projects, String name, @Nullable String node, @Nullable String owner,
			ProjectTarget.Purpose purpose, HttpServletRequest request) {
		ProjectTarget target = projects.targets().of(name, owner, node, purpose, ObservedRequests.context(request));
		// name only the project in the audit log, because compose's own requests name the
		// containers
		ObservedRequests.about(request, (subjects) -> subjects
			.add(new Subject(Subject.Kind.PROJECT, name, "", name, "", "", target.project().owner(), "")));
		return target;
	}

	static void write(EngineResponse answer, HttpServletResponse response) throws IOException {
		byte[] body = answer.takeBody();
		StreamedResponse.head(response, answer);
		response.getOutputStream().write(body);
	}

}
