package com.deblox.dockermod.features.ingress;

import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.nio.file.Path;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class IngressLabTests extends AbstractIngressLabTests {

	/** Accepts the upgrade to a WebSocket, and returns all bytes. */
	private static final String ECHO = "while read -r line && [ ${#line} -gt 1 ]; do :; done; "
			+ "printf 'HTTP/1.1 101 OK\\r\\nConnection: Upgrade\\r\\nUpgrade: websocket\\r\\n\\r\\n'; cat";

	@Test
	void threeHostsShareOneCertificateAndLoseNoRequestInDeployOrRenewal() throws IOException {
		long before = orders();
		// node1 orders, and another host gets the challenge
		point(this.shop, node3);
		run("ingress", "add", "node1", "node2", "node3", "--email", "ops@example.com");
		deploy("one");
		Visitor visitor = visitor();
		lab.nodes().forEach((host) -> visitor.await(host, this.shop, "/", "page of one"));
		assertThat(orders()).isEqualTo(before + 1);
		// a first deploy ends when one replica gets requests
		await(30).untilAsserted(() -> assertThat(run("domains")).containsPattern(this.shop + " +site/web +2/2 +acme"));
		Path rival = MoveLab.project(this.folder, "rival",
				"services: {web: {image: busybox, labels: {dockermod.domain: " + this.shop + "}}}");
		assertThat(Dockermod.run(node1, "deploy", "--project-directory", rival.toString()).err()).contains(
				"site/web has " + this.shop, "exposes no port", "node2, node3 cannot reach it", "Nothing has changed");
		try (Socket plain = Visitor.connect(node2, 80)) {
			assertThat(Visitor.get(plain, this.shop, "/a?b")).contains("Location: https://" + this.shop + "/a?b");
			assertThat(visitor.get(node2, this.shop, "/cgi-bin/env?a;b")).contains("QUERY_STRING=a%3Bb",
					"X_FORWARDED_FOR=" + plain.getLocalAddress().getHostAddress());
		}
		OverlayLab.done(lab.docker("node1", "run", "-d", "-e", "constraint:node==node1", "--expose", "81", "-l",
				"dockermod.domain=" + this.shop + "/echo", "busybox", "nc", "-ll", "-p", "81", "-e", "sh", "-c", ECHO));
		awaitProblem("domain-unreachable", "node2 cannot reach", "is not spread");
		BigInteger first = serial(node2, this.shop);
		try (Socket socket = await(30).ignoreExceptions().until(() -> upgrade(visitor), Socket::isConnected)) {
			assertThat(visitor.failuresDuring(this.shop, lab.nodes(), () -> {
				run("certificates", "renew", this.shop);
				deploy("two");
				lab.nodes().forEach((host) -> await(60).until(() -> !serial(host, this.shop).equals(first)));
			})).isEmpty();
			Visitor.send(socket, "still open\n");
			assertThat(Visitor.readUntil(socket, "\n")).isEqualTo("still open\n");
		}
		assertThat(visitor.get(node3, this.shop, "/")).contains("page of two");
		assertThat(orders()).isEqualTo(before + 2);
	}

	private Socket upgrade(Visitor visitor) throws IOException {
		Socket socket = visitor.open(node1, this.shop);
		Visitor.send(socket,
				"GET /echo HTTP/1.1\r\nHost: " + this.shop + "\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n");
		String head = Visitor.readUntil(socket, "\r\n\r\n");
		if (!head.startsWith("HTTP/1.1 101")) {
			socket.close();
			throw new IOException(head);
		}
		return socket;
	}

	@Test
	@Tag("release-variants")
	void userHasDomainOnlyWhileItIsGranted() {
		String suffix = this.zone + ".internal";
		String wiki = "wiki." + suffix;
		run("ingress", "add", "node1");
		Visitor visitor = Visitor.trusting(run("certificates", "domains-ca"));
		assertThat(Dockermod.run(node1, "update", "--keep-image", "--env", "A=1", "dockermod-ingress").toString())
			.contains("set dockermod.ingress.image");
		Person alice = Person.withDefaultGroup(node1, this.folder, "alice", "team");
		Person bob = Person.of(node1, this.folder, "bob", "user");
		OverlayLab.done(bob.docker(node1, server("bobs", "node1", wiki + "/api", "--expose 80")));
		OverlayLab.done(alice.docker(node1, server("alices", "node1", wiki, "-l dockermod.port=80")));
		awaitProblem("@team may not use " + wiki, "bob may not use " + wiki);
		run("domains", "grant", "*." + suffix, "@team");
		visitor.await(node1, wiki, "/api/", "page of alices");
		assertThat(alice.send(node2, "GET", "/cluster/domains", null).text()).contains("alices").doesNotContain("bob");
		assertThat(alice.send(node2, "GET", "/cluster/problems", null).text()).doesNotContain("bob");
		assertThat(bob.send(node2, "GET", "/cluster/domains", null).text()).contains("bob may not use")
			.doesNotContain("alices", "team");
		assertThat(Dockermod.run(node1, "domains", "grant", "*." + suffix, "alice").toString())
			.contains("in place of @team", wiki + " of @team gets no more requests", "belong to @team");
		run("domains", "grant", "*." + suffix, "@team");
		visitor.await(node1, wiki, "/", "page of alices");
		run("domains", "revoke", "*." + suffix);
		await(30).untilAsserted(() -> assertThat(visitor.get(node1, wiki, "/")).doesNotContain("page of"));
	}

}
