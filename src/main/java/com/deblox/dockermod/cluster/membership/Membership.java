package com.deblox.dockermod.cluster.membership;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.docker.DaemonListener;
import com.deblox.dockermod.base.settings.FolderSettings;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.partition.PartitionLostListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;

/**
 * Tracks the members of the cluster, and keeps the mirrored maps correct. All work runs
 * on one thread of this class, because Hazelcast's threads must not block.
 */
public final class Membership
		implements DaemonListener, MembershipListener, ApplicationListener<WebServerInitializedEvent>, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(Membership.class);

	private static final Duration UPDATE_INTERVAL = Duration.ofSeconds(1);

	private static final Duration REPAIR_INTERVAL = Duration.ofMinutes(10);

	/** The delay before a failed repair is retried. */
	private static final Duration AGAIN = Duration.ofSeconds(1);

	/** The time for the changes of a repair to reach the other copies. */
	private static final Duration SETTLING = Duration.ofMillis(500);

	/**
	 * The delays of further repairs after the last change of members. While members join
	 * or merge, one of them can send an event before it knows all listeners. Such an
	 * event is lost without notice.
	 */
	private static final List<Duration> AFTER_JOIN = List.of(Duration.ofSeconds(2), Duration.ofSeconds(5),
			Duration.ofSeconds(30));

	/** In the first seconds after a loss, the members are busy with its partitions. */
	private static final List<Duration> AFTER_LOSS = AFTER_JOIN.subList(1, AFTER_JOIN.size());

	private final HazelcastInstance hazelcast;

	private final Nodes nodes;

	private final NodeRecordPublisher publisher;

	private final HostNotices notices;

	private final MirroredMaps mirrors;

	private final List<Consumer<Set<Member>>> memberListeners = new CopyOnWriteArrayList<>();

	private final List<Runnable> repairListeners = new CopyOnWriteArrayList<>();

	private final AtomicBoolean repairPending = new AtomicBoolean();

	private List<ScheduledFuture<?>> laterRepairs = List.of();

	private final ScheduledExecutorService thread = Executors
		.newSingleThreadScheduledExecutor(Thread.ofPlatform().name("membership").daemon().factory());

	Membership(HazelcastInstance hazelcast, Nodes nodes, NodeRecordPublisher publisher, HostNotices notices) {
		this.hazelcast = hazelcast;
		this.nodes = nodes;
		this.publisher = publisher;
		this.notices = notices;
		this.mirrors = new MirroredMaps(hazelcast);
		maintain(notices.mirror(), (notice) -> false);
		notices.mirror().addListener((key, before, now) -> nodes.notifyListeners());
	}

	/**
	 * Reads a mirrored map again whenever its copy can be wrong.
	 * @param isRemembered whether this node restores an entry that the shared map has
	 * lost
	 * @param restorer corrects the shared map before it is read. It runs on this class's
	 * thread, and may block
	 */
	public <V> void maintain(MirroredMap<V> mirror, Predicate<V> isRemembered, Runnable restorer) {
		this.mirrors.add(mirror, () -> {
			restorer.run();
			mirror.reload(isRemembered);
		});
	}

	public <V> void maintain(MirroredMap<V> mirror, Predicate<V> isRemembered) {
		this.mirrors.add(mirror, () -> mirror.reload(isRemembered));
	}

	/**
	 * Adds a listener for the times at which events of Hazelcast's maps can be missing.
	 * @param listener runs on this class's thread
	 */
	void onRepaired(Runnable listener) {
		this.repairListeners.add(listener);
	}

	/** The listener gets the members each second, on this class's thread. */
	void onMembers(Consumer<Set<Member>> listener) {
		this.memberListeners.add(listener);
	}

	void start() {
		this.nodes.setMembers(this.hazelcast.getCluster().getMembers());
		this.hazelcast.getCluster().addMembershipListener(this);
		this.hazelcast.getPartitionService().addPartitionLostListener((PartitionLostListener) (event) -> repairSoon());
		this.hazelcast.getLifecycleService().addLifecycleListener((event) -> {
			if (event.getState() == LifecycleEvent.LifecycleState.MERGED) {
				// Hazelcast has discarded the maps of this side
				this.mirrors.distrustAll();
				repairAfterChange(AFTER_JOIN);
			}
		});
		this.mirrors.onDigests((digests) -> this.thread.execute(() -> attempt("compare", () -> {
			// two members can each believe that they are the first, and must not answer
			// each other
			if (!Members.of(this.hazelcast).isFirst() && this.mirrors.compare(digests)) {
				repairSoon();
			}
		})));
		this.thread.scheduleWithFixedDelay(() -> attempt("update", this::update), 0, UPDATE_INTERVAL.toMillis(),
				TimeUnit.MILLISECONDS);
		this.thread.scheduleWithFixedDelay(this::repairSoon, REPAIR_INTERVAL.toMillis(), REPAIR_INTERVAL.toMillis(),
				TimeUnit.MILLISECONDS);
	}

	/**
	 * Publishes how current the index of this node's containers is.
	 * @param tracking is called each second, and must not block
	 */
	public void publishTracking(Supplier<TrackingStatus> tracking) {
		this.publisher.setTracking(tracking);
	}

	/**
	 * Publishes the address of this node's web UI.
	 * @param page computes it from the {@code host:port} at which the node serves
	 * clients. Is called each second, and must not block. An empty string means that
	 * there is no web UI
	 */
	public void publishPage(UnaryOperator<String> page) {
		this.publisher.setPage(page);
	}

	/**
	 * Publishes the free space of this node's daemon.
	 * @param disk is called each second, and must not block
	 */
	public void publishDisk(Supplier<@Nullable DiskSpace> disk) {
		this.publisher.setDisk(disk);
	}

	/** Tells the other nodes at once that this node is stopping. */
	public void publishLeaving() {
		this.publisher.setLeaving();
		updateSoon();
	}

	void publishPort(int port) {
		this.publisher.setPort(port);
		updateSoon();
	}

	@Override
	public void onApplicationEvent(WebServerInitializedEvent event) {
		// only the management port's server has a namespace
		if (event.getApplicationContext().getServerNamespace() == null) {
			Environment settings = event.getApplicationContext().getEnvironment();
			publishPort(FolderSettings.isTlsOnly(settings)
					? settings.getProperty("dockermod.tls.port", Integer.class, 2376) : event.getWebServer().getPort());
		}
	}

	@Override
	public void engineUp(DaemonInfo info) {
		updateSoon();
	}

	@Override
	public void engineDown(String why) {
		updateSoon();
	}

	/** Runs on Hazelcast's threads. */
	@Override
	public void memberAdded(MembershipEvent event) {
		this.nodes.setMembers(event.getMembers());
		repairAfterChange(AFTER_JOIN);
	}

	/** Runs on Hazelcast's threads. */
	@Override
	public void memberRemoved(MembershipEvent event) {
		this.nodes.setMembers(event.getMembers());
		repairAfterChange(AFTER_LOSS);
	}

	private void updateSoon() {
		this.thread.execute(() -> attempt("update", this::update));
	}

	private synchronized void repairAfterChange(List<Duration> delays) {
		repairSoon();
		this.laterRepairs.forEach((repair) -> repair.cancel(false));
		this.laterRepairs = delays.stream()
			.<ScheduledFuture<?>>map(
					(delay) -> this.thread.schedule(this::repairSoon, delay.toMillis(), TimeUnit.MILLISECONDS))
			.toList();
	}

	void repairSoon() {
		// a lost member causes one event for each of 271 partitions: one repair is enough
		if (this.repairPending.compareAndSet(false, true)) {
			this.thread.execute(() -> {
				if (!attempt("repair", this::repair)) {
					this.thread.schedule(this::repairSoon, AGAIN.toMillis(), TimeUnit.MILLISECONDS);
				}
			});
		}
	}

	private void update() {
		Set<Member> members = this.hazelcast.getCluster().getMembers();
		this.nodes.setMembers(members);
		this.memberListeners.forEach((listener) -> listener.accept(members));
		this.publisher.publish();
		this.notices.publish();
	}

	private void repair() {
		this.repairPending.set(false);
		this.nodes.setMembers(this.hazelcast.getCluster().getMembers());
		boolean isFirst = Members.of(this.hazelcast).isFirst();
		if (isFirst) {
			this.mirrors.distrustAll();
		}
		this.mirrors.repair();
		update();
		if (isFirst) {
			this.thread.schedule(() -> attempt("compare", this.mirrors::publishDigests), SETTLING.toMillis(),
					TimeUnit.MILLISECONDS);
		}
		this.repairListeners.forEach(Runnable::run);
	}

	/**
	 * Runs the work, and logs an exception, which would otherwise cancel the schedule.
	 * @return {@code false} if the work should be retried
	 */
	private boolean attempt(String verb, Runnable work) {
		try {
			work.run();
			return true;
		}
		catch (RuntimeException ex) {
			boolean isOver = !this.hazelcast.getLifecycleService().isRunning();
			if (!isOver) {
				logger.warn("This node could not {} the shared maps, and will try again: {}", verb, ex.toString());
			}
			return isOver;
		}
	}

	@Override
	public void close() {
		this.thread.shutdownNow();
	}

}
