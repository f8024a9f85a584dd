package com.deblox.dockermod.features.nightly;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.storage.ClusterState;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.JsonBodies;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.BadRequests;
import com.deblox.dockermod.server.web.BodyReader;
import jakarta.servlet.http.HttpServletRequest;
import tools.jackson.databind.JsonNode;

import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;

/**
 * Serves the nightly run and the restore of a cluster, only to administrators.
 */
@ApiController
class NightlyController {

	/** Several times what the limits of secrets, tokens and certificates allow. */
	private static final int LARGEST_STATE = 32 << 20;

	private final NightlyBackups nightly;

	private final BackupSetups setups;

	private final ReplacedHosts replaced;

	private final RunLease lease;

	private final CopyRemoval copies;

	private final List<ClusterState> parts;

	private final RoleRights rights;

	NightlyController(NightlyBackups nightly, BackupSetups setups, ReplacedHosts replaced, RunLease lease,
			CopyRemoval copies, List<ClusterState> parts, RoleRights rights) {
		this.nightly = nightly;
		this.setups = setups;
		this.replaced = replaced;
		this.lease = lease;
		this.copies = copies;
		this.parts = parts;
		this.rights = rights;
	}

	@GetMapping("/cluster/backups/nightly")
	Map<String, Object> show(HttpServletRequest request) {
		administrator(request);
		return Map.of("cluster", this.nightly.clusterId(), "state", this.nightly.state(), "successors",
				this.nightly.successors(), "restored", this.nightly.records().restored(), "recovery",
				this.nightly.recovery(), "dockerInstance", this.setups.self(), "hosts", this.setups.describe(),
				"clusterHosts", this.replaced.describe());
	}

	@PostMapping("/cluster/backups/nightly")
	Map<String, Object> expect(@RequestParam(defaultValue = "true") boolean expected, HttpServletRequest request) {
		administrator(request);
		ObservedRequests.describe(request, "expected=" + expected);
		this.nightly.expect(expected);
		return show(request);
	}

	@PostMapping("/cluster/backups/lease")
	Map<String, Object> lease(@RequestParam(defaultValue = "") String holder,
			@RequestParam(defaultValue = "false") boolean release, HttpServletRequest request) {
		administrator(request);
		ObservedRequests.onlyReads(request);
		if (holder.isEmpty()) {
			throw BadRequests.badRequest("The lease needs a holder: add a random text, as in ?holder=3f9a");
		}
		if (release) {
			this.lease.release(holder);
		}
		boolean isAcquired = !release && this.lease.acquire(holder);
		return (isAcquired || release) ? Map.of("acquired", isAcquired)
				: Map.of("acquired", false, "holder", this.lease.holder());
	}

	@PostMapping("/cluster/backups/report")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void report(HttpServletRequest request) throws IOException {
		JsonNode report = JsonBodies.read(request.getInputStream(), administrator(request));
		JsonNode subject = report.path("restore");
		String error = report.path("error").asString("");
		if (report.has("recovery")) {
			this.nightly.await(report.at("/recovery/at").asString(""),
					BackupSubject.allOf(report.at("/recovery/awaited")));
		}
		else if (report.has("setup")) {
			this.setups.report(report.path("setup"));
		}
		else if (report.has("replaced")) {
			report.path("replaced").forEachEntry((host, time) -> this.replaced.report(host, time.asLong(0)));
		}
		else if (subject.isMissingNode()) {
			this.nightly.ended(error);
		}
		else if (subject.path("name").asString("").isEmpty()) {
			throw BadRequests.badRequest("The field \"restore\" has no name: send a subject of GET /cluster/backups");
		}
		else {
			this.nightly.restored(BackupSubject.of(subject), report.path("worked").asBoolean(false), error,
					report.path("untried").asString(""));
		}
	}

	@PostMapping("/cluster/backups/successors")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void addSuccessors(HttpServletRequest request) throws IOException {
		Map<String, String> successors = new TreeMap<>();
		JsonBodies.read(request.getInputStream(), administrator(request))
			.forEachEntry((former, node) -> successors.put(former, node.asString("")));
		this.nightly.addSuccessors(successors);
	}

	@PostMapping("/cluster/backups/copy")
	Map<String, String> addCopy(@RequestParam(defaultValue = "") String owner,
			@RequestParam(defaultValue = "") String node, HttpServletRequest request) {
		administrator(request);
		return Map.of("name", this.nightly.addCopy(owner, node));
	}

	@DeleteMapping("/cluster/backups/copy")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void removeCopy(HttpServletRequest request) {
		administrator(request);
		this.copies.remove();
	}

	/** A POST, so that the audit has it, and no cache. */
	@PostMapping("/cluster/backups/export")
	Map<String, JsonNode> save(HttpServletRequest request) {
		administrator(request);
		return this.parts.stream().collect(Collectors.toMap(ClusterState::name, ClusterState::save));
	}

	@PostMapping("/cluster/backups/import")
	Map<String, List<String>> restore(@RequestParam(defaultValue = "false") boolean preview, HttpServletRequest request)
			throws IOException {
		// a strict parser's error could quote a secret
		JsonNode saved = DockerFormat
			.readLeniently(BodyReader.read(request.getInputStream(), LARGEST_STATE, administrator(request)));
		List<ClusterState> known = this.parts.stream().filter((part) -> saved.has(part.name())).toList();
		if (known.isEmpty() || known.size() < saved.size()) {
			throw BadRequests.badRequest(
					"Nothing was restored, because this node cannot read the state of the cluster: send an export, to at least the version that made it");
		}
		known.forEach((part) -> part.check(saved.path(part.name())));
		List<String> lacks = new ArrayList<>();
		if (preview) {
			ObservedRequests.onlyReads(request);
		}
		else {
			String before = this.nightly.clusterId();
			known.forEach((part) -> part.restore(saved.path(part.name()), lacks::add));
			if (!Objects.equals(before, this.nightly.clusterId())) {
				this.nightly.forgetImportedFailure();
			}
		}
		return Map.of("errors", lacks);
	}

	private Caller administrator(HttpServletRequest request) {
		RequestContext context = ObservedRequests.context(request);
		this.rights.checkAdministration(context, "back up or restore the cluster");
		return context.caller();
	}

}
