package com.deblox.dockermod.features.ingress;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.traffic.SiteRoutes;
import com.deblox.dockermod.features.ingress.checks.SitePlans;
import com.deblox.dockermod.features.ingress.checks.SiteTraffic;
import com.deblox.dockermod.features.ingress.sites.Grant;
import com.deblox.dockermod.features.ingress.sites.IngressException;
import com.deblox.dockermod.features.ingress.sites.Replica;
import com.deblox.dockermod.features.ingress.sites.Site;
import com.deblox.dockermod.features.ingress.sites.SiteAddress;
import com.deblox.dockermod.features.ingress.sites.SiteCertificate;
import com.deblox.dockermod.features.ingress.store.IngressEntry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.BDDMockito.willReturn;
import static org.mockito.Mockito.mock;

/** Tests who gets a domain, and when it gets a certificate. */
class SitesTests extends AbstractSitesTests {

	private static final String SMALL = "{\"compress\": {}}";

	@Test
	void renamedHostTakesOnlyItsOwnRoleAlong() {
		NodeName self = this.node.nodes.self();
		this.store.removeHost(self);
		this.store.addHosts(List.of(new NodeName("former"), new NodeName("other")), null);
		this.store.followRename(
				(name, second) -> (name.value().equals("former") && second == this.clock.instant().getEpochSecond())
						? self : name);
		assertThat(this.store.hosts()).containsExactly(self, new NodeName("other"));
	}

	@Test
	void firstProjectKeepsItsAddress() {
		publish(replica("", "late", SHOP, 2), replica("", "shop", SHOP, 1), replica("", "late", SHOP + "/api", 2));
		assertThat(serving()).containsExactly("shop", "late");
		assertThat(problems()).contains("late/web gets no requests, because shop/web has the address");
	}

	@Test
	void onlyTheClosestGrantCounts() {
		publish(replica("ada", "adas", SHOP, 1), replica("bob", "bobs", SHOP, 2),
				replica("ada", "apex", "example.test", 1), replica("ada", "alike", "a.myexample.test", 1));
		assertThat(serving()).isEmpty();
		this.store.putGrant("*.example.test", "ada");
		assertThat(serving()).containsExactly("adas");
		this.store.putGrant(SHOP, "bob");
		assertThat(serving()).containsExactly("bobs");
	}

	@Test
	void userGetsAPathOfTheAdministratorsDomainOnlyWithItsExactGrant() {
		publish(replica("", "hidden", SHOP, 2), replica("ada", "hidden", SHOP, 1),
				replica("ada", "login", SHOP + "/login", 1));
		this.store.putGrant("*.example.test", "ada");
		assertThat(serving()).containsExactly("hidden");
		assertThat(problems()).contains("the administrators use its domain");
		this.store.putGrant(SHOP, "ada");
		assertThat(serving()).containsExactly("hidden", "login");
		assertThat(this.sites.all()).extracting(Site::owner).containsExactly("", "ada");
		assertThat(problems()).contains("another owner has the address");
	}

	@Test
	void certificateIsRenewedAfterTwoThirdsAndStaysIfThatFails() throws InterruptedException {
		assertThat(ordersAfter(Duration.ZERO)).isOne();
		SiteCertificate first = this.store.certificate(SHOP);
		assertThat(ordersAfter(Duration.ofDays(58))).isOne();
		this.issuer.failure = new IngressException("refused", "wait");
		assertThat(ordersAfter(Duration.ofDays(2))).isEqualTo(2);
		assertThat(this.store.certificate(SHOP)).isEqualTo(first);
		assertThat(problems()).contains("refused");
		this.issuer.failure = null;
		assertThat(ordersAfter(Duration.ofMinutes(5))).isEqualTo(3);
		assertThat(this.store.certificate(SHOP)).isNotEqualTo(first);
		assertThat(problems()).isEmpty();
	}

