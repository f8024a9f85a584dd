package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.docker.FileIdentity;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.LogContext;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.features.backups.plan.RestoreOptions;
import com.deblox.dockermod.features.backups.records.BackupRecords;
import com.deblox.dockermod.features.backups.records.MountMemory;
import com.deblox.dockermod.features.backups.restore.RestoreForwarder;
import com.deblox.dockermod.features.backups.restore.RestoreProgress;
import com.deblox.dockermod.features.backups.save.BackupMode;
import com.deblox.dockermod.features.backups.save.Backups;
import com.deblox.dockermod.features.backups.save.MergedBackup;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.moves.MovesController;
import com.deblox.dockermod.server.observability.EntryPoint;
import com.deblox.dockermod.server.observability.Observations;
import com.deblox.dockermod.server.observability.RequestObservation;
import com.deblox.dockermod.server.observability.Subject;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.JsonResponses;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.security.CurrentCaller;
import com.deblox.dockermod.server.web.StreamedResponse;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.beans.propertyeditors.StringArrayPropertyEditor;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * Creates and restores backups of the data of projects, containers and volumes.
 */
@ApiController
class BackupsController {

	private static final String BACKUP = "POST /cluster/backups";

	private final Backups backups;

	private final RestoreForwarder restores;

	private final BackupRecords records;

	private final LostParts lost;

	private final MountMemory mounts;

	private final Observations observations;

	BackupsController(Backups backups, RestoreForwarder restores, BackupRecords records, Observations observations,
			LostParts lost, MountMemory mounts) {
		this.mounts = mounts;
		this.lost = lost;
		this.records = records;
		this.restores = restores;
		this.backups = backups;
		this.observations = observations;
	}

	@GetMapping("/cluster/backups")
	Map<String, List<?>> list(HttpServletRequest request) {
		return this.backups.list(ObservedRequests.context(request));
	}

	@PostMapping("/cluster/backups")
	void backup(@RequestParam(defaultValue = "false") boolean live, @RequestParam(defaultValue = "false") boolean stop,
			@RequestParam(required = false) @Nullable String output,
			@RequestParam(defaultValue = "false") boolean empty, @RequestParam(defaultValue = "true") boolean images,
			@RequestParam(defaultValue = "false") boolean partial, HttpServletRequest request,
			HttpServletResponse response) throws IOException, ServletException {
		MoveOrder order = MovesController.order(request, (live ? " live=true" : "") + (stop ? " stop=true" : ""),
				MoveOrder::readBackup);
		RequestContext context = ObservedRequests.context(request);
		String from = CurrentCaller.from(request);
		BackupMode mode = BackupMode.of(live, stop);
		String file = FileIdentity.check(output);
		this.backups.checkRights(context);
		EngineResponse archive;
		try {
			archive = this.backups.backup(order, mode, file, empty, images, context,
					listener(order, partial, request, context, from));
		}
		catch (EngineException ex) {
			note(order, partial, String.valueOf(ex.getMessage()));
			ObservedRequests.add(request, reason(ex));
			throw ex;
		}
		response.setHeader("Content-Disposition", "attachment");
		response.setHeader("Cache-Control", "no-store");
		StreamedResponse.send(request, response, archive);
	}

	private void note(MoveOrder order, boolean isPartial, String error) {
		if (isPartial) {
			this.records.notePartial(order, error);
		}
		else {
			this.records.note(order, error);
		}
	}

	private MergedBackup.Listener listener(MoveOrder order, boolean isPartial, HttpServletRequest request,
			RequestContext context, String from) {
		boolean isConfirmedLater = request.getHeader(BackupTrailer.CONFIRMS) != null;
		boolean showsProblems = request.getHeader(BackupTrailer.SHOWS_PROBLEMS) != null;
		return new MergedBackup.Listener() {

			@Override
			public boolean showsProblems() {
				return showsProblems;
			}

			@Override
			public List<String> deferred() {
				return isPartial ? order.leave() : List.of();
			}

			@Override
			public void failed(EngineException failure) {
				note(order, isPartial, String.valueOf(failure.getMessage()));
				audit(order, failure, context, from);
			}

			@Override
			public void ended(BackupManifest manifest) {
				String errors = String.join(" ", manifest.unexpectedErrors());
				if (!errors.isEmpty() || !isConfirmedLater) {
					note(order, isPartial, errors);
				}
			}

		};
	}

	/** Takes a client's word that it has stored a complete archive, or why it has not. */
	@PostMapping("/cluster/backups/result")
	void result(@RequestParam(defaultValue = "") String error, @RequestParam(defaultValue = "false") boolean partial,
			HttpServletRequest request, HttpServletResponse response) throws IOException {
		MoveOrder order = MovesController.order(request, error.isEmpty() ? "" : " failed", MoveOrder::readBackup);
		this.backups.checkRights(ObservedRequests.context(request));
		note(order, partial, error);
		response.setStatus(HttpServletResponse.SC_NO_CONTENT);
	}

