package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectEntry;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.containers.ProjectPlaces;
import com.deblox.dockermod.server.security.RoleRights;
import org.jspecify.annotations.Nullable;

/**
 * Finds the owner and the home of the project that a request names. An administrator
 * reaches the project of a user with that user's rights, because the files of a user must
 * not run with more.
 */
record ProjectTargets(RoleRights rights, ProjectDirectory directory, ProjectPlaces places) {

	/**
	 * Chooses the owner.
	 * @param owner as the client has typed it, or {@code null}
	 */
	ProjectTarget of(String name, @Nullable String owner, @Nullable String node, ProjectTarget.Purpose purpose,
			RequestContext context) {
		checkUse(context);
		Caller caller = context.caller();
		String meant = (owner != null) ? ProjectId.readOwner(owner, caller) : findOwner(name, purpose, caller);
		if (owner != null && purpose == ProjectTarget.Purpose.USE) {
			this.directory.choose(name, meant, caller, (entry) -> true);
		}
		return caller.isAdmin()
				? new ProjectTarget(name, node, purpose, ProjectStarts.asOwner(meant, context),
						meant.isEmpty() ? null : caller.name())
				: new ProjectTarget(name, node, purpose, new RequestContext(caller.creatingFor(meant), context.id()),
						null);
	}

	void checkUse(RequestContext context) {
		this.rights.checkUse(context, Projects.USE);
	}

	private String findOwner(String name, ProjectTarget.Purpose purpose, Caller caller) {
		String own = this.directory.ownerFor(name, caller);
		if (!caller.isAdmin() || purpose == ProjectTarget.Purpose.DEPLOY) {
			return own;
		}
		if (purpose == ProjectTarget.Purpose.USE) {
			List<String> owners = this.directory.ownersOf(name, caller,
					(entry) -> entry.hasRecords() || (entry.id().owner().equals(own) && entry.isActive()));
			return (owners.isEmpty() || owners.contains(own)) ? own
					: this.directory.choose(name, null, caller, ProjectEntry::hasRecords).owner();
		}
		List<String> owners = this.directory.ownersOf(name, caller, (entry) -> true);
		if (!owners.isEmpty() && !owners.contains(own)) {
			// compose would take the containers of others for the client's own
			boolean collides = this.directory.named(name).stream().anyMatch((entry) -> !entry.containers().isEmpty());
			throw new EngineException(collides ? ErrorCode.CONFLICT : ErrorCode.NOT_FOUND, null,
					String.join(" and ", owners) + ((owners.size() > 1) ? " each have" : " has") + " a project " + name
							+ ", and the administrators have none: " + ProjectName.askForOwner(owners));
		}
		return own;
	}

	/** Chooses the home. */
	ProjectId locate(ProjectTarget target) {
		Caller caller = target.context().caller();
		if (target.node() != null) {
			return ProjectId.of(target.name(), caller, target.node());
		}
		List<String> homes = homesOf(target);
		if (homes.size() > 1) {
			throw new EngineException(ErrorCode.CONFLICT, null, "The project " + target.name()
					+ " exists separately on " + String.join(", ", homes) + ": choose one of these hosts");
		}
		// a first deploy that has failed can leave only its history, which binds no later
		// one
		Stream<String> ofRecords = this.directory.find(target.project())
			.stream()
			.filter((entry) -> entry.files() != null
					|| (entry.hasRecords() && target.purpose() != ProjectTarget.Purpose.DEPLOY))
			.sorted(ProjectEntry.NEWEST_FIRST)
			.map((entry) -> entry.id().node());
		return ProjectId.of(target.name(), caller,
				Stream.concat(homes.stream(), ofRecords).findFirst().orElse(this.places.self().value()));
	}

	/**
	 * A label in the files can give the containers to another owner, so these show the
	 * home, too, unless that owner has deployed a project of the name.
	 */
	private List<String> homesOf(ProjectTarget target) {
		Caller caller = target.context().caller();
		boolean hasNamesake = target.purpose() != ProjectTarget.Purpose.DEPLOY
				&& this.directory.ownersOf(target.name(), caller, ProjectEntry::hasRecords)
					.stream()
					.anyMatch((owner) -> !owner.equals(target.project().owner()));
		return hasNamesake ? this.directory.homesOf(target.project()).stream().map(NodeName::value).toList()
				: this.places.homes(target.name(), caller);
	}

}
