package com.deblox.dockermod.features.problems;

import java.net.URI;
import java.util.List;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A chat that one command has connected hears of a failure on any host, once. */
class WebhookLabTests extends LabTests {

	/** Writes a line for each call, with its method and its body. */
	private static final String CHAT = """
			mkdir -p /www/cgi-bin; cd /www/cgi-bin; touch /calls
			cat >hidden <<'END'
			#!/bin/sh
			echo "$REQUEST_METHOD $(head -c "${CONTENT_LENGTH:-0}")" >>/calls
			printf 'Content-Type: text/plain\\r\\n\\r\\n'
			END
			chmod +x hidden; exec httpd -f -h /www
			""";

	@AfterEach
	void disconnect() {
		node1.send("DELETE", "/cluster/receivers/webhook");
		node1.send("DELETE", "/cluster/receivers/heartbeat");
	}

	@Test
	void chatHearsOfAFailureAndOfItsEndOnce() {
		endProblems();
		OverlayLab.done(lab.docker("node1", "run", "-d", "--name", "chat", "--stop-signal", "KILL", "-p", "8099:80",
				"-e", "constraint:node==node1", "busybox", "sh", "-c", CHAT));
		String url = "http://" + URI.create(node1.uri()).getHost() + ":8099/cgi-bin/hidden";
		await(30).untilAsserted(() -> assertThat(
				Dockermod.run(node2, "webhook", "set", url, "--format", "ntfy", "--heartbeat", url).toString())
			.contains("took a test message", "took a heartbeat"));
		assertThat(node2.send("GET", "/cluster/audit").text()).contains("/cluster/receivers/")
			.doesNotContain("/cgi-bin/hidden");
		assertThat(Dockermod.run(node3, "doctor").out()).doesNotContain("webhook");
		lab.docker("node2", "run", "-d", "--name", "broken", "busybox", "false");
		await(60).untilAsserted(() -> assertThat(calls()).anyMatch((call) -> call.contains("Problem: broken")));
		lab.docker("node2", "rm", "broken");
		await(60).untilAsserted(() -> assertThat(calls()).anyMatch((call) -> call.contains("Ended: broken")));
		assertThat(calls()).filteredOn((call) -> call.contains("broken")).hasSize(2);
		await(90).untilAsserted(
				() -> assertThat(calls()).filteredOn((call) -> call.startsWith("GET")).hasSizeGreaterThan(1));
	}

	private static List<String> calls() {
		return OverlayLab.docker("exec chat cat /calls").lines().toList();
	}

}