	@PostMapping("/cluster/backups/forget")
	void forget(HttpServletRequest request, HttpServletResponse response) throws IOException {
		MoveOrder order = MovesController.order(request, "", MoveOrder::readBackup);
		this.backups.checkRights(ObservedRequests.context(request));
		ProjectName project = ProjectName.of(order.owner(), order.name());
		boolean isAccepted = this.mounts.accept(order);
		if (!order.kind().equals(MoveOrder.VOLUME) && this.lost.giveUp(project)) {
			this.records.forget(project);
			this.mounts.forget(project);
		}
		else if (!isAccepted) {
			this.records.forget(order);
			this.mounts.forget(project);
		}
		response.setStatus(HttpServletResponse.SC_NO_CONTENT);
	}

	@DeleteMapping("/cluster/backups/mounts")
	void forgetMounts(HttpServletRequest request, HttpServletResponse response) {
		this.backups.checkRights(ObservedRequests.context(request));
		this.mounts.forgetAll();
		response.setStatus(HttpServletResponse.SC_NO_CONTENT);
	}

	@PostMapping("/cluster/backups/preview")
	void preview(@RequestParam(defaultValue = "false") boolean live, @RequestParam(defaultValue = "false") boolean stop,
			@RequestParam(defaultValue = "false") boolean empty, HttpServletRequest request,
			HttpServletResponse response) throws IOException {
		ObservedRequests.onlyReads(request);
		MoveOrder order = MovesController.order(request, "", MoveOrder::readBackup);
		JsonResponses.write(HttpServletResponse.SC_OK,
				this.backups.preview(order, BackupMode.of(live, stop), empty, ObservedRequests.context(request)),
				response);
	}

	/**
	 * Writes a second audit record for a failure, because the node wrote the first one
	 * when the stream started.
	 */
	private void audit(MoveOrder order, EngineException failure, RequestContext context, String from) {
		try (LogContext _ = LogContext.of(context.id());
				RequestObservation observation = this.observations.begin(EntryPoint.API, context, from)) {
			observation.setOperation(BACKUP, true);
			observation.setRequest(() -> BACKUP + " " + order.kind() + "=" + order.name() + reason(failure));
			MovesController.name(observation.subjects(), order.kind(), order.name());
			observation.setFailure(failure);
		}
	}

	/** Restores an upload of any size. The web server limits only its pauses. */
	@PostMapping("/cluster/backups/restore")
	void restore(@RequestParam(required = false) @Nullable String node, @ModelAttribute RestoreOptions.Query query,
			HttpServletRequest request, HttpServletResponse response) throws IOException {
		// without the other parameters, because a load command can have a password
		ObservedRequests.describe(request, (node != null) ? "node=" + node : "");
		// Do not reuse the connection: after a refusal, a thread may still read from it.
		response.setHeader("Connection", "close");
		boolean follows = String.valueOf(request.getHeader("Accept")).contains(RestoreProgress.TYPE);
		AtomicBoolean hasLines = new AtomicBoolean();
		try {
			RestoreOptions options = query.toSelection();
			if (options.dryRun()) {
				ObservedRequests.onlyReads(request);
			}
			JsonNode result = this.restores.restore(node, request.getInputStream(), options, (line) -> {
				if (follows) {
					hasLines.set(true);
					writeLine(line, response);
				}
			}, ObservedRequests.context(request));
			ObservedRequests.describe(request,
					"node=" + result.path("dockerInstance").asString("") + " volumes=" + join(result.path("volumes"))
							+ (options.folders() ? " folders=" + join(result.path("folders")) : "")
							+ options.describe());
			result.path("volumes")
				.forEach((volume) -> ObservedRequests.about(request, Subject.Kind.VOLUME, volume.asString("")));
			if (hasLines.get()) {
				writeLine(lastLine().set("result", result), response);
			}
			else {
				JsonResponses.write(HttpServletResponse.SC_OK, result, response);
			}
		}
		catch (EngineException ex) {
			ObservedRequests.add(request, reason(ex));
			if (!response.isCommitted()) {
				throw ex;
			}
			// The lines have begun, or the client aborted and Tomcat closed the response.
			ObservedRequests.failed(request, ex);
			if (hasLines.get()) {
				ObjectNode last = lastLine().put("error", ex.getMessage());
				writeLine(ex.errorCode().mayHaveHappened() ? last.put("unknown", true) : last, response);
			}
		}
	}

	private static ObjectNode lastLine() {
		return JsonNodeFactory.instance.objectNode().put("done", true);
	}

	private static void writeLine(JsonNode line, HttpServletResponse response) {
		try {
			response.setHeader("X-Accel-Buffering", "no");
			JsonResponses.writeLine(line, response);
		}
		catch (IOException ex) {
			// the restore goes on without its client, and the audit still needs its
			// result
		}
	}

	/** Keeps Spring from splitting a command at its commas. */
	@InitBinder
	void keepCommas(WebDataBinder binder) {
		binder.registerCustomEditor(String[].class, new StringArrayPropertyEditor("\0"));
	}

	private static String reason(EngineException failure) {
		return " failed: " + failure.getMessage();
	}

	private static String join(JsonNode names) {
		return names.valueStream().map(JsonNode::asString).collect(Collectors.joining(","));
	}

}
