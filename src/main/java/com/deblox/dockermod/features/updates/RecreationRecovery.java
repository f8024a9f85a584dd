package com.deblox.dockermod.features.updates;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.holds.HoldScopes;
import com.deblox.dockermod.core.holds.Journals;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.projects.Hooks;
import com.deblox.dockermod.core.projects.Lifecycle;
import com.deblox.dockermod.core.projects.Retirement;
import com.deblox.dockermod.core.recreation.ReplacesLabel;
import com.deblox.dockermod.core.recreation.StartupCheck;
import com.deblox.dockermod.features.helpers.ToolContainers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Finishes or rolls back the recreations that a crash of the node or of the daemon
 * interrupted. It keeps the new container if that has the real name and works, and
 * otherwise the old one. The kept container runs if the old one ran. It rolls back a
 * container and its {@link Followers} together, unless all had passed their checks before
 * the crash.
 */
final class RecreationRecovery implements Journals {

	private static final Logger logger = LoggerFactory.getLogger(RecreationRecovery.class);

	private final EngineClient client;

	private final Recreation recreation;

	private final StartupCheck startup;

	private final Lifecycle lifecycle;

	private final HoldScopes scopes;

	private final ToolContainers tools;

	RecreationRecovery(EngineClient client, Lifecycle lifecycle, HoldScopes scopes, ToolContainers tools) {
		this.tools = tools;
		this.scopes = scopes;
		this.lifecycle = lifecycle;
		this.client = client;
		this.recreation = new Recreation(client, lifecycle);
		this.startup = new StartupCheck(client);
	}

	@Override
	public boolean covers(ProjectChange.Kind kind) {
		return kind == ProjectChange.Kind.UPDATE;
	}

	@Override
	public List<Unfinished> read() {
		List<ContainerSummary> list = this.client.list();
		List<Unfinished> unfinished = new ArrayList<>();
		Set<String> seen = new HashSet<>();
		for (Recreation.Pair pair : findPairs(list)) {
			ContainerDetails old = seen.add(pair.oldId()) ? this.client.find(pair.oldId()) : null;
			if (old != null) {
				List<ContainerDetails> group = Followers.of(old, this.client).with(old);
				group.forEach((one) -> seen.add(one.id()));
				unfinished.add(describe(group, () -> repair(pair, findPairs(this.client.list()))));
			}
		}
		list.stream()
			.filter((row) -> row.name().equals(TemporaryName.OLD.of(TemporaryName.original(row.name())))
					&& !seen.contains(row.id()))
			.flatMap((row) -> Stream.ofNullable(this.client.find(row.id())))
			.forEach((old) -> unfinished
				.add(describe(List.of(old), () -> bringBack(old.id(), TemporaryName.original(old.name())))));
		return unfinished;
	}

	private Unfinished describe(List<ContainerDetails> group, Runnable repair) {
		return new Unfinished(new ProjectChange(ProjectChange.Kind.UPDATE, group.getFirst().id(), Caller.NODE.name(),
				this.scopes.of(group), false), (hold) -> repair.run());
	}

	/** Lists the oldest pair first, because it decides for those of its followers. */
	private List<Recreation.Pair> findPairs(List<ContainerSummary> list) {
		// Finished updates leave the label, too, so look for the temporary names.
		Set<String> interrupted = list.stream()
			.map(DockerObject::name)
			.filter((name) -> !TemporaryName.original(name).equals(name))
			.map(TemporaryName::original)
			.collect(Collectors.toSet());
		return list.stream()
			.filter((row) -> row.hasLabel(Labels.REPLACES) && interrupted.contains(TemporaryName.original(row.name())))
			.flatMap((row) -> Stream.ofNullable(this.client.find(row.id())))
			.sorted(Comparator.comparing(ContainerDetails::created))
			.flatMap((container) -> Stream.ofNullable(ReplacesLabel.of(container, this.client))
				.map((record) -> new Recreation.Pair(container.id(), record)))
			.toList();
	}

