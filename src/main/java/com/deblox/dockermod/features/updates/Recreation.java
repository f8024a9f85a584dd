package com.deblox.dockermod.features.updates;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.OwnContainer;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.projects.Hooks;
import com.deblox.dockermod.core.projects.Lifecycle;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.core.projects.Retirement;
import com.deblox.dockermod.core.projects.Sharing;
import com.deblox.dockermod.core.recreation.ReplacesLabel;
import com.deblox.dockermod.core.recreation.StartupCheck;
import com.deblox.dockermod.core.traffic.SiteRoutes;
import org.jspecify.annotations.Nullable;

/**
 * Replaces one container and its {@link Followers}: creates the new one, stops the old
 * one, and starts the new one under the old name. If a new container fails, all old ones
 * run again. Names and labels record each step, so {@link RecreationRecovery} can
 * continue after a crash. The old and the new container never have a restart policy at
 * the same time, so a restarted daemon never runs both.
 */
final class Recreation {

	private static final int CONFLICT = 409;

	private final EngineClient client;

	private final Lifecycle lifecycle;

	private final Retirement retirement;

	Recreation(EngineClient client, Lifecycle lifecycle) {
		this(client, lifecycle, Retirement.Crash.NONE);
	}

	Recreation(EngineClient client, Lifecycle lifecycle, Retirement.Crash crash) {
		// The owner's limits also hold if an administrator orders the update.
		this.client = client.context().caller().isAdmin() ? client.asNode() : client;
		this.lifecycle = lifecycle;
		this.retirement = new Retirement(this.client, crash);
	}

	/**
	 * Replaces a container.
	 * @param old the inspected container
	 * @param whenRolledBack gets the old container whose change has failed, and the
	 * reason
	 * @throws DaemonError if the update is refused or rolled back
	 */
	Result run(ContainerDetails old, SpecChange change, Followers followers,
			BiConsumer<ContainerDetails, String> whenRolledBack) {
		List<ContainerDetails> group = followers.with(old);
		group.forEach(Recreation::check);

		List<ContainerDetails> tied = followers.tiedTo(old);
		Map<String, Hooks> hooks = new HashMap<>();
		group.stream()
			.filter(ContainerDetails::isRunningOrRestarting)
			.forEach((one) -> hooks.put(one.id(), findHooks(one, tied.contains(one) || restarts(one, group, change))));
		if (hooks.values().stream().anyMatch((one) -> one.preStart() != null)) {
			throw new DaemonError(CONFLICT, "An update of " + old.name()
					+ " cannot run the pre_start of its compose file: use 'dockermod deploy' instead");
		}
		this.lifecycle.routes().checkReplaceable(group);
		Map<String, SiteRoutes.Arrival> arrivals = new HashMap<>();
		group.forEach((one) -> arrivals.put(one.id(), this.lifecycle.routes().expectReplacements(List.of(one))));
		Replacement replacement = new Replacement(this.client, old, change.sparingDataOf(old, this.client));
		List<Pair> pairs = new ArrayList<>(
				List.of(replacement.create(old.isRunningOrRestarting(), tied.stream().map(DockerObject::id).toList())));
		List<String> warnings = new ArrayList<>(replacement.warnings());
		String failed = "The container " + old.name() + " cannot be replaced";
		ContainerDetails culprit = old;
		try {
			stop(old, tied, hooks);
			failed = "The new container of " + old.name() + " does not run";
			swap(pairs.getFirst(), hooks.getOrDefault(old.id(), Hooks.NONE), true);
			for (ContainerDetails follower : followers.all()) {
				failed = follower.name() + " needs " + old.name() + ", and does not run with its new container";
				boolean changes = change.followers().contains(follower.name());
				culprit = changes ? follower : old;
				Hooks own = hooks.getOrDefault(follower.id(), Hooks.NONE);
				follow(follower, changes ? change : null, follower.isRunningOrRestarting(),
						tied.contains(follower) ? own.withoutPreStop() : own, pairs, warnings);
			}
			// This comes last, because a follower can be the one that opens the port.
			culprit = old;
			for (Pair pair : pairs) {
				failed = "The new container of " + pair.name() + " gets no requests";
				arrivals.getOrDefault(pair.oldId(), SiteRoutes.Arrival.NONE).await(List.of(pair.id()), this.client);
			}
		}
		catch (DaemonError ex) {
			String error = rollBack(pairs, followers.withoutUntouched(this.client), this.client::start);
			whenRolledBack.accept(culprit, ex.getMessage());
			throw ex.within(CONFLICT, failed + ((error == null) ? ", so the old one is back: " : ": "),
					(replacement.doubts().isEmpty() ? "" : ". " + replacement.doubts()) + ((error == null) ? ""
							: ". The rollback has failed, too, and the node tries it again: " + error));
		}
		finish(pairs);
		return new Result(pairs.getFirst().id(), warnings,
				followers.names().stream().filter(change.followers()::contains).sorted().toList());
	}