	@Slow
	@Test
	void replaceKeysKeepsTheContactAndRenewsEachCertificateOnce() throws InterruptedException {
		publish(replica("", "shop", SHOP, 1), replica("", "wiki", "wiki.internal", 1));
		this.store.addHosts(List.of(), "ops@example.test");
		assertThat(ordersAfter(Duration.ZERO)).isOne();
		IngressEntry.Account before = Objects.requireNonNull(this.store.account());
		List<SiteCertificate> old = this.store.certificatesFor(Stream.of());
		this.store.replaceKeys();
		assertThat(this.store.certificatesFor(Stream.of())).isEqualTo(old);
		assertThat(ordersAfter(Duration.ZERO)).isEqualTo(2);
		assertThat(ordersAfter(Duration.ofHours(1))).isEqualTo(2);
		assertThat(this.store.certificatesFor(Stream.of())).hasSize(2).doesNotContainAnyElementsOf(old);
		IngressEntry.Account after = Objects.requireNonNull(this.store.account());
		assertThat(after.email()).isEqualTo("ops@example.test");
		assertThat(after.privateKey()).isNotEqualTo(before.privateKey());
	}

	@Test
	void failedOrdersStayBelowFiveAnHourAndWaitAsTheCaSays() throws InterruptedException {
		this.issuer.failure = new IngressException("refused", "wait");
		for (int minute = 0; minute < 60; minute++) {
			ordersAfter(Duration.ofMinutes(1));
		}
		assertThat(this.issuer.orders).isEqualTo(4);
		this.issuer.failure = new IngressException("too many", "wait", this.clock.instant().plus(Duration.ofDays(3)));
		assertThat(ordersAfter(Duration.ofDays(1))).isEqualTo(5);
		assertThat(ordersAfter(Duration.ofDays(1))).isEqualTo(5);
	}

	@Test
	void ownCertificateWarnsNearItsEndAndIsReplacedAfterIt() throws InterruptedException {
		this.store.putOwn("*.example.test",
				IngressBeans.certificate(SiteCertificate.OWN, "*.example.test", this.clock.instant()));
		assertThat(this.store.certificate("deep." + SHOP)).isNull();
		assertThat(ordersAfter(Duration.ofDays(80))).isZero();
		assertThat(problems()).contains("certificates add");
		assertThat(ordersAfter(Duration.ofDays(10))).isOne();
		assertThat(problems()).isEmpty();
	}

	@Test
	void grantWhenItHasHadTooManyDomainsGetsNoOrder() throws InterruptedException {
		this.store.putGrant("*.example.test", "ada");
		IntStream.range(0, Grant.MOST_DOMAINS)
			.forEach((i) -> this.store.putAttempt("n" + i + ".example.test",
					new IngressEntry.Attempt(1, 0, null, null)));
		publish(replica("ada", "shop", SHOP, 1));
		assertThat(ordersAfter(Duration.ZERO)).isZero();
		assertThat(problems()).contains("100 domains");
		publish(replica("", "shop", SHOP, 1));
		assertThat(ordersAfter(Duration.ZERO)).isOne();
	}

	@Test
	void middlewareThatIsUnknownOrBrokenIsAProblemAndAnObstacle() {
		publish(guarded(new Replica.Guard(List.of("small"), true)));
		assertThat(List.of(problems(), obstacles())).allMatch((text) -> text.contains("has no middleware small"));
		this.store.putMiddleware("small", "{\"fromLaterVersion\": {}}");
		assertThat(List.of(problems(), obstacles()))
			.allMatch((text) -> text.contains("cannot use the middleware small"));
		this.store.putMiddleware("small", SMALL);
		assertThat(problems() + obstacles()).isEmpty();
	}

	@Test
	void replicaOfAStoredReportWithoutGuardsGetsNoRequestsOnceThereAreMiddlewares() {
		publish(guarded(null));
		assertThat(this.sites.all().getFirst().replicas()).allMatch(Replica::canServe);
		this.store.putMiddleware("small", SMALL);
		assertThat(this.sites.all().getFirst().replicas()).noneMatch(Replica::canServe);
		assertThat(problems()).contains("the last report of node1 does not say whether it has a password");
	}

