package com.deblox.dockermod.features.ingress.store;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.replication.MemoryMap;
import com.deblox.dockermod.features.ingress.IngressBeans;
import com.deblox.dockermod.features.ingress.sites.SiteCertificate;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A change of several entries is whole, also on a full disk. */
class IngressStoreTests {

	private static final List<NodeName> HOSTS = List.of(new NodeName("a"), new NodeName("b"));

	private static final String NAME = "shop.test";

	private static final DnsOrder ORDER = new DnsOrder(List.of(NAME), "exec", Map.of(), List.of(), 0, "key");

	private final SiteCertificate certificate = IngressBeans.certificate(SiteCertificate.OWN, NAME, Instant.now());

	private final MemoryMap<IngressEntry> entries = new MemoryMap<>();

	private final IngressStore store = new IngressStore(this.entries.map, HOSTS.getFirst(), Clock.systemUTC());

	@Test
	void addHostsOnAFullDiskAddsAll() {
		onFullDisk(() -> this.store.addHosts(HOSTS, null));
		assertThat(this.store.hosts()).isEqualTo(HOSTS);
	}

	@Test
	void replaceKeysOnAFullDiskRenewsEachCertificate() {
		this.store.putIssued("blog.test", this.certificate);
		this.store.orders().put(ORDER, this.certificate);
		onFullDisk(this.store::replaceKeys);
		assertThat(this.store.attempt("blog.test")).isNotNull();
		assertThat(this.store.orders().attempt(ORDER)).isNotNull();
		assertThat(this.store.orders().find(NAME)).isNotNull().isNotEqualTo(ORDER);
	}

	@Test
	void orderOnAFullDiskIsRenewedAndGoesWithItsCertificate() {
		onFullDisk(() -> this.store.orders().put(ORDER, this.certificate));
		assertThat(this.store.orders().of(this.certificate)).isEqualTo(ORDER);
		onFullDisk(() -> this.store.putOwn(NAME, null));
		assertThat(this.store.ownCertificates()).isEmpty();
		assertThat(this.store.orders().all()).isEmpty();
	}

	@Test
	void issuedCertificateNeedsNoDisk() {
		this.entries.disk = () -> false;
		this.store.putAttempt(NAME, new IngressEntry.Attempt(1, 0, null, null));
		this.store.putIssued(NAME, this.certificate);
		assertThat(this.store.issued(NAME)).isEqualTo(this.certificate);
		assertThat(this.store.attempt(NAME)).isNull();
	}

	private void onFullDisk(ThrowingCallable change) {
		this.entries.disk = () -> false;
		assertThatThrownBy(change).hasMessageContaining("has a full disk");
	}

}
