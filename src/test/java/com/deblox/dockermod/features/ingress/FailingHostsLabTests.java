package com.deblox.dockermod.features.ingress;

import java.io.IOException;
import java.net.Socket;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Sites whose hosts are lost, closed by a firewall, or without their daemon.
 */
@Tag("release-variants")
class FailingHostsLabTests extends AbstractIngressLabTests {

	@Test
	void requestToALostHostEndsWithinHalfAMinute() throws IOException {
		run("ingress", "add", "node1");
		OverlayLab.docker("network create --label " + OverlayLab.LABEL + " sites");
		serve("web", "node3", this.shop, "--expose 80 --network sites");
		OverlayLab.done(lab.docker("node1", "exec", "web", "sh", "-c",
				"printf '#!/bin/sh\\necho asked >/www/asked; sleep 600' >/www/cgi-bin/env"));
		Visitor visitor = visitor();
		visitor.await(node1, this.shop, "/", "page of web");
		try (Socket slow = visitor.open(node1, this.shop)) {
			Visitor.send(slow, "GET /cgi-bin/env HTTP/1.0\r\nHost: " + this.shop + "\r\n\r\n");
			visitor.await(node1, this.shop, "/asked", "200 OK");
			breaks("cut", "node3");
			slow.setSoTimeout(30_000);
			assertThat(Visitor.readUntil(slow, "\n")).startsWith("HTTP/1.0 502");
		}
		await(30).untilAsserted(() -> assertThat(run("domains", "logs", this.shop, "--errors"))
			.containsPattern("502 .*@node3 .*/cgi-bin/env"));
	}

	@Test
	void closedFirewallIsNamedAndAHostWithoutItsDaemonRefusesADeploy() {
		String rule = " INPUT ! -i lo -p tcp --dport 443 -j DROP";
		OverlayLab.onHost("node3", "iptables -I" + rule);
		try {
			Dockermod added = Dockermod.run(node1, "ingress", "add", "node3");
			assertThat(added.status()).as(added.toString()).isEqualTo(4);
			assertThat(added.err()).contains("no other host can connect to its port 443");
		}
		finally {
			OverlayLab.onHost("node3", "iptables -D" + rule);
		}
		breaks("kill-engine", "node3");
		await(90).until(() -> node1.stateOf("node3").equals("engine-down"));
		assertThat(deploy("one", UnaryOperator.identity()).toString())
			.contains("Docker engine of the ingress host node3 is down", "Nothing has changed");
	}

}
