package com.deblox.dockermod.frontends.doctor;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.linux.FirewallKind;
import com.deblox.dockermod.base.linux.PortProbe;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.membership.TaskHandlers;
import com.deblox.dockermod.core.templates.Templates;
import com.hazelcast.cluster.Address;
import com.hazelcast.core.HazelcastInstance;
import org.jspecify.annotations.Nullable;

/**
 * Examines this node when a node of the cluster asks for it.
 */
final class SelfCheck {

	private final String version;

	private final Nodes nodes;

	private final IdentityGuard identity;

	private final Supplier<@Nullable DaemonInfo> engine;

	private final Templates templates;

	private final HazelcastInstance hazelcast;

	private final Clock clock;

	private final SecurityChecks rights;

	private final FeatureChecks features;

	SelfCheck(String version, Nodes nodes, IdentityGuard identity, Supplier<@Nullable DaemonInfo> engine,
			Templates templates, HazelcastInstance hazelcast, Clock clock, SecurityChecks rights,
			FeatureChecks features) {
		this.version = version;
		this.nodes = nodes;
		this.identity = identity;
		this.engine = engine;
		this.templates = templates;
		this.hazelcast = hazelcast;
		this.clock = clock;
		this.rights = rights;
		this.features = features;
	}

	void open(TaskHandlers handlers) {
		handlers.register(NodeReport.Task.Reporter.class, this::examine);
	}

	/** Blocks until every other node has answered, or the connection times out. */
	NodeReport examine() {
		long start = System.nanoTime();
		Address member = this.hazelcast.getCluster().getLocalMember().getAddress();
		DaemonInfo engine = this.engine.get();
		TemplateDigests digests = TemplateDigests.of(this.templates);
		CompletableFuture<List<String>> overlays = CompletableFuture.supplyAsync(this.features.overlays(),
				Thread::startVirtualThread);
		CompletableFuture<Map<String, String>> signIn = CompletableFuture.supplyAsync(this.rights.signIn(),
				Thread::startVirtualThread);
		CompletableFuture<String> compose = CompletableFuture.supplyAsync(this.features.compose(),
				Thread::startVirtualThread);
		Map<String, String> unreachable = PortProbe.failures(others());
		// the clock must be read after all waits
		List<String> overlayProblems = overlays.join();
		Map<String, String> provider = signIn.join();
		String composeProblem = compose.join();
		return new NodeReport(this.nodes.self().value(), member.getHost() + ":" + member.getPort(), this.version,
				(engine != null) ? engine.id() : "", conflict(), this.clock.instant(),
				Duration.ofNanos(System.nanoTime() - start), digests.byName(), digests.unreadable(), unreachable,
				this.rights.sharesRoot().getAsBoolean(), this.rights.openTo().get(), overlayProblems, provider,
				this.rights.tls().get(), FirewallKind.ofThisHost(), composeProblem);
	}

	private Map<String, String> others() {
		Map<String, String> others = new TreeMap<>();
		for (Node node : this.nodes.all()) {
			if (!node.name().equals(this.nodes.self()) && !node.isLost()) {
				others.put(node.name().value(), this.nodes.streamAddress(node.name()));
			}
		}
		return others;
	}

	private String conflict() {
		try {
			this.identity.check();
			return "";
		}
		catch (EngineException ex) {
			return ex.getMessage();
		}
	}

	/**
	 * Examines whether this host has what features need.
	 *
	 * @param overlays the problems of networks that span hosts
	 * @param compose why the host cannot deploy, or an empty text
	 */
	record FeatureChecks(Supplier<List<String>> overlays, Supplier<String> compose) {

	}

	/**
	 * Examines who gets rights on this host.
	 *
	 * @param sharesRoot whether root in the containers of users is root on this host
	 * @param openTo the programs that can use this node without Docker's rights
	 * @param signIn examines the OIDC provider
	 * @param tls why clients cannot use TLS, or an empty text
	 */
	record SecurityChecks(BooleanSupplier sharesRoot, Supplier<Map<String, String>> openTo,
			Supplier<Map<String, String>> signIn, Supplier<String> tls) {
	}

}
