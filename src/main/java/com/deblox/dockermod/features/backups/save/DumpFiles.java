package com.deblox.dockermod.features.backups.save;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

import com.deblox.dockermod.base.archive.PieceFiles;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.backups.databases.DatabaseCopy;
import com.deblox.dockermod.features.backups.databases.DumpCommands;
import com.deblox.dockermod.features.backups.databases.DumpPlan;
import com.deblox.dockermod.features.helpers.HelperCommand;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.secrets.SecretStore;
import org.jspecify.annotations.Nullable;

/**
 * Saves the running databases of a host, one after another, and returns them as the files
 * of a tar archive. It goes on after one has failed.
 */
final class DumpFiles {

	/** A client that still reads has noticed an aborted command after this time. */
	private static final Executor LATER = CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES,
			Thread::startVirtualThread);

	private final Map<ContainerDetails, String> failures = new LinkedHashMap<>();

	private final Deque<Step> steps = new ArrayDeque<>();

	private final HelperCommand.Limit limit;

	private final SecretStore secrets;

	private @Nullable Entries entries;

	private volatile @Nullable HelperCommand output;

	private volatile boolean isClosed;

	DumpFiles(BackupPlan backup, HelperContainer helper, String work, HelperCommand.Limit limit, SecretStore secrets) {
		this.limit = limit;
		this.secrets = secrets;
		for (DumpPlan plan : backup.dumps()) {
			String title = "The dump of " + plan.container().name();
			this.steps.add(new Step(plan.container(),
					() -> new HelperCommand(helper.host(), plan.container().id(), false,
							DumpCommands.words(plan.command()), title),
					(output) -> new PieceFiles(output, plan.dump().tree(),
							title + " has printed nothing: let the command in its label " + Labels.DUMP
									+ " write to standard output")::next));
			String settings = plan.settings();
			if (settings != null) {
				this.steps.add(new Step(plan.container(), () -> helper.open(List.of(settings), "settings"),
						(output) -> new PieceFiles(output, plan.dump().settingsTree(), null)::next));
			}
		}
		// several containers can use one file of SQLite
		Set<String> sources = new HashSet<>();
		for (DatabaseCopy copy : backup.copies()) {
			if (sources.add(copy.source())) {
				this.steps.add(new Step(copy.container(), () -> copy.start(helper, work, backup.mounts()),
						(output) -> new RelocatedTar(output, copy.place().tree(), copy.title())::next));
			}
		}
	}

	/**
	 * Returns the next bytes, or {@code null} after the last file.
	 * @param onAbort runs if a command exceeds its time, and nobody reads
	 */
	byte @Nullable [] next(Runnable onAbort) throws IOException {
		while (!this.steps.isEmpty()) {
			byte[] piece = read(this.steps.element(), onAbort);
			if (this.isClosed) {
				throw new IOException("The backup was given up during its dumps: repeat it");
			}
			if (piece != null) {
				return piece;
			}
			Optional.ofNullable(this.output).ifPresent(HelperCommand::close);
			this.output = null;
			this.entries = null;
			this.steps.remove();
			this.steps.removeIf((step) -> this.failures.containsKey(step.container()));
		}
		return null;
	}

	/** Returns the reason for each container whose database is not saved. */
	Map<ContainerDetails, String> failures() {
		return this.failures;
	}

	private Entries start(Step step, Runnable onAbort) {
		HelperCommand command = step.command().get();
		command.within(this.limit).onAbort(() -> LATER.execute(() -> {
			if (command.equals(this.output)) {
				onAbort.run();
			}
		}));
		this.output = command;
		if (this.isClosed) {
			command.close();
		}
		return step.entries().apply(command);
	}

	private byte @Nullable [] read(Step step, Runnable onAbort) throws IOException {
		try {
			if (this.entries == null) {
				this.entries = start(step, onAbort);
			}
			return this.entries.next();
		}
		catch (IOException | EngineException | DaemonError ex) {
			this.failures.put(step.container(), reasonOf(ex, step.container()));
			return null;
		}
		catch (UncheckedIOException ex) {
			// without its cause, which can quote a secret
			throw new IOException(reasonOf(Objects.requireNonNull(ex.getCause()), step.container()));
		}
	}

	private String reasonOf(Exception failure, ContainerDetails container) {
		return DockerFormat.oneLine(this.secrets.concealer(container.owner(), container.label(Labels.PROJECT))
			.apply(String.valueOf(failure.getMessage())));
	}

	/** Ends the reading of the current command. Any thread may call it. */
	void close() {
		this.isClosed = true;
		HelperCommand command = this.output;
		if (command != null) {
			command.close();
		}
	}

	/** A command, and what turns its output into entries of the archive. */
	private record Step(ContainerDetails container, Supplier<HelperCommand> command,
			Function<InputStream, Entries> entries) {
	}

	private interface Entries {

		byte @Nullable [] next() throws IOException;

	}

}
