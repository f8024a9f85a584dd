package com.deblox.dockermod.features.problems;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabChat;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A chat that one command has connected hears of a failure on any host, once. */
class WebhookLabTests extends LabTests {

	@Test
	void chatHearsOfAFailureAndOfItsEndOnce() {
		endProblems();
		try (LabChat chat = new LabChat()) {
			assertThat(node2.send("GET", "/cluster/audit").text()).contains("/cluster/receivers/")
				.doesNotContain(LabChat.PATH);
			assertThat(Dockermod.run(node3, "doctor").out()).doesNotContain("webhook");
			lab.docker("node2", "run", "-d", "--name", "broken", "busybox", "false");
			await(60)
				.untilAsserted(() -> assertThat(chat.calls()).anyMatch((call) -> call.contains("Problem: broken")));
			lab.docker("node2", "rm", "broken");
			await(60).untilAsserted(() -> assertThat(chat.calls()).anyMatch((call) -> call.contains("Ended: broken")));
			assertThat(chat.calls()).filteredOn((call) -> call.contains("broken")).hasSize(2);
			await(90).untilAsserted(
					() -> assertThat(chat.calls()).filteredOn((call) -> call.startsWith("GET")).hasSizeGreaterThan(1));
		}
	}

}
