package com.deblox.dockermod.features.backups.restore;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.holds.Hold;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.core.holds.HoldScopes;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.features.backups.plan.RestoreOptions;
import com.deblox.dockermod.features.backups.plan.RestoreRequest;
import com.deblox.dockermod.features.backups.unpacked.RestoreReport;
import com.deblox.dockermod.features.backups.unpacked.RestoreRun;
import com.deblox.dockermod.features.backups.unpacked.UnpackedArchive;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.ToolContainers;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Unpacks a backup on this host, reserves its subject, and hands it to the kind of
 * restore that the client has asked for.
 */
public record RestoreReceiver(DataHosts hosts, ToolContainers tools, Holds holds, HoldScopes scopes,
		ArchiveTransfer transfer, ProjectCopies copies, DataOnlyRestore dataOnly, StartingRestore starting) {

	/**
	 * Unpacks into a volume of the helper, so a broken archive creates nothing.
	 * @param mayPassOn whether the client has left the choice of the node to the cluster
	 */
	public JsonNode run(InputStream tar, RestoreOptions options, boolean mayPassOn, Consumer<JsonNode> progress,
			RequestContext context) {
		DataHost self = this.hosts.self(RequestContext.ofNode());
		return this.tools.use((work) -> {
			UnpackedArchive unpacked = UnpackedArchive.create(self, work);
			BackupManifest manifest = (options.unpacked() != null)
					? this.transfer.gather(options.unpacked(), unpacked, context)
					: unpacked.unpack(tar, options.folders());
			RestoreRequest asked = RestoreRequest.of(manifest, options, self.name());
			Optional<NodeName> home = mayPassOn ? findOtherHome(asked) : Optional.empty();
			if (home.isPresent()) {
				return this.transfer.passOn(unpacked, home.get(), options, progress, context);
			}
			RestoreReport report = new RestoreReport(self.name(), manifest);
			ProjectCopy copy = (options.copy() != null) ? this.copies.plan(asked, report::warn, context) : null;
			RestoreRequest request = (copy != null) ? RestoreRequest.of(copy.manifest(), options.ofCopy(), self.name())
					: asked;
			restore(new RestoreRun(unpacked, work, request, report, progress, context), copy);
			return report.toJson();
		});
	}

	private Optional<NodeName> findOtherHome(RestoreRequest request) {
		return this.starting.findHome(request)
			.filter((node) -> !node.equals(request.home()) && this.hosts.nodes().up().contains(node));
	}

	private void restore(RestoreRun run, @Nullable ProjectCopy copy) {
		RestoreOptions options = run.options();
		MoveOrder.checkMatched(options.leave()
			.stream()
			.filter((left) -> !run.manifest().matches(options.starts() ? left : withoutNode(left)))
			.toList(), "the archive");
		ProjectChange change = ProjectChange.of(ProjectChange.Kind.RESTORE, run.context(), scopesOf(run.request()));
		if (options.dryRun()) {
			this.holds.checkFree(change);
		}
		try (Hold _ = options.dryRun() ? null : this.holds.take(change.asReservation())) {
			if (options.starts()) {
				this.starting.run(run, copy);
			}
			else {
				this.dataOnly.run(run, change);
			}
		}
	}

	/** Turns NODE/NAME into NAME, if the cluster knows this node. */
	private String withoutNode(String left) {
		boolean namesNode = this.hosts.nodes()
			.allKnown()
			.stream()
			.anyMatch((node) -> left.startsWith(node.name() + "/"));
		return namesNode ? left.substring(left.indexOf('/') + 1) : left;
	}

	/** Returns what a restore holds, which is at least its subject. */
	private List<HoldScope> scopesOf(RestoreRequest request) {
		SavedProject project = request.project();
		List<HoldScope> scopes = new ArrayList<>();
		if (project != null) {
			scopes.add(HoldScope.project(project.owner(), project.name(), HoldScope.ANYWHERE));
		}
		request.volumes()
			.stream()
			.flatMap((volume) -> this.scopes.of(request.home(), volume.spec()))
			.forEach((one) -> scopes.add(new HoldScope(one.type(), one.owner(), one.name(), HoldScope.ANYWHERE)));
		if (scopes.isEmpty()) {
			String name = request.manifest().name();
			scopes.add(request.manifest().kind().equals(MoveOrder.PROJECT)
					? HoldScope.project("", name, HoldScope.ANYWHERE) : HoldScope.container("", name, request.home()));
		}
		return scopes;
	}

}
