package com.deblox.dockermod.features.git;

import java.util.Locale;
import java.util.function.Consumer;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.features.deploys.extensions.ProjectChanges;

/** Lets the changes of people win over pushes, also over one that still builds. */
record Precedence(GitStore store, ProjectStates states, LostParts losses) implements ProjectChanges {

	@Override
	public void begins(Change change, Consumer<String> output) {
		ProjectName name = change.project().projectName();
		Followed followed = this.store.find(name).orElse(null);
		GitCheck check = this.store.findCheck(name).orElse(null);
		GitCheck.Attempt pushed = (check != null && isOfPush(change, check)) ? check.attempt() : null;
		if (check != null && pushed != null) {
			if (followed == null || !followed.source().id().equals(check.source()) || followed.isPaused()
					|| (!pushed.mayStart() && this.states.isStopped(change.project()))) {
				throw new EngineException(ErrorCode.CONFLICT, null, "Nothing is deployed, because somebody has paused, "
						+ "stopped, removed or connected " + name.name() + " since this deploy began");
			}
		}
		else if (followed != null) {
			yieldTo(change, followed, output);
		}
	}

	/** If a person deploys this very commit with the same name, nothing is lost. */
	private static boolean isOfPush(Change change, GitCheck check) {
		return change.kind() == Kind.DEPLOY
				&& change.caller().name().equals(GitSource.callerOf(change.project().owner()).name())
				&& check.attemptIn(GitCheck.State.RUNNING)
					.filter((attempt) -> change.commit().startsWith(GitCheck.shown(attempt.commit())))
					.isPresent();
	}

	private void yieldTo(Change change, Followed followed, Consumer<String> output) {
		GitSource source = followed.source();
		if (change.kind() == Kind.REMOVAL) {
			this.store.forget(source.name());
			output.accept("The project no longer follows the branch " + source.branch() + ".");
		}
		else if (change.kind() == Kind.RESTORE && this.losses.absent()
			.anyMatch((part) -> part.project().equals(source.name()) && part.state() == LostPart.State.AWAITED)) {
			// the backup of a lost host can have an earlier commit than the one that ran
			followed.check()
				.attemptIn(GitCheck.State.DEPLOYED)
				.ifPresent((last) -> this.store.note(source.name(), followed.check().with("", last.withoutDigest())));
		}
		else {
			this.store.supersede(followed, "a " + change.kind().name().toLowerCase(Locale.ROOT) + " by " + change.by());
			if (!followed.isPaused()) {
				output.accept("Pushes to " + source.branch()
						+ " no longer deploy the project, so that they do not undo this. " + source.command("resume")
						+ " ends the pause.");
			}
		}
	}

}
