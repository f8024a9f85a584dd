package com.deblox.dockermod.features.ingress.proxy;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.TestClock;
import com.deblox.dockermod.features.ingress.probes.ProtocolProbe;
import com.deblox.dockermod.features.ingress.replicas.LocalReplicas;
import com.deblox.dockermod.features.ingress.sites.Replica;
import com.deblox.dockermod.features.ingress.sites.Site;
import com.deblox.dockermod.features.ingress.sites.SiteAddress;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class RoutesTests {

	private static final SiteAddress SHOP = new SiteAddress("shop.test", "");

	private final Set<String> silent = new HashSet<>();

	private final Set<String> leaving = new HashSet<>();

	private final List<String> probed = new CopyOnWriteArrayList<>();

	private final TestClock clock = new TestClock();

	private final Routes routes = new Routes(new NodeName("a"), new ReplicaProbes(
			(target) -> this.probed.add(target) && !this.silent.contains(target),
			new ReplicaProtocols(
					(replica) -> Stream.of("https", ProtocolProbe.SILENCE).filter(replica.id()::equals).findFirst()),
			this.clock), this.leaving::contains, (node) -> !node.equals("lost"), new HashMap<>(), this.clock);

	@Test
	void onlyReadyReplicasInTheNetworksOfThisHostAreTargets() {
		assertThat(choose(replica("local", "a", "", true), replica("far", "b", "net", true),
				replica("apart", "b", "", true), replica("other", "b", "missing", true),
				replica("starting", "a", "net", false), replica("gateway", "b", "net", true)))
			.containsExactly("far:80", "local:80");
		assertThat(this.probed).containsExactlyInAnyOrder("far:80", "local:80");
	}

	@Test
	void replicaWithAnotherProtocolIsNoTarget() {
		await().untilAsserted(() -> {
			assertThat(choose(replica("old", "a", "", true), replica("https", "a", "", true)))
				.containsExactly("old:80");
			assertThat(this.routes.probes().mismatches().get("https")).contains("speaks https, and not http");
		});
		assertThat(this.routes.probes().workingIds()).containsExactly("old");
	}

	@Test
	void replicaThatAnswersNoRequestStaysATargetAndBecomesAProblem() {
		Replica replica = replica(ProtocolProbe.SILENCE, "a", "", true);
		await().untilAsserted(() -> {
			choose(replica);
			assertThat(this.routes.probes().works(replica)).isTrue();
		});
		assertThat(this.routes.problemOf(replica)).isEmpty();
		this.clock.goOn(Duration.ofMinutes(1));
		choose(replica);
		assertThat(this.routes.problemOf(replica).orElseThrow().fix()).contains("answers no request");
	}

	@Test
	void leavingReplicaServesUntilAnotherOneAnswers() {
		Replica[] both = { replica("old", "a", "", true), replica("new", "a", "", true) };
		this.leaving.add("old");
		this.silent.add("new:80");
		assertThat(choose(both)).containsExactly("old:80");
		this.silent.clear();
		assertThat(choose(both)).containsExactly("new:80");
	}

	@Test
	void oneProbeForEachHostFindsAllReplicasOfADeadOne() {
		Replica[] all = { replica("one", "a", "net", true), replica("two", "b", "net", true),
				replica("three", "b", "net", true) };
		choose(all);
		this.probed.clear();
		assertThat(choose(all)).hasSize(3);
		assertThat(this.probed).hasSize(2);
		this.silent.addAll(List.of("two:80", "three:80"));
		assertThat(choose(all)).containsExactly("one:80");
		assertThat(this.routes.problemOf(all[1])).isEmpty();
		this.clock.goOn(Duration.ofMinutes(1));
		assertThat(this.routes.problemOf(all[1]).orElseThrow().what())
			.isEqualTo("a cannot reach shop/web on b at port 80");
	}

	@Test
	void silentReplicaOfALostNodeIsNoTargetAndItsSiteBecomesAProblem() {
		Replica replica = replica("one", "lost", "net", true);
		Site site = Site.allOf(Stream.of(replica)).getFirst();
		assertThat(choose(replica)).containsExactly("one:80");
		this.silent.add("one:80");
		assertThat(choose(replica)).isEmpty();
		assertThat(this.routes.outageOf(site)).isEmpty();
		this.clock.goOn(Duration.ofMinutes(1));
		assertThat(this.routes.outageOf(site).orElseThrow().what()).isEqualTo("it has no ready replica");
		this.silent.clear();
		choose(replica);
		assertThat(this.routes.outageOf(site)).isEmpty();
	}

	private List<String> choose(Replica... replicas) {
		return this.routes
			.choose(Site.allOf(Stream.of(replicas)),
					new LocalReplicas.Snapshot(List.of(), List.of(), Set.of("net"), Set.of("gateway"), 0))
			.getOrDefault(SHOP, List.of())
			.stream()
			.map(Replica::target)
			.toList();
	}

	private static Replica replica(String id, String node, String overlay, boolean ready) {
		return new Replica(id, node, "", "shop", "web", SHOP, 1, new Replica.Endpoint("default", overlay, id, 80, null),
				ready, null, null, null);
	}

}
