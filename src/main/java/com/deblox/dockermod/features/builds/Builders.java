package com.deblox.dockermod.features.builds;

import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.linux.FirewallKind;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.core.rights.UserImageNames;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * The builders of this host. One starts when its user needs it, and stops when it has
 * been idle. Thread-safe.
 */
final class Builders implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(Builders.class);

	/**
	 * A failure is remembered this long, because all connections of a build must go to
	 * the same other host.
	 */
	private static final Duration FAILURE_KEPT = Duration.ofSeconds(20);

	/** A builder makes room for another one only if its user is not about to use it. */
	private static final Duration IDLE_FOR_ROOM = Duration.ofSeconds(20);

	private static final Duration WAIT = Duration.ofMinutes(10);

	private static final Path ROOT = Path.of("/");

	private final BuildersProperties settings;

	private final UserImageNames names;

	private final Function<InetAddress, RegistryMirror> mirrors;

	private final Map<String, Builder> running = new ConcurrentHashMap<>();

	private final Map<String, Failure> failures = new ConcurrentHashMap<>();

	/** Builders start and stop one after the other, since they share their network. */
	private final ReentrantLock lock = new ReentrantLock();

	private volatile @Nullable BackgroundTask sweep;

	Builders(BuildersProperties settings, UserImageNames names, Function<InetAddress, RegistryMirror> mirrors) {
		this.settings = settings;
		this.names = names;
		this.mirrors = mirrors;
	}

	/**
	 * Returns the builder of a user, and starts it if necessary.
	 * @throws EngineException if this host cannot run it now
	 */
	Builder of(Caller caller, BuildHost host) {
		Builder builder = this.running.get(caller.name());
		if (builder == null || !builder.isRunning()) {
			builder = locked(() -> startUnlessRunning(caller.name(), host));
		}
		builder.usedBy(caller);
		return builder;
	}

	boolean runsFor(Caller caller) {
		Builder builder = this.running.get(caller.name());
		return builder != null && builder.isRunning();
	}

	/**
	 * Tests a builder. If none runs, it starts one without a user, and stops it.
	 * @return what builds would lack on this host
	 * @throws EngineException if this host cannot run builders
	 */
	List<Finding> tryOut(BuildHost host) {
		if (this.settings.perHost() == 0) {
			return List.of();
		}
		NodeName self = host.self();
		Builder builder = this.running.values().stream().filter(Builder::isRunning).findFirst().orElse(null);
		boolean isCutOff = (builder != null) ? builder.isCutOffFromNode(host) : locked(() -> isNewOneCutOff(host));
		List<Finding> findings = new ArrayList<>(new HostAuthorities(ROOT).findings(self));
		findings.addAll(new DaemonProxies(host.client().info(), System.getenv()).findings(self));
		if (isCutOff) {
			findings.add(Finding.warning("builds", self.value(),
					"The builders of " + self + " cannot connect to their node",
					"Builds of users there can wait 30 s at each FROM, and do not find the images of the cluster.",
					"on " + self + ": " + BuilderPorts.RULE.remedy(FirewallKind.ofThisHost())));
		}
		return findings;
	}

	private boolean isNewOneCutOff(BuildHost host) {
		BuilderContainer containers = new BuilderContainer(host, this.settings);
		try (Builder builder = start("", containers)) {
			boolean isCutOff = builder.isCutOffFromNode(host);
			containers.remove(builder.id());
			return isCutOff;
		}
		finally {
			stopIdle(containers);
		}
	}

	private Builder startUnlessRunning(String user, BuildHost host) {
		this.running.values().removeIf((builder) -> !builder.isRunning());
		this.failures.values().removeIf((failure) -> failure.end().isExpired());
		Builder builder = this.running.get(user);
		Failure failure = this.failures.get(user);
		if (builder != null) {
			return builder;
		}
		if (failure != null) {
			throw host.failure(failure.reason());
		}
		try {
			makeRoom(host);
			builder = start(user, new BuilderContainer(host, this.settings));
			this.running.put(user, builder);
			return builder;
		}
		catch (EngineException ex) {
			logger.info("The builder of {} cannot run on this host: {}", user, ex.getMessage());
			this.failures.put(user, new Failure(ex.getMessage(), Deadline.in(FAILURE_KEPT)));
			throw ex;
		}
	}

	private void makeRoom(BuildHost host) {
		if (this.running.size() >= this.settings.perHost()) {
			this.running.values()
				.stream()
				.filter((builder) -> builder.idleTime().compareTo(IDLE_FOR_ROOM) > 0)
				.max(Comparator.comparing(Builder::idleTime))
				.orElseThrow(() -> host.failure("it runs " + this.running.size()
						+ " builders, the most that dockermod.builders.per-host allows: try it again later"))
				.close();
		}
	}

	private Builder start(String user, BuilderContainer containers) {
		containers.ensureImage();
		if (this.sweep == null) {
			this.sweep = BackgroundTask.of("builders", () -> locked(() -> stopIdle(containers)))
				.every(Duration.ofSeconds(1))
				.onFailure((ex) -> logger.debug("This node could not clean up after its builders: {}", ex.toString()))
				.startIdle();
		}
		JsonNode info = containers.host().client().info();
		DaemonProxies proxies = new DaemonProxies(info, System.getenv());
		RegistryMirror mirror = this.mirrors.apply(BuilderContainer.gatewayOf(containers.ensureNetwork()));
		ProxyRelay relay = null;
		try {
			BuildKitConfig config = new BuildKitConfig(info, this.names.registries(),
					new HostAuthorities(ROOT).byRegistry(), mirror.address(), this.settings.cache().toBytes());
			ProxyRelay.Upstream upstream = proxies.upstream();
			relay = (upstream != null) ? new ProxyRelay(upstream, config.knownHosts(), mirror.host()) : null;
			return Builder.start(containers, user, mirror, relay,
					config.environment(proxies.variables((relay != null) ? relay.address() : null)));
		}
		catch (RuntimeException ex) {
			mirror.close();
			if (relay != null) {
				relay.close();
			}
			throw ex;
		}
	}

	/** Returns whether this host has nothing left of builders, except their caches. */
	private boolean stopIdle(BuilderContainer containers) {
		this.running.values()
			.stream()
			.filter((builder) -> builder.idleTime().compareTo(this.settings.idleTime()) > 0)
			.forEach(Builder::close);
		this.running.values().removeIf((builder) -> !builder.isRunning());
		boolean isClean = this.running.isEmpty() && containers.removeNetwork();
		BackgroundTask sweep = this.sweep;
		if (isClean && sweep != null) {
			sweep.closeWithoutInterrupt();
			this.sweep = null;
		}
		return isClean;
	}

	private <T> T locked(Supplier<T> action) {
		try {
			if (!this.lock.tryLock(WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
				throw new EngineException(ErrorCode.BUSY, null,
						"another builder is still starting: try it again later");
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw EngineException.stopping();
		}
		try {
			return action.get();
		}
		finally {
			this.lock.unlock();
		}
	}

	@Override
	public void close() {
		BackgroundTask sweep = this.sweep;
		if (sweep != null) {
			sweep.close();
		}
		this.running.values().forEach(Builder::close);
	}

	private record Failure(String reason, Deadline end) {
	}

}
