package com.deblox.dockermod.features.ingress;

import java.time.Duration;
import java.util.stream.Stream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.features.ingress.checks.SitePlans;
import com.deblox.dockermod.features.ingress.sites.Replica;
import com.deblox.dockermod.features.ingress.sites.SiteCertificate;
import com.deblox.dockermod.features.ingress.sites.VacantDomains;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests who gets a wildcard and the names below it. */
class WildcardSitesTests extends AbstractSitesTests {

	private static final String WILDCARD = "*.example.test";

	@Test
	void wildcardOfTheAdministratorsKeepsItsTenantsAndTakesNoEarlierName() {
		this.store.putGrant(WILDCARD, "ada");
		publish(replica("", "saas", WILDCARD, 2), replica("ada", "early", "early.example.test", 1),
				replica("ada", "tenant", SHOP, 3), replica("ada", "path", WILDCARD + "/login", 3));
		assertThat(serving()).containsExactly("saas", "early");
		assertThat(obstacles("ada", "tenant", SHOP)).contains("ada may not use " + SHOP);
		assertThat(obstacles("ada", "path", WILDCARD + "/login")).contains("the administrators use " + WILDCARD);
		assertThat(obstacles("ada", "early", "early.example.test")).isEmpty();
		assertThat(obstacles("", "saas", WILDCARD)).contains("ada would lose early.example.test");
		this.store.putGrant(SHOP, "ada");
		assertThat(serving()).containsExactly("saas", "early", "tenant");
	}

	@Test
	void containerThatCannotServeClosesOnlyAFreeNameBelowAWildcard() {
		publish(replica("", "saas", WILDCARD, 2), replica("", "shop", SHOP, 2));
		assertThat(Stream
			.of(replica("", "free", "free.example.test", 1), replica("", "shop", SHOP + "/api", 1),
					replica("", "rival", SHOP, 1), replica("", "apart", "other.test", 1))
			.filter(new VacantDomains(this.sites.all())::mustClose)).extracting(Replica::project)
			.containsExactly("free", "shop");
	}

	@Test
	void wildcardOfAUserNeedsAGrantOfAllItsNames() {
		publish(replica("ada", "saas", WILDCARD, 1));
		this.store.putGrant(SHOP, "ada");
		assertThat(serving()).isEmpty();
		assertThat(obstacles("ada", "saas", WILDCARD)).contains("domains grant \"*.example.test\" ada");
		this.store.putGrant(WILDCARD, "ada");
		assertThat(serving()).containsExactly("saas");
	}

	@Slow
	@Test
	void wildcardCausesNoOrderAndNeedsACertificateUnlessItIsPrivate() throws InterruptedException {
		publish(replica("", "saas", WILDCARD, 1), replica("", "apps", "*.apps.internal", 1));
		assertThat(obstacles("", "apps", "*.apps.internal")).isEmpty();
		assertThat(ordersAfter(Duration.ZERO)).isZero();
		assertThat(this.store.certificatesFor(Stream.of())).flatMap(SiteCertificate::names)
			.containsExactly("*.apps.internal");
		String command = "dockermod certificates order \"*.example.test\" --dns";
		assertThat(problems()).contains(command);
		assertThat(obstacles("", "saas", WILDCARD)).contains(command);
		this.store.putOwn(WILDCARD, IngressBeans.certificate(SiteCertificate.OWN, WILDCARD, this.clock.instant()));
		assertThat(problems() + obstacles("", "saas", WILDCARD)).isEmpty();
		assertThat(ordersAfter(Duration.ofDays(100))).isZero();
		assertThat(obstacles("", "saas", WILDCARD)).contains(command);
	}

	private String obstacles(String owner, String project, String domain) {
		return String.join(" ", new SitePlans(this.store, this.sites).findObstacles(
				new SitePlans.Service(owner, project, IngressBeans.labels("domain=" + domain), null, (host) -> true)));
	}

}
