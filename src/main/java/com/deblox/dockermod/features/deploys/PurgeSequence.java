package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Objects;
import java.util.Set;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.containers.HistoryImages;
import com.deblox.dockermod.features.deploys.containers.ImageRemoval;
import com.deblox.dockermod.features.deploys.containers.ProjectPlaces;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.purge.PurgePlan;
import com.deblox.dockermod.features.deploys.purge.PurgePlan.Kind;
import com.deblox.dockermod.features.deploys.purge.PurgePlanner;
import com.deblox.dockermod.features.deploys.runs.ComposeRuns;
import com.deblox.dockermod.features.deploys.runs.DeployFailure;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import org.jspecify.annotations.Nullable;

/**
 * Removes a project wholly, at its home. The records that name its parts go last, so a
 * client can repeat a purge that was interrupted. No recovery does that, because somebody
 * may have deployed the project again.
 */
record PurgeSequence(PurgePlanner planner, LocalProjects projects, ProjectPlaces places, DeployHolds holds,
		ComposeRuns runs, DataHosts hosts, HistoryImages images, ProjectEraser eraser) {

	PurgePlan.Preview preview(ProjectId project, Request request, RequestContext context) {
		this.projects.previewDown(project, context);
		return plan(project, request, context).preview();
	}

	RunOutput start(ProjectId project, Request request, RequestContext context) {
		this.places.checkAlone(project, context.caller(), Set.of());
		try (ComposeRuns.Slot slot = this.runs.reserve(project, context,
				this.holds.take(project, ProjectChange.Kind.REMOVAL, null, context))) {
			PurgePlan plan = plan(project, request, context);
			if (request.digest() != null && !request.digest().equals(plan.preview().digest())) {
				throw new EngineException(ErrorCode.CONFLICT, null, "The project " + project.name()
						+ " has changed since its parts were listed, so nothing is removed: try again");
			}
			return slot.start(() -> remove(plan, context, slot.output()));
		}
	}

	private PurgePlan plan(ProjectId project, Request request, RequestContext context) {
		return this.planner.plan(project, request.volumes(), () -> this.projects.findExternalVolumes(project, context),
				context);
	}

	private void remove(PurgePlan plan, RequestContext context, RunOutput progress) {
		try {
			plan.records().forEach((home) -> this.projects.endAutomation(home, context, progress));
			this.projects.remove(plan.project(), plan.kept(Kind.NETWORK).map(PurgePlan.Item::name).toList(), context,
					progress);
			plan.records().forEach(this.projects::keepRemoved);
			// compose overlooks some one-off containers, and unregistered hosts
			plan.removed(Kind.CONTAINER)
				.forEach((item) -> delete(item,
						DockerPath.of("containers", Objects.requireNonNull(item.id())).with("force", true), context));
			plan.removed(Kind.VOLUME).forEach((item) -> {
				delete(item, DockerPath.of("volumes", item.name()), context);
				progress.print("Volume " + item.node() + "/" + item.name() + "  Removed");
			});
			removeImages(plan, progress);
			forget(plan, context.caller());
		}
		catch (DaemonError | EngineException ex) {
			throw DeployFailure.partial(ex.getMessage() + "\nThe project " + plan.project().name()
					+ " is only partly removed: fix that, and purge it again.", List.of());
		}
	}

	/** The plan has checked the owner. An anonymous volume has none. */
	private void delete(PurgePlan.Item item, DockerPath path, RequestContext context) {
		NodeName host = new NodeName(item.node());
		try {
			this.hosts.open(host, context.privileged()).client().executeIfFound("DELETE", path);
		}
		catch (DaemonError ex) {
			throw DataHost.refusedStep(host, ex);
		}
	}

	private void removeImages(PurgePlan plan, RunOutput progress) {
		ImageRemoval removal = this.images.removalOf(plan.records());
		for (Deploy.Image image : plan.images()) {
			for (NodeResponse error : removal.remove(image)) {
				if (error.status() != ErrorCode.CONFLICT.status()) {
					throw new DeployFailure(
							error.node() + " cannot remove the image " + image.name() + ": " + error.errorMessage());
				}
				progress.print("The image " + image.name() + " stays on " + error.node()
						+ ", because a container or another image needs it.");
			}
		}
	}

	private void forget(PurgePlan plan, Caller caller) {
		if (plan.isLast()) {
			this.eraser.forget(plan.project().projectName(), plan.owners(), plan.records(), caller);
		}
		else {
			plan.records().forEach((home) -> this.eraser.forgetDeploys(home, caller));
		}
	}

	/**
	 * What a client asks for.
	 *
	 * @param digest that of the preview which it has confirmed, or {@code null}
	 */
	record Request(boolean volumes, @Nullable String digest) {

		static Request of(DockerPath path) {
			return new Request(Boolean.parseBoolean(path.parameter("volumes")), path.parameter("digest"));
		}

		DockerPath addTo(DockerPath path) {
			return path.with("volumes", String.valueOf(this.volumes)).with("digest", this.digest);
		}

	}

}
