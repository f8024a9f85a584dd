package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.base.storage.StateFiles;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.cluster.membership.HostNotice;
import com.deblox.dockermod.cluster.membership.HostNotices;
import com.deblox.dockermod.core.traffic.Departures;
import com.deblox.dockermod.features.names.NameServerProcess;
import com.deblox.dockermod.features.names.NameTable;
import com.deblox.dockermod.features.names.NameTableFormat;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the table of the name server up to date, and watches its process. The table stays
 * when the node stops. Thread-safe.
 */
final class NamePublisher implements SpreadNames, Departures.Listener, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(NamePublisher.class);

	/** Some changes send no signal, such as the end of a neighbour's silence. */
	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private static final Duration FIRST_START = Duration.ofSeconds(9);

	private final NameTables tables;

	private final HostNotices notices;

	private final DurableFile file;

	private final NameServerProcess process;

	private final BackgroundTask task = BackgroundTask.of("names", this::watch);

	/** Signals the end of each look at the process. */
	private final ChangeSignal watched = new ChangeSignal();

	private final Set<String> reloading = ConcurrentHashMap.newKeySet();

	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

	private final NameTable withoutNode;

	private volatile boolean isKnown;

	private volatile @Nullable KernelState kernelState;

	private volatile NameTable table = NameTable.NONE;

	private volatile boolean isWritten;

	private boolean isOnDisk;

	private volatile boolean answers;

	private volatile @Nullable String failure;

	NamePublisher(NameTables tables, StateFiles files, HostNotices notices) {
		this.tables = tables;
		this.notices = notices;
		DurableFile folder = files.inState("names");
		// even a node that stores nothing else must find its name server again
		if (!folder.isStored()) {
			folder = new DurableFile(Path.of(System.getProperty("user.home"), ".dockermod-names"));
		}
		this.file = folder.resolve(NameServerProcess.TABLE);
		this.process = new NameServerProcess(Objects.requireNonNull(folder.path()).toAbsolutePath());
		this.withoutNode = read(this.file).withoutNode(NameTable.readDevices());
	}

	private static NameTable read(DurableFile file) {
		try {
			return NameTableFormat.read(file.read());
		}
		catch (IOException ex) {
			return NameTable.NONE;
		}
	}

	void start() {
		this.task.startIdle();
	}

	/** Publishes the names of these networks. The first one waits for the process. */
	void serve(KernelState kernelState) {
		KernelState before = this.kernelState;
		this.kernelState = kernelState;
		publish();
		boolean wasUnused = before == null || before.networks().isEmpty();
		if (wasUnused && !kernelState.networks().isEmpty()) {
			this.task.wake();
			this.watched.await(() -> this.answers || this.failure != null, FIRST_START);
		}
	}

	/** Returns why names do not resolve, with the remedy after the last colon. */
	@Nullable String failure() {
		return this.failure;
	}

	/** Returns the table, after it has written all changes. */
	synchronized NameTable publish() {
		KernelState kernelState = this.kernelState;
		if (kernelState == null) {
			return this.table;
		}
		// a device can belong to a container that this node does not know yet
		Set<String> devices = isCurrent() ? NameTable.readDevices() : this.table.devices();
		NameTable now = kernelState.networks().isEmpty() ? NameTable.NONE
				: this.tables.build(kernelState, this.reloading, devices);
		if (!this.isWritten || !now.equals(this.table)) {
			this.table = now;
			write(false);
			this.isKnown = true;
			this.listeners.forEach(Runnable::run);
		}
		return now;
	}

	private boolean isCurrent() {
		return this.tables.local().followsDaemon();
	}

	/** Most writes must be quick, because a start waits for them. */
	private void write(boolean toDisk) {
		try {
			if (this.table.networks().isEmpty()) {
				this.file.delete();
			}
			else if (toDisk) {
				this.file.writeToDisk(NameTableFormat.write(this.table));
			}
			else {
				this.file.write(NameTableFormat.write(this.table));
				// the process compares this time, and the kernel's is too coarse
				Files.setLastModifiedTime(path(), FileTime.from(Instant.now()));
			}
			this.isWritten = true;
			this.isOnDisk = toDisk;
		}
		catch (IOException ex) {
			// the node reports each file that it cannot write
			logger.debug("The name server has an old table: {}", ex.toString());
			this.isWritten = false;
		}
	}

	private void watch() {
		try {
			if (!Files.exists(path())) {
				this.isWritten = false;
			}
			if (publish().networks().isEmpty()) {
				this.answers = false;
				clearFailure();
				return;
			}
			this.task.wakeAfter(INTERVAL);
			keepAlive();
		}
		finally {
			this.watched.send();
		}
		synchronized (this) {
			if (this.isWritten && !this.isOnDisk) {
				write(true);
			}
		}
	}

	private void keepAlive() {
		String reason = "";
		try {
			this.answers = this.process.keepAlive(this.isWritten && isCurrent());
		}
		catch (IOException ex) {
			this.answers = false;
			reason = " (" + ex + ")";
		}
		if (this.answers) {
			clearFailure();
		}
		else {
			this.failure = "its name server does not answer" + reason + ": " + this.process.remedy();
			this.notices
				.set(HostNotice.Kind.NAME_SERVER_DOWN,
						"The name server of " + this.tables.directory().self() + " does not answer" + reason
								+ ", so its containers cannot resolve the names in spread networks",
						this.process.remedy());
		}
	}

	private void clearFailure() {
		this.failure = null;
		this.notices.clear(HostNotice.Kind.NAME_SERVER_DOWN);
	}

	private Path path() {
		return Objects.requireNonNull(this.file.path());
	}

	@Override
	public @Nullable NameTable table() {
		return this.isKnown ? this.table : null;
	}

	@Override
	public NameTable tableWithoutNode() {
		return this.withoutNode;
	}

	@Override
	public void addListener(Runnable listener) {
		this.listeners.add(listener);
	}

	@Override
	public <T> T whileReloading(String container, Supplier<T> work) {
		this.reloading.add(container);
		try {
			publish();
			return work.get();
		}
		finally {
			this.reloading.remove(container);
			publish();
		}
	}

	@Override
	public boolean leaving(List<String> ids) {
		publish();
		return ids.stream().anyMatch(this.tables.local()::has);
	}

	@Override
	public void staying(List<String> ids) {
		publish();
	}

	@Override
	public void close() {
		this.task.closeWithoutInterrupt();
	}

}
