package com.deblox.dockermod.features.ingress;

import java.io.IOException;
import java.util.List;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.LabLosses;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The only ingress host dies with its site. */
@Tag("release-outages")
class DeadIngressLabTests extends AbstractIngressLabTests {

	@Test
	void successorServesTheDomainAndTheOldReplicaGetsNoRequestAfterItsReturn() throws IOException {
		MoveLab.clear();
		MoveLab.forgetLostProjects();
		// the lab's CA finds each domain at the first host
		run("ingress", "add", "node1", "node3");
		DeployLab site = new DeployLab(this.folder.resolve("site"), node3);
		site.write("compose.yaml", """
				services:
				  web:
				    image: busybox
				    command: httpd -f -h /www
				    stop_signal: KILL
				    volumes: ['pages:/www']
				    healthcheck: {test: 'true', interval: 1s}
				    labels: {dockermod.domain: %s, dockermod.port: 80}
				volumes: {pages: {}}
				networks: {default: {labels: {dockermod.placement: spread}}}
				""".formatted(this.shop));
		site.deploy("--from-checkout", "--pull", "never");
		MoveLab.onDaemon("node3", "exec site-web-1 sh -c", "echo page of backup >/www/index.html");
		Visitor visitor = visitor();
		visitor.await(node3, this.shop, "/", "page of backup");
		run("ingress", "remove", "node1");
		try {
			shell("restic init; dockermod backups run");
			breaks("cut", "node3");
			await(90).until(() -> node1.stateOf("node3").equals("lost"));
			MoveLab.onDaemon("node3", "exec site-web-1 rm /www/index.html");
			assertThat(shell("dockermod nodes recover node3 --successor node2 --yes"))
				.contains("your domains only at node2");
			visitor.await(node2, this.shop, "/", "page of backup");
			assertThat(visitor.failuresDuring(this.shop, List.of(node2), () -> {
				lab.run("heal", "node3");
				awaitWhole();
				LabLosses.awaitReturns();
			})).isEmpty();
			assertThat(MoveLab.containers("node3")).doesNotContain("site-web-1");
		}
		finally {
			repair();
			node1.send("POST", "/cluster/backups/nightly?expected=false");
			node1.send("POST", "/cluster/backups/successors", "{\"node3\": \"node3\"}");
		}
	}

	private String shell(String script) {
		return MoveLab.withRepository(this.folder, script);
	}

}
