package com.deblox.dockermod.features.ingress;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

/**
 * Tests wildcards and the DNS challenge with the real Traefik, lego and Pebble.
 */
class WildcardLabTests extends AbstractIngressLabTests {

	/** The lifetime of a certificate, which is due after two thirds of it. */
	private static final int SECONDS = 120;

	private static final String TOKEN = "right-lab-token";

	private final String wildcard = "*." + this.shop;

	private int wait = 1;

	@AfterEach
	void removeOrder() {
		repair();
		Lab.NODES.forEach((node) -> node1.send("DELETE", "/cluster/ingress/hosts/" + node));
		node1.send("DELETE", "/cluster/ingress/certificates/" + this.wildcard);
		node1.send("DELETE", "/cluster/ingress/certificates/" + this.shop);
		lab.docker("node1", "rmi", "goacme/lego:v4.35.2");
	}

	@Test
	@Tag("release-outages")
	void tenantsGetTheOrderedCertificateAndItsRenewalAfterTheOrderingHostHasDied() throws IOException {
		prepareLego(SECONDS);
		long began = Instant.now().getEpochSecond();
		run("ingress", "add", "node2", "node3");
		Dockermod early = deployWildcard();
		assertThat(early.status()).isNotZero();
		assertThat(early.toString()).contains("dockermod certificates order \"" + this.wildcard + "\" --dns");
		Dockermod refused = order("wrong-lab-token", this.wildcard, this.shop);
		assertThat(refused.status()).isOne();
		assertThat(refused.toString()).contains("DNS refuses the token [LAB_DNS_TOKEN]")
			.doesNotContain("lab-token", "secure backup");
		assertThat(run("certificates")).doesNotContain(this.shop);

		Dockermod ordered = order(TOKEN, this.wildcard, this.shop);
		assertThat(ordered.out()).as(ordered.toString()).contains("The nodes renew it through exec");
		Dockermod deployed = deployWildcard();
		assertThat(deployed.out()).as(deployed.toString()).contains("Site of web: https://" + this.wildcard);
		Visitor visitor = visitor();
		for (String tenant : List.of("ada." + this.shop, "bob." + this.shop)) {
			visitor.await(node2, tenant, "/cgi-bin/env", "HTTP_HOST=" + tenant);
			visitor.await(node3, tenant, "/cgi-bin/env", "HTTP_HOST=" + tenant);
		}
		assertThat(Dockermod.run(node1, "certificates", "remove", this.wildcard).toString())
			.contains("needs this certificate");
		assertSecret(began);
		serve("portless", "node1", "status." + this.shop, "");
		await(30).until(() -> run("domains").contains("status." + this.shop));
		visitor.await(node3, "status." + this.shop, "/", "no available server");

		String tenant = "ada." + this.shop;
		// after this renewal, node2 does not die in the middle of the next one
		BigInteger initial = serial(node3, tenant);
		assertThat(visitor.failuresDuring(tenant, List.of(node2, node3), () -> {
			run("certificates", "renew", this.wildcard);
			await(60).until(() -> !serial(node2, tenant).equals(initial) && !serial(node3, tenant).equals(initial));
		})).isEmpty();
		BigInteger first = serial(node3, tenant);
		breaks("kill-host", "node2");
		await(90).until(() -> node1.stateOf("node2").equals("lost"));
		assertThat(serial(node3, tenant)).as("the certificate after the death").isEqualTo(first);
		assertThat(visitor.failuresDuring(tenant, List.of(node3),
				() -> await(120).until(() -> !serial(node3, tenant).equals(first))))
			.isEmpty();
		assertThat(lab.engine("node3").get("/containers/json?all=1").text()).doesNotContain("lego");
	}

