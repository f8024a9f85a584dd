package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.bytes.ProducedStream;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.docker.FileIdentity;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.holds.Hold;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperCommand;
import com.deblox.dockermod.features.helpers.HelperContainer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * The tar archive with this host's part of a backup. After an error, the stream ends with
 * a {@linkplain BackupTrailer#note note}. It then also throws, unless the archive is
 * still usable.
 */
final class HostBackup extends ProducedStream {

	private static final Logger logger = LoggerFactory.getLogger(HostBackup.class);

	private final String subject;

	private final DumpFiles dumps;

	/** Lets the copy begin, so that no container is stopped for a dump that fails. */
	private final CompletableFuture<Boolean> dumped = new CompletableFuture<>();

	private final CompletableFuture<Copy> copy;

	/** Removes the helper, starts the stopped containers, and returns their errors. */
	private final Supplier<List<String>> end;

	private @Nullable IOException failure;

	private volatile boolean isOver;

	private HostBackup(String subject, DumpFiles dumps, Supplier<Copy> begin, Function<Boolean, List<String>> end) {
		this.subject = subject;
		this.dumps = dumps;
		// Stop the containers in the background, because that can take long. close()
		// waits for it, so that a late stop cannot undo the restart.
		this.copy = this.dumped.thenApplyAsync((done) -> begin.get(), Thread::startVirtualThread);
		// Only the client of a whole archive learns the result of the check.
		this.end = SingletonSupplier.of(() -> end.apply(this.isOver));
		// Start the containers again if the client stops reading.
		this.copy.thenAccept((copy) -> copy.tar().onAbort(this::release));
	}

	/**
	 * Starts a backup, or refuses it. The caller closes it.
	 * @param output the identity of the file into which the client writes the archive
	 */
	static HostBackup begin(BackupFilter.Services services, BackupPlan plan, BackupMode mode, @Nullable String output,
			RequestContext context) {
		String subject = plan.selection().order().name();
		DataHost self = services.self();
		DataWriters writers = plan.writers(self);
		List<HoldScope> held = plan.scopes(services.scopes(), writers.toStop(mode));
		String work = services.toolContainers().begin();
		Hold taken = null;
		try {
			Hold hold = (mode == BackupMode.STOP)
					? services.holds().take(ProjectChange.of(ProjectChange.Kind.BACKUP, context, held)) : null;
			taken = hold;
			// read them again, because another change can have ended just before the hold
			List<ContainerDetails> running = (hold != null) ? writers.toStop(mode) : List.of();
			if (!held.containsAll(services.scopes().of(running))) {
				throw DataHost.refusal("The containers of " + subject + " have just changed: repeat the backup");
			}
			Project project = new Project(Stream
				.concat(running.stream(),
						plan.selection()
							.containers()
							.stream()
							.filter((one) -> running.stream().noneMatch((same) -> same.id().equals(one.id()))))
				.toList());
			running.forEach((one) -> project.checkRestartable(one, ", or let it run (--live)"));
			HelperContainer helper = HelperContainer.start(self, work, "backup", plan.mounts(), running.isEmpty()
					? Map.of()
					: Map.of(Labels.STOPPED, StoppedContainers.label(running), RequestId.LABEL, context.id().value()));
			ObjectNode manifest = plan.manifest(self.name());
			plan.selection()
				.containers()
				.stream()
				.flatMap(services.secrets()::of)
				.distinct()
				.forEach((secret) -> ProjectRestore.note(secret, manifest));
			return new HostBackup(subject, new DumpFiles(plan, helper, work, services), () -> {
				StoppedContainers.stop(self, running);
				List<ContainerDetails> before = writers.find();
				return new Copy(
						helper.open(plan.arguments(), "backup", (mode == BackupMode.LIVE) ? "live" : "final",
								manifest.toPrettyString(), Objects.requireNonNullElse(FileIdentity.check(output), "")),
						() -> {
							if (mode != BackupMode.LIVE) {
								writers.checkIdleSince(before);
							}
							return helper.open(List.of(), "faults").text().lines().toList();
						});
			}, (checks) -> end(services, work, hold,
					() -> checks ? StoppedContainers.check(self, running, project) : List.of()));
		}
		catch (RuntimeException ex) {
			end(services, work, taken, List::of);
			throw ex;
		}
	}

	/**
	 * Keeps the hold during the check, which would take a waiting deploy for a failure.
	 */
	private static List<String> end(BackupFilter.Services services, String work, @Nullable Hold hold,
			Supplier<List<String>> check) {
		if (hold == null) {
			services.toolContainers().end(work);
			return List.of();
		}
		try (hold) {
			List<String> errors = services.journals().end(work, hold, false);
			return errors.isEmpty() ? check.get() : errors;
		}
		catch (DaemonError | EngineException | CancellationException ex) {
			return List.of("It is not known whether the containers run again: " + ex.getMessage());
		}
	}

	static EngineException isEmpty(String subject, List<String> errors) {
		return DataHost.refusal((subject + " has no volume and no folder of its host, so a backup would be empty. "
				+ String.join(" ", errors))
			.strip()
			.replaceFirst("\\.$", ""));
	}

	@Override
	protected byte @Nullable [] next() throws IOException {
		if (this.failure != null) {
			throw this.failure;
		}
		if (this.isOver) {
			return null;
		}
		try {
			byte[] dump = this.dumped.isDone() ? null : this.dumps.next(this::release);
			if (dump != null) {
				return dump;
			}
			this.dumped.complete(true);
			Copy copy = this.copy.get();
			byte[] piece = copy.tar().next();
			if (piece != null) {
				return piece;
			}
			List<String> errors = new ArrayList<>(copy.check().get());
			this.isOver = true;
			errors.addAll(this.end.get());
			return errors.isEmpty() ? null : BackupTrailer.note(String.join(" ", errors));
		}
		catch (IOException | EngineException | DaemonError ex) {
			release();
			return fail(ex);
		}
		catch (ExecutionException ex) {
			release();
			return fail((ex.getCause() != null) ? ex.getCause() : ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return fail(EngineException.stopping());
		}
	}

	private byte[] fail(Throwable cause) {
		String reason = String.valueOf(cause.getMessage());
		// File names in the reason could forge lines of the log.
		logger.warn("The backup of {} failed: {}", this.subject, DockerFormat.oneLine(reason));
		this.failure = new IOException(reason, cause);
		return BackupTrailer.note(reason);
	}

	/** Ends the backup on another thread, so that the caller does not block. */
	@Override
	public void close() {
		Thread.ofVirtual().name("backup-end").start(this::release);
	}

	private void release() {
		this.dumped.completeExceptionally(DataHost.refusal("The backup was given up during its dumps: repeat it"));
		this.dumps.close();
		Copy copy = this.copy.exceptionally((failure) -> null).join();
		if (copy != null) {
			copy.tar().close();
		}
		logger.debug("The backup of {} has ended. The errors of its containers: {}", this.subject, this.end.get());
	}

	/**
	 * A copy in progress.
	 *
	 * @param tar the archive
	 * @param check returns the faults of single files, and fails if a container has run
	 * during the copy
	 */
	private record Copy(HelperCommand tar, Supplier<List<String>> check) {
	}

}