	private void repair(Recreation.Pair pair, List<Recreation.Pair> all) {
		ContainerDetails created = this.client.find(pair.id());
		ContainerDetails old = this.client.find(pair.oldId());
		if (created == null || old == null) {
			return;
		}
		Followers followers = Followers.of(old, this.client);
		List<Recreation.Pair> pairs = new ArrayList<>(List.of(pair));
		followers.all()
			.forEach((one) -> all.stream().filter((other) -> other.oldId().equals(one.id())).forEach(pairs::add));

		boolean isDecided = old.name().equals(TemporaryName.DONE.of(pair.name()));
		boolean goesOn = created.name().equals(pair.name()) && (isDecided || followers.all().isEmpty());
		logger.info("The update of {} was interrupted, and this node {} it", pair.name(),
				goesOn ? "goes on with" : "undoes");
		List<String> ids = Stream
			.concat(followers.with(old).stream().map(DockerObject::id), pairs.stream().map(Recreation.Pair::id))
			.toList();
		if (goesOn) {
			this.tools.killOrphans(ids);
			if (runs(pair, created, isDecided) || isDecided) {
				finish(pairs, followers);
				return;
			}
		}
		Recreation interrupted = new Recreation(this.client, this.lifecycle, crashOf(ids));
		// An orphan can be the cause of its restarts.
		if (mayBeStopping(old, created) || old.restartCount() > 0) {
			interrupted.finishStop(old);
		}
		String error = interrupted.rollBack(pairs, followers, this.startup::runAfterCrash);
		if (error != null) {
			throw new DaemonError(ErrorCode.CONFLICT.status(),
					error + ". Fix that, or give the rollback up by removing " + TemporaryName.NEW.of(pair.name()));
		}
	}

	private Retirement.Crash crashOf(List<String> ids) {
		return new Retirement.Crash(ids, this.tools::killOrphans);
	}

	private boolean runs(Recreation.Pair pair, ContainerDetails created, boolean isDecided) {
		try {
			if (pair.record().runs()) {
				this.startup.runAfterCrash(pair.id());
				if (!isDecided) {
					Lifecycle.run(this.lifecycle.hooks().find(created).postStart(), pair.id(), this.client);
					this.startup.await(pair.id());
				}
			}
			this.client.setRestartPolicy(pair.id(), pair.record().newPolicy());
			return true;
		}
		catch (DaemonError ex) {
			logger.warn("The new container of {} does not run: {}", pair.name(), ex.getMessage());
			return false;
		}
	}

	/** Finishes an update. An older node may not have replaced the followers yet. */
	private void finish(List<Recreation.Pair> pairs, Followers followers) {
		for (ContainerDetails follower : followers.all()) {
			Optional<Recreation.Pair> own = pairs.stream().filter((one) -> one.oldId().equals(follower.id())).findAny();
			try {
				if (own.isEmpty()) {
					this.recreation.follow(follower, null, follower.isRunningOrRestarting(), Hooks.NONE, pairs,
							new ArrayList<>());
				}
				else {
					adopt(own.get());
				}
			}
			catch (DaemonError ex) {
				logger.warn("{} could not follow {}: {}", follower.name(), pairs.getFirst().name(), ex.getMessage());
			}
		}
		this.recreation.finish(pairs);
	}

	private void adopt(Recreation.Pair pair) {
		ContainerDetails created = this.client.inspect(pair.id());
		if (!created.name().equals(pair.name())) {
			this.client.removeKeepingLog(pair.oldId());
			this.client.rename(pair.id(), pair.name());
		}
		runs(pair, created, true);
	}

	/**
	 * Whether the old container may have got its stop signal before the crash. It would
	 * then exit after the repair.
	 */
	private static boolean mayBeStopping(ContainerDetails old, ContainerDetails created) {
		return old.runsSince(created.created());
	}

	/**
	 * Renames and starts an old container whose replacement somebody has removed. Only
	 * the replacement's label knew the restart policy, so it gets {@code unless-stopped}.
	 */
	private void bringBack(String id, String name) {
		if (this.client.find(name) != null) {
			return;
		}
		logger.info("{} lost its name in an update that was interrupted, and gets it back", name);
		JsonNode policy = JsonNodeFactory.instance.objectNode().put("Name", "unless-stopped");
		// Rename it last, because nothing else shows that it has to start.
		if (new Retirement(this.client, crashOf(List.of(id))).resume(new Retirement.Retiree(id, name, true, policy),
				false, this.startup::runAfterCrash)) {
			this.client.rename(id, name);
		}
	}

}