	/** Whether the compose file wants a container restarted in this update. */
	private static boolean restarts(ContainerDetails container, List<ContainerDetails> group, SpecChange change) {
		return change.restarting().contains(container.name())
				|| group.stream().anyMatch((other) -> Project.restartsWith(container, other));
	}

	/** As with compose 2, only what restarts with another one gets {@code pre_stop}. */
	private Hooks findHooks(ContainerDetails container, boolean restarts) {
		Hooks hooks = this.lifecycle.hooks().find(container);
		return (restarts && container.status().equals("running")) ? hooks : hooks.withoutPreStop();
	}

	/**
	 * Stops the containers as the node, so that they keep their room in the owner's
	 * limits for the new containers or for a rollback.
	 */
	private void stop(ContainerDetails old, List<ContainerDetails> tied, Map<String, Hooks> hooks) {
		this.lifecycle.stop(Stream.concat(tied.reversed().stream(), Stream.of(old)).toList(),
				(one) -> hooks.getOrDefault(one.id(), Hooks.NONE), this.client.asNode());
	}

	private static void check(ContainerDetails old) {
		String name = old.name();
		new Project(List.of()).checkRestartable(old);
		if (old.hasAutoRemove()) {
			throw new DaemonError(CONFLICT, name
					+ " was started with --rm, so Docker removes it when it stops, and nothing could roll back an update: run it again instead");
		}
		if (name.equals(Provenance.INGRESS)) {
			throw new DaemonError(CONFLICT,
					"The node manages " + name + " itself: set dockermod.ingress.image to give it another image");
		}
		if (OwnContainer.read().is(old.id())) {
			throw new DaemonError(CONFLICT, "The node itself runs in " + name
					+ ", and could not end the update after the stop: replace it with docker on its host");
		}
		if (old.isPaused()) {
			throw new DaemonError(CONFLICT, name + " is paused: unpause it first");
		}
	}

	/**
	 * Replaces a follower by a container that refers to the new containers of the pairs,
	 * and appends the follower's own pair.
	 * @param change its own change, or {@code null} if it only follows
	 */
	void follow(ContainerDetails follower, @Nullable SpecChange change, boolean runs, Hooks hooks, List<Pair> pairs,
			List<String> warnings) {
		Replacement replacement = new Replacement(this.client, follower,
				((change != null) ? change.sparingDataOf(follower, this.client)
						: SpecChange.none(!this.client.findImageOf(follower).isMissing()))
					.with(Sharing.redirect(follower, pairs.stream().collect(Collectors.toMap(Pair::oldId, Pair::id)))));
		pairs.add(replacement.create(runs, List.of()));
		warnings.addAll(replacement.warnings());
		// After a crash, only the label of the new container shows that the old one ran.
		if (!hooks.preStop().isEmpty()) {
			this.lifecycle.stop(List.of(follower), (one) -> hooks, this.client.asNode());
		}
		swap(pairs.getLast(), hooks, change != null || follower.isWell());
	}

