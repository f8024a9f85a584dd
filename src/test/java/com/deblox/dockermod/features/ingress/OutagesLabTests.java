package com.deblox.dockermod.features.ingress;

import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Outages of a site whose containers run and are healthy. */
@Tag("release-variants")
class OutagesLabTests extends AbstractIngressLabTests {

	@Test
	void siteThatAnswers500AtTwoHostsIsOneProblemUntilItWorksAgain() {
		run("ingress", "add", "node1", "node2");
		OverlayLab.docker("network create --label " + OverlayLab.LABEL + " sites");
		serve("web", "node3", this.shop, "--expose 80 --network sites");
		Visitor visitor = visitor();
		List<LabNode> hosts = List.of(node1, node2);
		hosts.forEach((host) -> visitor.await(host, this.shop, "/cgi-bin/env", "200 OK"));
		answerWith("500 Internal Server Error");
		await(120).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
			hosts.forEach((host) -> visitor.get(host, this.shop, "/cgi-bin/env"));
			assertThat(problems()).contains(this.shop + " fails its visitors", "it answered 500 to",
					"dockermod domains logs " + this.shop + " --errors");
		});
		assertThat(problems()).containsOnlyOnce("site-failing");
		answerWith("200 OK");
		await(120).untilAsserted(() -> {
			hosts.forEach((host) -> visitor.get(host, this.shop, "/cgi-bin/env"));
			assertThat(problems()).doesNotContain("site-failing");
		});
	}

	@Test
	void ingressHostServesOnUnderANewName() {
		point(this.shop, node3);
		run("ingress", "add", "node3");
		serve("web", "node3", this.shop, "--expose 80");
		visitor().await(node3, this.shop, "/", "page of web");
		breaks("restart", "node3", "--dockermod.node.name=third");
		await(90)
			.untilAsserted(() -> assertThat(run("ingress")).containsPattern("third +serving").doesNotContain("node3"));
		visitor().await(node3, this.shop, "/", "page of web");
		lab.run("restart", "node3");
		await(90)
			.untilAsserted(() -> assertThat(run("ingress")).containsPattern("node3 +serving").doesNotContain("third"));
	}

	@Test
	void workersThatTheKernelKeepsKillingAreAProblem() {
		assumeTrue(lab.engine("node1").get("/info").json().path("MemoryLimit").asBoolean(false),
				"The lab's engines cannot limit memory");
		OverlayLab.done(lab.docker("node1", "run", "-d", "--name", "workers", "--stop-signal", "KILL", "--memory",
				"16m", "--memory-swap", "16m", "busybox", "sh", "-c", "while true; do tail /dev/zero; sleep 4; done"));
		awaitProblem("out-of-memory", "workers on ");
	}

	private static void answerWith(String status) {
		OverlayLab.done(lab.docker("node1", "exec", "web", "sh", "-c",
				"printf '#!/bin/sh\\nprintf \"Status: " + status + "\\\\r\\\\n\\\\r\\\\n\"' >/www/cgi-bin/env"));
	}

	private static String problems() {
		return node1.send("GET", "/cluster/problems").text();
	}

}
