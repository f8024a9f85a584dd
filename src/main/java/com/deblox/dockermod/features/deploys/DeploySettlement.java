package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.tasks.Concurrently;
import com.deblox.dockermod.core.projects.Hooks;
import com.deblox.dockermod.core.projects.Lifecycle;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.core.projects.Sharing;
import com.deblox.dockermod.core.recreation.StartupCheck;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import org.jspecify.annotations.Nullable;

/**
 * Ends a deploy from its journal: removes the old containers if it has succeeded, and
 * else brings them back. It goes on after a step that fails, and can be repeated after a
 * crash. It finds containers by their names, which they keep in a failover.
 */
final class DeploySettlement {

	private final Deployer.Parts parts;

	private final Deploy deploy;

	private final Deploy.Journal journal;

	private final RunOutput progress;

	private final RequestContext context;

	private final EngineClient client;

	private final List<String> errors = new CopyOnWriteArrayList<>();

	private final Set<String> removed = ConcurrentHashMap.newKeySet();

	private final AtomicBoolean isUnreachable = new AtomicBoolean();

	DeploySettlement(Deployer.Parts parts, Deploy deploy, RequestId request, RunOutput progress) {
		this.parts = parts;
		this.deploy = deploy;
		this.journal = Objects.requireNonNull(deploy.journal());
		this.progress = progress;
		this.context = new RequestContext(Caller.parse(this.journal.caller()), request);
		this.client = parts.containers().client(this.context);
	}

	/** Whether all hosts that a deploy may have changed are up. */
	static boolean hasAllHosts(Deploy deploy, ProjectContainers containers) {
		return hosts(deploy).allMatch(containers::isUp)
				&& !containers.isPartlyUnavailable(deploy.project(), RequestContext.ofNode());
	}

	private static Stream<NodeName> hosts(Deploy deploy) {
		return Objects.requireNonNull(deploy.journal())
			.replicas()
			.stream()
			.map((replica) -> new NodeName(replica.node()));
	}

	/**
	 * Settles the deploy. Its journal stays while a host does not answer.
	 * @param isLastTry whether to drop the journal in any case, because the next deploy
	 * follows
	 * @return what is left to do, or {@code null}
	 */
	@Nullable String run(boolean isLastTry) {
		this.isUnreachable.set(!hasAllHosts(this.deploy, this.parts.containers()));
		attempt(this.deploy.project().name(), () -> {
			List<ContainerDetails> all = this.parts.containers()
				.listAlsoOn(hosts(this.deploy), this.deploy.project(), this.context)
				.stream()
				.flatMap((row) -> Stream.ofNullable(this.client.find(row.id())))
				.toList();
			if (this.deploy.state() == Deploy.State.DONE) {
				Concurrently.forEach(all.stream().filter((one) -> replicaOf(one).isPresent()).toList(),
						(one) -> attempt(one.name(), () -> this.client.remove(one.id(), false)));
			}
			else {
				rollBack(all);
			}
		});
		if (isLastTry || !this.isUnreachable.get()) {
			this.parts.history()
				.put((this.deploy.state() == Deploy.State.DONE) ? this.deploy.withoutJournal()
						: this.deploy.forgotten());
		}
		else if (this.errors.isEmpty() && this.deploy.state() != Deploy.State.DONE) {
			return "a host that does not answer, whose containers follow when it is back";
		}
		return this.errors.isEmpty() ? null : this.errors.getFirst();
	}

	/** Finds the journal's entry for a container that the deploy has retired. */
	private Optional<Deploy.Replica> replicaOf(ContainerDetails container) {
		return this.journal.replicas()
			.stream()
			.filter((replica) -> this.journal.retiredName(replica.name()).equals(container.name()))
			.findFirst();
	}