	/** Stops a container, and gives its name and restart policy to its replacement. */
	private void swap(Pair pair, Hooks hooks, boolean mustBeWell) {
		new Retirement(this.client.asNode()).retire(pair.oldId());
		this.client.rename(pair.oldId(), TemporaryName.OLD.of(pair.name()));
		this.client.rename(pair.id(), pair.name());
		if (pair.record().runs()) {
			this.client.start(pair.id());
			Lifecycle.run(hooks.postStart(), pair.id(), this.client);
			if (mustBeWell) {
				new StartupCheck(this.client).await(pair.id());
			}
		}
		this.client.setRestartPolicy(pair.id(), pair.record().newPolicy());
	}

	/**
	 * Removes the new containers, and brings the old ones back. It goes on if the daemon
	 * refuses a step, and the recovery can repeat each step. It removes the new
	 * containers only if all has succeeded, because the recovery needs their labels.
	 * @param pairs the pair of the updated container, and those of its followers
	 * @param starter starts an old container
	 * @return the first error, or {@code null}
	 */
	@Nullable String rollBack(List<Pair> pairs, Followers followers, Consumer<String> starter) {
		List<String> errors = new ArrayList<>();
		// Halt the first pair first, because its names tell the recovery to roll back.
		List<Pair> halted = pairs.stream().filter((pair) -> attempt(pair.name(), errors, () -> halt(pair))).toList();
		// Restart these: after a crash, they may have joined a namespace that is gone.
		List<ContainerDetails> tied = followers.all()
			.stream()
			.filter((one) -> pairs.getFirst().record().followers().contains(one.id())
					&& pairs.stream().noneMatch((pair) -> pair.oldId().equals(one.id())))
			.filter((one) -> attempt(one.name(), errors, () -> this.client.asNode().stop(one)))
			.toList();
		for (Pair pair : halted) {
			attempt(pair.name(), errors, () -> {
				if (!this.retirement.bringBack(pair.retiree(), starter)) {
					throw new DaemonError(CONFLICT, "somebody has removed the old container");
				}
			});
		}
		tied.forEach((one) -> attempt(one.name(), errors, () -> this.retirement.start(one.id(), starter)));
		for (Pair pair : pairs.reversed()) {
			if (errors.isEmpty()) {
				attempt(pair.name(), errors, () -> this.client.removeWithVolumesKeepingLog(pair.id()));
			}
		}
		return errors.isEmpty() ? null : errors.getFirst();
	}

	void finishStop(ContainerDetails old) {
		this.retirement.finishStop(old);
	}

	private void halt(Pair pair) {
		ContainerDetails created = this.client.find(pair.id());
		// A "docker compose up" may have removed the new container meanwhile.
		if (created != null) {
			if (created.name().equals(pair.name())) {
				this.client.rename(pair.id(), TemporaryName.NEW.of(pair.name()));
			}
			this.retirement.retire(pair.id());
		}
	}

	private static boolean attempt(String name, List<String> errors, Runnable step) {
		try {
			step.run();
			return true;
		}
		catch (DaemonError ex) {
			errors.add(name + ": " + ex.getMessage());
			return false;
		}
	}

	/**
	 * Keeps the new containers, and removes the old ones. It first renames the old
	 * container to forbid a rollback, because a half-removed one may not start again.
	 */
	void finish(List<Pair> pairs) {
		Pair first = pairs.getFirst();
		ContainerDetails old = this.client.find(first.oldId());
		if (old != null && !old.name().equals(TemporaryName.DONE.of(first.name()))) {
			this.client.rename(first.oldId(), TemporaryName.DONE.of(first.name()));
		}
		pairs.reversed().forEach((pair) -> this.retirement.discard(pair.oldId()));
	}

	/**
	 * A new container and the one that it replaces.
	 *
	 * @param record the label of the new container, which describes the old one
	 */
	record Pair(String id, ReplacesLabel record) {

		Retirement.Retiree retiree() {
			return new Retirement.Retiree(oldId(), name(), this.record.runs(), this.record.oldPolicy());
		}

		String oldId() {
			return this.record.id();
		}

		String name() {
			return this.record.name();
		}

	}

	/**
	 * The new container of a finished recreation.
	 *
	 * @param warnings how the new containers differ from the old ones
	 * @param followers the names of the followers that have got the same change
	 */
	record Result(String id, List<String> warnings, List<String> followers) {

	}

}
