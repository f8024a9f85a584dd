package com.deblox.dockermod.features.deploys;

import java.util.Objects;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.holds.Hold;
import com.deblox.dockermod.core.holds.HoldRecord;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.PlaceClaims;
import com.deblox.dockermod.features.compose.ComposeCalls;
import com.deblox.dockermod.features.deploys.containers.ProjectPlaces;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import org.jspecify.annotations.Nullable;

/**
 * Takes the holds of deploys, rollbacks and removals. Thread-safe.
 */
final class DeployHolds {

	private final Holds holds;

	private final Cluster cluster;

	private final ProjectPlaces places;

	private final DeployHistory history;

	private final PlaceClaims claims;

	DeployHolds(Holds holds, Cluster cluster, ProjectPlaces places, DeployHistory history, PlaceClaims claims) {
		this.holds = holds;
		this.cluster = cluster;
		this.places = places;
		this.history = history;
		this.claims = claims;
		holds.ignoreSettled(this::isSettled);
	}

	/**
	 * Takes the hold of a project.
	 * @param turn the id of the client's {@linkplain DeployTurns turn}, or {@code null}
	 * @return ends the hold, or leaves it to the recovery if a journal remains
	 */
	Runnable take(ProjectId project, ProjectChange.Kind kind, @Nullable String turn, RequestContext context) {
		Hold hold = this.holds.take(changeOf(project, kind, turn, context));
		Runnable end = () -> {
			if (this.history.unfinished(project).stream().anyMatch(this::isOwn)) {
				hold.interrupt("");
			}
			hold.close();
		};
		try {
			String claimed = claim(project, context);
			return () -> {
				try {
					this.claims.release(PlaceClaims.Kind.PROJECT, claimed);
				}
				catch (HazelcastException | HazelcastInstanceNotActiveException ex) {
					// the claim expires by itself
				}
				end.run();
			};
		}
		catch (RuntimeException ex) {
			end.run();
			throw ex;
		}
	}

	/**
	 * Claims the home, so that a new project is created there even if a setting places
	 * projects by load. A {@code docker compose up} through another node can be faster.
	 */
	private String claim(ProjectId project, RequestContext context) {
		String name = ProjectName.of(context.caller().ownerOfNew(null), project.name()).key();
		NodeName first = this.claims.claim(PlaceClaims.Kind.PROJECT, name, project.home(), context);
		if (!first.value().equals(project.node())
				&& !this.places.homes(project.name(), context.caller()).contains(project.node())) {
			throw new EngineException(ErrorCode.CONFLICT, null, "The project " + project.name()
					+ " has just been created on " + first + ": choose that host, or another name");
		}
		this.claims.extend(PlaceClaims.Kind.PROJECT, name, ComposeCalls.LIMIT);
		return name;
	}

	void checkFree(ProjectId project, ProjectChange.Kind kind, @Nullable String turn, RequestContext context) {
		this.holds.checkFree(changeOf(project, kind, turn, context));
	}

	/** Holds the name on all hosts, unless several of them have separate projects. */
	ProjectChange changeOf(ProjectId project, ProjectChange.Kind kind, @Nullable String turn, RequestContext context) {
		Caller caller = context.caller();
		String home = (this.places.homes(project.name(), caller).size() > 1) ? project.node() : HoldScope.ANYWHERE;
		// the prefix keeps a client from naming the id of another kind of reservation
		return ProjectChange.of(kind, (turn != null) ? "turn-" + Sha256.hex(turn) : context.id().value(), caller.name(),
				this.places.owners(project, caller)
					.map((owner) -> HoldScope.project(owner, project.name(), home))
					.toList());
	}

	ProjectChange changeOf(Deploy deploy) {
		return changeOf(deploy.project(),
				(deploy.rollbackTo() != null) ? ProjectChange.Kind.ROLLBACK : ProjectChange.Kind.DEPLOY, null,
				Objects.requireNonNull(deploy.journal()).context(new RequestId(deploy.project().key())));
	}

	/** Whether it falls to this node to end a deploy. */
	boolean isOwn(Deploy deploy) {
		String self = this.cluster.self().value();
		return deploy.runner().equals(self) || (deploy.project().node().equals(self) && this.cluster.nodes()
			.stream()
			.noneMatch((node) -> node.name().value().equals(deploy.runner()) && !node.isLost()));
	}

	/**
	 * Whether the deploy of a hold has no journal any more, or a later deploy has
	 * succeeded.
	 */
	private boolean isSettled(HoldRecord hold) {
		return hold.change().kind().definesProject() && this.history.unfinished()
			.stream()
			.filter((deploy) -> deploy.runner().equals(hold.node()) && changeOf(deploy).overlaps(hold.change()))
			.allMatch((deploy) -> this.history.of(deploy.project())
				.stream()
				.anyMatch((later) -> later.number() > deploy.number()));
	}

}