	@Test
	@Tag("release-variants")
	void plainNameIsOrderedWithoutAPublicAddressAndAFailingRenewalIsAProblem() throws IOException {
		prepareLego(0);
		// for Pebble, the name leads to node1, which has no proxy
		run("ingress", "add", "node2", "node3", "--email", "ops@example.com");
		// a real provider takes longer than the usual time limits of requests
		this.wait = 70;
		assertThat(order(TOKEN, this.shop).toString()).contains("The nodes renew it");
		this.wait = 1;
		assertThat(order(TOKEN, this.shop).status()).isZero();
		deploy("one");
		Visitor visitor = visitor();
		visitor.await(node3, this.shop, "/", "page of one");
		assertThat(run("domains")).containsPattern(this.shop + " .* dns ");
		BigInteger first = serial(node3, this.shop);
		assertThat(visitor.failuresDuring(this.shop, List.of(node2, node3), () -> {
			run("certificates", "replace-keys");
			await(60).until(() -> !serial(node2, this.shop).equals(first) && !serial(node3, this.shop).equals(first));
		})).isEmpty();

		assertThat(Http
			.send("POST", "http://" + lab.registry().replace(":5000", ":8055") + "/set-servfail",
					"{\"host\": \"_acme-challenge." + this.shop + ".\"}")
			.status()).isEqualTo(200);
		assertThat(run("certificates", "renew", this.shop)).contains("repeats the order");
		awaitProblem("certificate-needed", "its renewal has failed", "Error retrieving TXT records");
		visitor.await(node2, this.shop, "/", "page of one");
		run("certificates", "remove", "--force", this.shop);
		assertThat(node1.send("GET", "/cluster/problems").text()).doesNotContain("its renewal has failed");
	}

	@Test
	@Tag("release-outages")
	void orderIsRenewedAfterAllHostsHaveLostTheirDisks() throws IOException {
		prepareLego(0);
		assertThat(order(TOKEN, this.wildcard).toString()).contains("The nodes renew it", "dockermod ingress add");
		try {
			MoveLab.withRepository(this.folder, "restic init; dockermod backups run");
			Lab.NODES.forEach((node) -> breaks("wipe-host", node));
			repair();
			assertThat(run("certificates")).doesNotContain(this.wildcard);
			MoveLab.withRepository(this.folder, "dockermod cluster restore $RESTIC_REPOSITORY");
			prepareLego(0);
			run("ingress", "add", "node3");
			BigInteger restored = serial(node3, "ada." + this.shop);
			run("certificates", "renew", this.wildcard);
			await(60).until(() -> !serial(node3, "ada." + this.shop).equals(restored));
		}
		finally {
			node1.send("POST", "/cluster/backups/nightly?expected=false");
		}
	}

	private static void prepareLego(int lifetime) {
		Lab.execute(List.of("env", "DOCKERMOD_LAB_LEGO=1", "DOCKERMOD_LAB_CERTIFICATE_SECONDS=" + lifetime,
				"script/cluster", "ingress"));
	}

	private void assertSecret(long since) throws IOException {
		String events = lab.engine("node2")
			.get("/events?since=" + since + "&until=" + Instant.now().getEpochSecond())
			.text();
		assertThat(events).contains("-lego").doesNotContain("lab-token");
		assertThat(run("ingress", "--json") + run("domains", "--json") + run("audit")
				+ lab.engine("node2").get("/containers/dockermod-ingress/archive?path=/dockermod/routes").text())
			.contains("/cluster/ingress/orders", "certFile")
			.doesNotContain("lab-token");
		for (String node : Lab.NODES) {
			try (Stream<Path> files = Files.list(lab.folder().resolve(node))) {
				for (Path log : files.filter((file) -> file.toString().endsWith(".log")).toList()) {
					assertThat(Files.readString(log, StandardCharsets.ISO_8859_1).contains("lab-token"))
						.as("the token in %s", log)
						.isFalse();
				}
			}
		}
	}

	private Dockermod order(String token, String... names) throws IOException {
		Path variables = Files.writeString(this.folder.resolve("dns.env"),
				contentOf(lab.folder().resolve("dns.env").toFile()).replace(TOKEN, token));
		return Dockermod.run(node1, Stream.concat(
				Stream.of("certificates", "order", "--dns", "exec", "--env-file", variables.toString(), "--resolvers",
						lab.registry().replace(":5000", ":8053"), "--propagation-wait", String.valueOf(this.wait)),
				Stream.of(names))
			.toArray(String[]::new));
	}

	/** Keeps the replicas away from the host that dies. */
	private Dockermod deployWildcard() {
		return deploy("one", (file) -> file.replace(this.shop, "'" + this.shop + "," + this.wildcard + "'")
			.replace("{V: one}", "[V=one, 'constraint:node!=node2']"));
	}

}
