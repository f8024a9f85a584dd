package com.deblox.dockermod.core.networks;

import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.OutageCheck;

import static com.deblox.dockermod.core.networks.NetworkLab.done;
import static com.deblox.dockermod.core.networks.NetworkLab.idsAt;
import static com.deblox.dockermod.core.networks.NetworkLab.run;
import static com.deblox.dockermod.lab.LabTests.await;
import static com.deblox.dockermod.lab.LabTests.lab;
import static com.deblox.dockermod.lab.LabTests.node1;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Networks keep their ids through a network split, and one that was replaced meanwhile
 * leaves the host that returns.
 */
public final class NetworksOfCutHost implements OutageCheck {

	private String lasting = "";

	private String renewed = "";

	@Override
	public void before() {
		this.lasting = done("node1", "network", "create", "lasting");
		done("node3", "network", "create", "renewed");
		done("node3", "network", "create", "left");
		run("node2", "lasting");
	}

	@Override
	public void during() {
		await(30).until(() -> node1.stateOf("node3").equals("lost"));
		assertThat(idsAt("node1", "lasting")).containsExactly(this.lasting);
		String left = done("node1", "network", "inspect", "-f", "{{.Id}}", "left");
		done("node1", "run", "--rm", "--network", "left", "busybox", "true");
		assertThat(done("node2", "network", "ls", "--no-trunc", "-q", "-f", "name=left")).as("made elsewhere")
			.isEqualTo(left);
		done("node1", "network", "rm", "renewed");
		this.renewed = done("node1", "network", "create", "renewed");
	}

	@Override
	public void after() {
		await(60).untilAsserted(() -> assertThat(
				lab.docker("node3", "network", "ls", "--no-trunc", "-q", "-f", "name=renewed").output().strip())
			.as("the old network of node3 goes")
			.isEqualTo(this.renewed));
		for (String node : Lab.NODES) {
			assertThat(idsAt(node, "lasting")).as(node).containsExactly(this.lasting);
		}
	}

	@Override
	public void clean() {
		lab.engines().forEach(LabDaemon::clear);
	}

}
