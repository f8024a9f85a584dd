package com.deblox.dockermod.core.holds;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.RequestContext;

/**
 * A change that needs a hold. Other versions read the names of the components.
 *
 * @param id the same for a reservation, and for the changes that run under it
 * @param by the name of the user
 * @param scopes what it holds, the projects first
 * @param reservation whether it has no journal, and only keeps others away between the
 * steps of a longer work, as during a build. It ends with its node
 */
public record ProjectChange(Kind kind, String id, String by, List<HoldScope> scopes, boolean reservation) {

	public ProjectChange {
		scopes = scopes.stream().distinct().sorted(Comparator.comparing(HoldScope::type)).toList();
	}

	public static ProjectChange of(Kind kind, RequestContext context, List<HoldScope> scopes) {
		return of(kind, context.id().value(), context.caller().name(), scopes);
	}

	public static ProjectChange of(Kind kind, String id, String by, List<HoldScope> scopes) {
		return new ProjectChange(kind, id, by, scopes, false);
	}

	public ProjectChange asReservation() {
		return new ProjectChange(this.kind, this.id, this.by, this.scopes, true);
	}

	/** Returns the scopes of this change that another one needs, too. */
	Stream<HoldScope> sharedWith(ProjectChange other) {
		return this.scopes.stream().filter((own) -> other.scopes.stream().anyMatch(own::overlaps));
	}

	/**
	 * Whether two are parts of one work: a reservation and its change, or a backup on two
	 * hosts.
	 */
	boolean runsWith(ProjectChange other) {
		return this.id.equals(other.id) && (this.reservation || other.reservation || this.kind == Kind.BACKUP);
	}

	public boolean overlaps(ProjectChange other) {
		return sharedWith(other).findAny().isPresent();
	}

	/** The kinds of changes. */
	public enum Kind {

		DEPLOY, ROLLBACK, REMOVAL, UPDATE, MOVE, BACKUP, RESTORE;

		/**
		 * Whether it replaces or removes a whole project, and so does not depend on its
		 * current containers. Such a change may start although an earlier deploy cannot
		 * end, or a host of the project is lost.
		 */
		public boolean definesProject() {
			return this == DEPLOY || this == ROLLBACK || this == REMOVAL;
		}

		public String noun() {
			return name().toLowerCase(Locale.ROOT);
		}

	}

}
