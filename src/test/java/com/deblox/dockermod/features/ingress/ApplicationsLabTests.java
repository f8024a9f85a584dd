package com.deblox.dockermod.features.ingress;

import java.util.List;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.OverlayLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Applications with several ports, sessions and other protocols, and their access log.
 */
@Tag("release-variants")
class ApplicationsLabTests extends AbstractIngressLabTests {

	@Test
	void secondPortAndSessionsWorkAtBothHostsAndAWrongSchemeIsRolledBack() {
		run("ingress", "add", "node1", "node2");
		String console = "console." + this.zone;
		UnaryOperator<String> twoPorts = (file) -> file.replace("exec httpd", "httpd -p 81 -h /etc; exec httpd")
			.replace("port: 80", "port: 80, dockermod.domain.console: " + console
					+ ", dockermod.port.console: 81, dockermod.sticky.console: true, dockermod.scheme: http");
		Dockermod misspelt = deploy("one", (file) -> twoPorts.apply(file).replace(".scheme:", ".shceme:"));
		assertThat(misspelt.err()).contains("did you mean dockermod.scheme?", "--accept ignored-label")
			.containsOnlyOnce("of the service web has no effect");
		Dockermod first = deploy("one", twoPorts);
		assertThat(first.status()).as(first.toString()).isZero();
		assertThat(first.toString()).contains("https://" + console, "stays down after a reboot");
		Visitor visitor = visitor();
		for (LabNode host : List.of(node1, node2)) {
			visitor.await(host, this.shop, "/", "page of one");
			visitor.await(host, console, "/hostname", "200 OK", "Set-Cookie");
		}
		String answer = visitor.get(node1, console, "/hostname");
		String cookie = answer.replaceFirst("(?s).*Set-(Cookie: [^;]+).*", "$1\r\n");
		String replica = answer.lines().toList().getLast();
		for (LabNode host : List.of(node1, node1, node2, node2)) {
			assertThat(visitor.get(host, console, "/hostname?key=hidden", cookie)).contains(replica)
				.doesNotContain("Set-Cookie");
		}
		await(30).untilAsserted(() -> assertThat(run("domains", "logs", console, "-n", "4")).hasLineCount(5)
			.doesNotContain("hidden")
			.containsPattern("(?s)node1 .*node2 +[\\d.]+ +200 +\\d+ms +" + replica + "@node. +0 +GET /hostname"));
		assertThat(node2.send("GET", "/actuator/prometheus").text())
			.containsPattern("dockermod_site_requests_total.*" + console + ".*2xx.* [1-9]");
		assertThat(Dockermod.run(node1, "doctor").toString()).contains("does not start with its host");
		assertThat(visitor.failuresDuring(this.shop, List.of(node1),
				() -> assertThat(
						deploy("two", (file) -> twoPorts.apply(file).replace("scheme: http", "scheme: h2c")).toString())
					.contains("speaks http, and not h2c", "The deploy is rolled back")))
			.isEmpty();
		run("ingress", "remove", "node1", "node2");
	}

	@Test
	void onlyTheOwnerSeesTheRequestsOfASite() {
		run("ingress", "add", "node1");
		run("domains", "grant", this.shop, "alice");
		Person alice = Person.of(node1, this.folder, "alice", "user");
		Person bob = Person.of(node1, this.folder, "bob", "user");
		serve("admins", "node1", this.shop + "/api", "--expose 80");
		assertThat(
				alice
					.docker(node1,
							server("alices", "node1", this.shop,
									"--expose 80 -l dockermod.sticky=true -l dockermod.prot=80"))
					.toString())
			.contains("did you mean dockermod.port?");
		Visitor visitor = visitor();
		visitor.await(node1, this.shop, "/api/", "page of admins");
		visitor.await(node1, this.shop, "/", "page of alices", "Set-Cookie");
		visitor.get(node1, this.shop, "/api/private");
		OverlayLab.docker("stop alices");
		visitor.await(node1, this.shop, "/down", "HTTP/1.0 503");
		String path = "/cluster/domains/" + this.shop + "/requests";
		await(30).untilAsserted(() -> assertThat(alice.send(node2, "GET", path, null).text()).contains("/down")
			.doesNotContain("private"));
		assertThat(run("domains", "logs", this.shop, "--errors")).contains("/down").doesNotContain("private");
		assertThat(alice.send(node2, "GET", "/cluster/domains/traffic", null).text())
			.containsPattern("errors\": ?[1-9]")
			.doesNotContain("/api");
		assertThat(bob.send(node2, "GET", path, null).status()).isEqualTo(404);
		for (String other : List.of("/cluster/domains/traffic", "/actuator/prometheus")) {
			assertThat(bob.send(node1, "GET", other, null).text()).doesNotContain(this.shop);
		}
		OverlayLab.docker("rm -f alices admins");
		await(30).until(() -> !run("domains").contains(this.shop));
		visitor.await(node1, this.shop, "/api/", "HTTP/1.0 503");
	}

	@Test
	void logsWhenTheDaemonOfAnIngressHostIsDownSayThatRequestsAreMissing() {
		run("ingress", "add", "node1");
		serve("web", "node1", this.shop, "--expose 80");
		visitor().await(node1, this.shop, "/", "page of web");
		try {
			breaks("kill-engine", "node1");
			await(60).untilAsserted(() -> assertThat(Dockermod.run(node2, "domains", "logs", this.shop).toString())
				.contains("status=4", "node1 are missing"));
		}
		finally {
			lab.run("start-engine", "node1");
			awaitWhole();
		}
	}

}
