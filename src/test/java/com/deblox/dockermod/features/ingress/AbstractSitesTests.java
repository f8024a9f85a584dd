package com.deblox.dockermod.features.ingress;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

import com.deblox.dockermod.cluster.membership.TestClock;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.features.ingress.certificates.Renewals;
import com.deblox.dockermod.features.ingress.sites.IngressException;
import com.deblox.dockermod.features.ingress.sites.IngressProblem;
import com.deblox.dockermod.features.ingress.sites.Replica;
import com.deblox.dockermod.features.ingress.sites.Site;
import com.deblox.dockermod.features.ingress.sites.SiteAddress;
import com.deblox.dockermod.features.ingress.sites.SiteCertificate;
import com.deblox.dockermod.features.ingress.store.IngressEntry;
import com.deblox.dockermod.features.ingress.store.IngressStore;
import com.deblox.dockermod.features.ingress.store.Sites;
import com.deblox.dockermod.frontends.api.ServedApi;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;

/** Has sites on a real store, with a fake CA. */
abstract class AbstractSitesTests extends ServedApi {

	static final String SHOP = "shop.example.test";

	final TestClock clock = new TestClock();

	final FakeIssuer issuer = new FakeIssuer();

	IngressStore store;

	Sites sites;

	@BeforeEach
	void open() throws IOException {
		this.store = new IngressBeans().ingressStore(this.node, this.clock);
		this.store.addHosts(List.of(this.node.nodes.self()), null);
		this.sites = new Sites(this.store, this.node.nodes, IndexFixtures.index(IndexFixtures.containers("node1")),
				this.clock);
		publish(replica("", "shop", SHOP, 1));
	}

	/** Each call has new renewals, as after a restart. */
	int ordersAfter(Duration time) throws InterruptedException {
		this.clock.goOn(time);
		for (Site site : this.sites.all()) {
			new Renewals(this.store, this.issuer, this.node.nodes.self(), this.clock).renewIfDue(site);
		}
		return this.issuer.orders;
	}

	List<String> serving() {
		return this.sites.all().stream().flatMap((site) -> site.replicas().stream()).map(Replica::project).toList();
	}

	String problems() {
		return this.sites.problems().stream().map(IngressProblem::reason).collect(Collectors.joining(" "));
	}

	void publish(Replica... replicas) {
		this.store.publish(new IngressEntry.Report("node1", List.of(replicas), true, List.of(), List.of(), null, null,
				null, null));
	}

	static Replica replica(String owner, String project, String site, long claimed) {
		return new Replica(owner + project, "node1", owner, project, "web", SiteAddress.parseAll(site).getFirst(),
				claimed, null, false, new Replica.Guard(List.of(), false), null, null);
	}

	final class FakeIssuer implements Renewals.Issuer {

		int orders;

		@Nullable IngressException failure;

		@Override
		public void check(String domain, IngressEntry.Account account) {
		}

		@Override
		public SiteCertificate order(String domain, IngressEntry.Account account) {
			this.orders++;
			if (this.failure != null) {
				throw this.failure;
			}
			return IngressBeans.certificate(SiteCertificate.ACME, domain, AbstractSitesTests.this.clock.instant());
		}

	}

}