	@Test
	void deployLearnsWhetherAnIngressHostReachesItsContainers() {
		SitePlans plans = new SitePlans(this.store, this.sites);
		Deadline now = Deadline.in(Duration.ZERO);
		this.store.publish(
				new IngressEntry.Report("node1", List.of(), true, List.of(), List.of("old"), null, null, null, null));
		assertThat(plans.awaitRequests(List.of("new"), now).orElseThrow()).contains("node1 cannot connect",
				"dockermod.port");
		assertThat(plans.awaitRequests(List.of("new", "old"), now)).isEmpty();
		this.store.publish(new IngressEntry.Report("node1", List.of(), true, List.of(), null, null, null, null, null));
		assertThat(plans.awaitRequests(List.of("new"), now)).isEmpty();
		this.store
			.publish(new IngressEntry.Report("node1", List.of(), false, List.of(), List.of(), null, null, null, null));
		assertThat(plans.awaitRequests(List.of("new"), now).orElseThrow()).contains("no ingress host is serving");
	}

	@Test
	void ingressHostThatIsNoNodeIsAProblemUntilItIsRemoved() {
		this.store.addHosts(List.of(new NodeName("gone")), null);
		assertThat(problems()).contains("it is no node of the cluster", "'dockermod ingress remove gone'");
		this.store.removeHost(new NodeName("gone"));
		assertThat(problems()).isEmpty();
	}

	@Test
	void exactCertificateComesBeforeANewerWildcardUntilItEnds() {
		SiteCertificate exact = IngressBeans.certificate(SiteCertificate.OWN, SHOP, this.clock.instant());
		this.store.putOwn(SHOP, exact);
		this.clock.goOn(Duration.ofDays(60));
		SiteCertificate wildcard = IngressBeans.certificate(SiteCertificate.OWN, "*.example.test",
				this.clock.instant());
		this.store.putOwn("*.example.test", wildcard);
		assertThat(this.store.certificate(SHOP)).isEqualTo(exact);
		this.clock.goOn(Duration.ofDays(60));
		assertThat(this.store.certificate(SHOP)).isEqualTo(wildcard);
	}

	@Test
	void replacementOfACertificateNamesTheDomainsThatItWouldDrop() {
		SiteCertificate next = IngressBeans.certificate(SiteCertificate.OWN, "example.test", this.clock.instant());
		this.store.putOwn("example.test", new SiteCertificate(SiteCertificate.OWN,
				List.of("example.test", SHOP, "unused.test"), next.begin(), next.end(), next.chain(), next.key()));
		assertThatThrownBy(() -> this.store.checkReplacement(next.names(), this.sites.domains()))
			.hasMessageContaining("does not cover " + SHOP + ":");
		this.store.putOwn(SHOP, IngressBeans.certificate(SiteCertificate.OWN, SHOP, this.clock.instant()));
		this.store.checkReplacement(next.names(), this.sites.domains());
	}

	@Test
	void planNamesTheUserWhomTheAdministratorsWouldEvict() {
		this.store.putGrant("*.example.test", "bob");
		publish(replica("bob", "bobs", SHOP + "/blog", 1));
		assertThat(obstacles()).contains("bob would lose " + SHOP + "/blog", "domains grant " + SHOP + " bob");
		this.store.putGrant(SHOP, "bob");
		assertThat(obstacles()).doesNotContain("bob");
	}

	@Test
	void servicesShareOnlyTheSameDomainAndPath() {
		assertThat(SitePlans.findShared(IngressBeans.labels("domain=a.test", "domain.b=b.test"),
				IngressBeans.labels("domain=B.test/")))
			.contains("b.test");
		assertThat(SitePlans.findShared(IngressBeans.labels("domain=a.test"), IngressBeans.labels("domain=a.test/api")))
			.isEmpty();
	}