	private void rollBack(List<ContainerDetails> all) {
		List<ContainerDetails> retired = all.stream().filter((one) -> replicaOf(one).isPresent()).toList();
		// keep a new container if the old one is out of reach, because its service would
		// have none otherwise
		List<ContainerDetails> created = all.stream()
			.filter((one) -> one.label(RequestId.LABEL).equals(this.journal.id()))
			.filter((one) -> this.journal.replicas().stream().noneMatch((replica) -> replica.name().equals(one.name()))
					|| retired.stream().anyMatch((old) -> old.name().equals(this.journal.retiredName(one.name()))))
			.toList();
		Set<String> overlapping = retired.stream()
			.filter((one) -> replicaOf(one).orElseThrow().overlaps())
			.map((one) -> one.label(Labels.SERVICE))
			.collect(Collectors.toSet());
		new Project(created).levels()
			.reversed()
			.forEach((level) -> remove(
					level.stream().filter((one) -> !overlapping.contains(one.label(Labels.SERVICE))).toList()));
		List<ContainerDetails> old = all.stream()
			.filter((one) -> !one.label(RequestId.LABEL).equals(this.journal.id()))
			.toList();
		attempt("its files", () -> rejectFiles(retired));
		for (List<ContainerDetails> level : new Project(old).levels()) {
			List<ContainerDetails> back = level.stream().filter(retired::contains).toList();
			Set<String> failed = ConcurrentHashMap.newKeySet();
			Concurrently.forEach(back, (one) -> {
				if (!attempt(replicaOf(one).orElseThrow().name(), () -> start(one, all))) {
					failed.add(one.label(Labels.SERVICE));
				}
			});
			remove(created.stream()
				.filter((one) -> overlapping.contains(one.label(Labels.SERVICE))
						&& !failed.contains(one.label(Labels.SERVICE))
						&& back.stream()
							.anyMatch((other) -> other.label(Labels.SERVICE).equals(one.label(Labels.SERVICE))))
				.toList());
			back.forEach((one) -> attempt(one.name(),
					() -> this.client.rename(one.id(), replicaOf(one).orElseThrow().name())));
			level.stream()
				.filter((one) -> !retired.contains(one) && one.isRunning()
						&& retired.stream()
							.anyMatch((other) -> Project.restartsWith(one, other) || Sharing.isTied(one, other)))
				.forEach((one) -> attempt(one.name(),
						() -> this.parts.lifecycle().restart(one, hooksOf(one), this.client)));
		}
	}

	/**
	 * Restores the changed files in the folder on the host, because the old containers
	 * mount these very files.
	 */
	private void rejectFiles(List<ContainerDetails> retired) {
		Deploy last = this.parts.history().of(this.deploy.project()).stream().findFirst().orElse(null);
		if (last == null || !this.deploy.layout().hasFilesOnHost()) {
			return;
		}
		Map<String, String> changed = new TreeMap<>(this.deploy.files());
		changed.keySet()
			.removeIf((name) -> retired.stream()
				.noneMatch((one) -> this.deploy.versions()
					.getOrDefault(one.label(Labels.SERVICE), Map.of())
					.containsKey(name)));
		changed.entrySet().removeAll(last.files().entrySet());
		// the last deploy may just not have sent a file, so it counts as new only in a
		// read-only folder, of which a deploy sends all files
		changed.keySet()
			.removeIf((name) -> !last.files().containsKey(name)
					&& (!last.files().containsKey(DeployOptions.FILE) || retired.stream()
						.flatMap(ContainerView::mounts)
						.noneMatch((mount) -> !mount.isWritable()
								&& (this.deploy.layout().folder() + "/" + name).startsWith(mount.source() + "/"))));
		if (!changed.isEmpty()) {
			this.parts.files()
				.reject(this.deploy.layout(), changed, last.files(), this.context)
				.forEach(this.progress::print);
		}
	}

	private void remove(List<ContainerDetails> created) {
		Runnable removal = () -> Concurrently.forEach(created, (one) -> attempt(one.name(), () -> {
			this.client.stop(one);
			this.client.remove(one.id(), true);
			this.removed.add(one.id());
			this.progress.print(one.name(), "Removed the new one");
		}));
		this.parts.lifecycle()
			.traffic()
			.withoutReplicas(created.stream().filter(ContainerDetails::isWell).toList(), removal);
	}

	/**
	 * Starts an old container again. Refuses if its successor still exists and the two
	 * must not overlap, because both could write to the same data.
	 */
	private void start(ContainerDetails old, List<ContainerDetails> all) {
		Deploy.Replica replica = replicaOf(old).orElseThrow();
		if (!replica.overlaps() && all.stream()
			.anyMatch((one) -> one.name().equals(replica.name()) && !this.removed.contains(one.id()))) {
			throw new DaemonError(ErrorCode.CONFLICT.status(), "another container has its place");
		}
		this.client.setRestartPolicy(old.id(), replica.policy());
		if (replica.runs()) {
			this.progress.print(replica.name(), "Starting the old one");
			// the daemon may still execute a stop from before a crash, so wait for it, or
			// it would end the restarted container
			this.parts.lifecycle().traffic().withoutReplicas(List.of(old), () -> this.client.stop(old));
			this.client.start(old.id());
			Lifecycle.run(hooksOf(old).postStart(), old.id(), this.client);
			new StartupCheck(this.client).await(old.id());
		}
	}

	private Hooks hooksOf(ContainerDetails container) {
		return this.parts.lifecycle().hooks().find(container);
	}

	private boolean attempt(String name, Runnable step) {
		try {
			step.run();
			return true;
		}
		catch (DaemonError | EngineException ex) {
			if (ex instanceof EngineException failure && failure.errorCode().status() >= ErrorCode.INTERNAL.status()) {
				this.isUnreachable.set(true);
			}
			this.errors.add(name + ": " + ex.getMessage());
			return false;
		}
	}

}
