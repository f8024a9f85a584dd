package com.deblox.dockermod.features.problems;

import java.io.IOException;
import java.net.InetAddress;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A chat that one command has connected hears of a failure on any host, once. */
class WebhookLabTests extends LabTests {

	@Test
	void chatHearsOfAFailureAndOfItsEndOnce() throws IOException {
		endProblems();
		try (TestReceiver chat = new TestReceiver(InetAddress.getByName(lab.registry().split(":", 2)[0]))) {
			Dockermod set = Dockermod.run(node1, "webhook", "set", chat.url("/hidden"), "--format", "ntfy",
					"--heartbeat", chat.url("/alive"));
			assertThat(set.status()).as(set.toString()).isZero();
			assertThat(Dockermod.run(node3, "doctor").out()).doesNotContain("webhook");
			lab.docker("node2", "run", "-d", "--name", "broken", "busybox", "false");
			await(60).untilAsserted(() -> assertThat(chat.calls).anyMatch((call) -> call.contains("Problem: broken")));
			lab.docker("node2", "rm", "broken");
			await(60).untilAsserted(() -> assertThat(chat.calls).anyMatch((call) -> call.contains("Ended: broken")));
			assertThat(chat.calls).filteredOn((call) -> call.contains("broken")).hasSize(2);
			assertThat(chat.calls).filteredOn("GET /alive"::equals).hasSizeGreaterThan(1);
			assertThat(node2.send("GET", "/cluster/audit").text()).contains("/cluster/receivers/webhook")
				.doesNotContain("/hidden");
		}
		finally {
			node1.send("DELETE", "/cluster/receivers/webhook");
			node1.send("DELETE", "/cluster/receivers/heartbeat");
		}
	}

}