	@Test
	void successorMustBeReachedOnlyByTheServingHostsThatReachedTheOldContainer() {
		SiteTraffic traffic = new SiteTraffic(this.store, this.sites, Duration.ZERO);
		EngineClient client = mock(EngineClient.class);
		willReturn(container("new", SHOP)).given(client).inspect("new");
		willReturn(container("plain", "")).given(client).inspect("plain");
		reach(true, "old");
		traffic.expectReplacements(List.of(container("broken", SHOP))).await(List.of("new"), client);
		SiteRoutes.Arrival arrival = traffic.expectReplacements(List.of(container("old", SHOP)));
		assertThatThrownBy(() -> arrival.await(List.of("new"), client)).hasMessageContaining("node1 cannot connect");
		arrival.await(List.of("plain"), client);
		reach(true, "new");
		arrival.await(List.of("new"), client);
		reach(false, "old");
		arrival.await(List.of("new"), client);
	}

	@Test
	void replicaIsReadyOnlyIfAProxyReachesIt() {
		reach(true, "other");
		assertThat(this.sites.countReady(this.sites.all().getFirst())).isZero();
		assertThat(this.sites.unreachedBy(this.node.nodes.self())).containsExactly(SHOP);
		reach(true, "id");
		assertThat(this.sites.countReady(this.sites.all().getFirst())).isOne();
		assertThat(this.sites.unreachedBy(this.node.nodes.self())).isEmpty();
	}

	@Test
	void successorOfAnOwnCertificateIsOrderedOnceAndBeforeItsEnd() throws InterruptedException {
		SiteCertificate own = IngressBeans.certificate(SiteCertificate.OWN, SHOP, this.clock.instant());
		this.store.putOwn(SHOP, own);
		assertThat(ordersAfter(Duration.ofSeconds(own.end() - this.clock.instant().getEpochSecond() - 1800))).isOne();
		assertThat(ordersAfter(Duration.ofMinutes(20))).isOne();
		assertThat(this.store.certificate(SHOP)).isEqualTo(own);
		assertThat(ordersAfter(Duration.ofMinutes(20))).isOne();
		assertThat(this.store.certificate(SHOP)).isNotEqualTo(own);
	}

	@Test
	void ownCertificateServesWhileItsSuccessorIsOrdered() throws InterruptedException {
		SiteCertificate own = IngressBeans.certificate(SiteCertificate.OWN, SHOP, this.clock.instant());
		this.store.putOwn(SHOP, own);
		this.store.putAttempt(SHOP, new IngressEntry.Attempt(0, 0, null, true));
		this.issuer.failure = new IngressException("refused", "wait");
		assertThat(ordersAfter(Duration.ZERO)).isOne();
		assertThat(this.store.dependsOn(SHOP, own)).isTrue();
		this.issuer.failure = null;
		assertThat(ordersAfter(Duration.ofHours(1))).isEqualTo(2);
		assertThat(this.store.dependsOn(SHOP, own)).isFalse();
		assertThat(this.store.certificatesFor(Stream.empty())).containsExactly(own);
	}

	@Test
	void serviceWithoutAnAddressIsNotToldToSpanHosts() {
		assertThat(new SitePlans(this.store, this.sites)
			.findObstacles(new SitePlans.Service("", "shop", IngressBeans.labels("domain=" + SHOP), null, null)))
			.singleElement()
			.asString()
			.contains("network_mode");
	}

	private void reach(boolean isServing, String id) {
		this.store.publish(new IngressEntry.Report("node1", List.of(guarded(new Replica.Guard(List.of(), true))),
				isServing, List.of(), List.of(id), null, null, null, null));
	}

	private static ContainerDetails container(String id, String domain) {
		ObjectNode json = JsonNodeFactory.instance.objectNode().put("Id", id);
		json.putObject("State").put("Status", "running");
		json.putObject("Config").putObject("Labels").put(Labels.DOMAIN, domain);
		return new ContainerDetails(json);
	}

	private static SitePlans.Service service(String domains) {
		return new SitePlans.Service("", "shop", IngressBeans.labels("domain=" + domains, "middlewares=small"), null,
				(host) -> true);
	}

	private String obstacles() {
		return String.join(" ", new SitePlans(this.store, this.sites).findObstacles(service(SHOP)));
	}

	private static Replica guarded(Replica.@Nullable Guard guard) {
		return new Replica("id", "node1", "", "shop", "web", new SiteAddress(SHOP, ""), 1, null, guard == null, guard,
				null, null);
	}

}
