package com.deblox.dockermod.features.proxies;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.docker.EventListener;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.traffic.Departures;
import com.deblox.dockermod.features.names.NameTable;
import com.deblox.dockermod.features.problems.OwnProblems;
import com.deblox.dockermod.features.problems.Problem;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Gives each running container of this host a {@link ProxyWatch}, stores what the proxies
 * have looked up, and reports those that keep old addresses. Thread-safe.
 */
final class ProxyFollower implements Departures.Listener, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(ProxyFollower.class);

	/** A deploy restarts a proxy by itself, and a reload can succeed at its next try. */
	private static final Duration GRACE = Duration.ofSeconds(5);

	/** The events of a project's start come close together, and share one list. */
	private static final Duration BURST = Duration.ofMillis(300);

	private static final Duration PAUSE = Duration.ofMillis(20);

	private final NodeName self;

	private final ProxyRepair repair;

	private final OwnProblems problems;

	private final DurableFile file;

	private final BridgeNames bridges;

	private final BackgroundTask task = BackgroundTask.of("proxies", this::run).retryAfterPause(GRACE);

	private final Map<String, ProxyWatch> watches = new ConcurrentSkipListMap<>();

	private List<ProxyState> stored;

	/** The answers before this node started, until each container has its watch. */
	private @Nullable AddressBook withoutNode;

	ProxyFollower(NodeName self, ProxyRepair repair, EngineClient daemon, OwnProblems problems, DurableFile file) {
		this.self = self;
		this.repair = repair;
		this.problems = problems;
		this.file = file;
		this.bridges = new BridgeNames(daemon, () -> this.task.wakeAfter(BURST));
		this.stored = load(file);
		this.withoutNode = new AddressBook(repair.names().tableWithoutNode(), List.of());
	}

	EventListener events() {
		return this.bridges;
	}

	void start() {
		this.repair.names().addListener(this.task::wake);
		this.task.start();
	}

	Set<String> lookedUp() {
		return this.watches.values().stream().flatMap(ProxyWatch::lookedUp).collect(Collectors.toSet());
	}

	private static List<ProxyState> load(DurableFile file) {
		try {
			return file.read()
				.stream()
				.map((line) -> Objects.requireNonNull(JsonMapper.shared().readValue(line, ProxyState.class)))
				.toList();
		}
		catch (IOException | RuntimeException ex) {
			logger.warn("{} cannot be read, so a proxy can keep old addresses unnoticed: {}", file, ex.toString());
			return List.of();
		}
	}

	private void run() {
		NameTable table = this.repair.names().table();
		if (table != null) {
			this.bridges.refresh(table.networks().stream().map(NameTable.Network::name).collect(Collectors.toSet()));
			distribute(true);
			report();
		}
	}

	/**
	 * Tells each watch the present addresses.
	 * @param knowsBridges whether the single-host networks have been read
	 */
	private synchronized void distribute(boolean knowsBridges) {
		NameTable table = this.repair.names().table();
		AddressBook before = this.withoutNode;
		if (table == null || (before != null && !knowsBridges)) {
			return;
		}
		AddressBook book = new AddressBook(table, this.bridges.all());
		Set<String> running = book.containers();
		for (String id : List.copyOf(this.watches.keySet())) {
			if (!running.contains(id)) {
				Objects.requireNonNull(this.watches.remove(id)).close();
			}
		}
		for (String id : running) {
			Map<String, Set<String>> now = book.of(id);
			this.watches
				.computeIfAbsent(id,
						(key) -> (before != null) ? resume(id, before.of(id), now)
								: watch(ProxyState.right(id, Set.of(), Map.of()), now))
				.update(now);
		}
		this.withoutNode = null;
	}

	/** Watches a container that has run before this node started. */
	private ProxyWatch resume(String id, Map<String, Set<String>> before, Map<String, Set<String>> now) {
		return watch(this.stored.stream()
			.filter((state) -> state.container().equals(id))
			.findFirst()
			.orElseGet(() -> ProxyState.right(id, Set.of(), Map.of())), before.isEmpty() ? now : before);
	}

	private ProxyWatch watch(ProxyState state, Map<String, Set<String>> seen) {
		return new ProxyWatch(state, seen, this.repair, this.task::wake);
	}

	private void report() {
		List<ProxyState> states = this.watches.values()
			.stream()
			.map(ProxyWatch::state)
			.filter((state) -> !state.addresses().isEmpty())
			.toList();
		List<Problem> found = new ArrayList<>();
		for (ProxyState state : states.stream().filter(ProxyState::isStale).toList()) {
			ContainerEntry container = this.repair.index().on(this.self, state.container());
			if (container != null
					&& state.since() + GRACE.toSeconds() <= this.repair.clock().instant().getEpochSecond()) {
				found.add(Problem.of(Problem.Kind.STALE_PROXY, container, state.since(), 0, state.fault(), ""));
			}
		}
		this.problems.report(Problem.Kind.STALE_PROXY, found);
		if (!states.equals(this.stored)) {
			this.stored = states;
			try {
				this.file.write(states.stream().map(JsonMapper.shared()::writeValueAsString).toList());
			}
			catch (IOException ex) {
				logger.debug("{} is written later: {}", this.file, ex.toString());
			}
		}
	}

	/**
	 * Reloads the proxies before the containers stop. The table has left them out
	 * already, because its listener came first.
	 */
	@Override
	public boolean leaving(List<String> ids) throws InterruptedException {
		distribute(false);
		Deadline deadline = Deadline.in(Departures.PATIENCE);
		while (!deadline.isExpired() && !this.watches.values().stream().allMatch(ProxyWatch::isSettled)) {
			Thread.sleep(PAUSE);
		}
		// the hosts of the containers ask for the drain time
		return false;
	}

	@Override
	public void close() {
		this.task.closeWithoutInterrupt();
		this.watches.values().forEach(ProxyWatch::close);
	}

}
