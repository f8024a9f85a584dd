package com.deblox.dockermod.cluster.membership;

import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OutageCheck;

import static com.deblox.dockermod.lab.LabTests.await;
import static com.deblox.dockermod.lab.LabTests.idsOfEngines;
import static com.deblox.dockermod.lab.LabTests.lab;
import static com.deblox.dockermod.lab.LabTests.node1;
import static com.deblox.dockermod.lab.LabTests.node2;
import static com.deblox.dockermod.lab.LabTests.node3;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Containers come and go on both sides of a network split, and all nodes know of each
 * change afterwards.
 */
final class ChangesOnBothSides implements OutageCheck {

	private final List<String> kept = new ArrayList<>();

	private String removedOn1 = "";

	private String removedOn3 = "";

	@Override
	public void before() {
		this.kept.add(node1.create("dockerInstance", "node3"));
		this.removedOn3 = node1.create("dockerInstance", "node3");
		this.removedOn1 = node1.create("dockerInstance", "node1");
		await(10).until(() -> node3.listedIds().equals(idsOfEngines()));
	}

	/**
	 * The address of node3 is cut off, so its changes go directly to its daemon's socket.
	 */
	@Override
	public void during() {
		await(30).until(() -> node1.stateOf("node3").equals("lost"));
		node1.action("delete-container", "id", this.removedOn1);
		this.kept.add(node1.create("dockerInstance", "node2"));
		MoveLab.onDaemon("node3", "rm -f " + this.removedOn3);
		this.kept.add(MoveLab.onDaemon("node3", "create busybox true"));
	}

	@Override
	public void after() {
		await(60).untilAsserted(() -> {
			for (LabNode node : lab.nodes()) {
				assertThat(node.list().json().path("complete").asBoolean()).isTrue();
				assertThat(node.listedIds()).isEqualTo(idsOfEngines())
					.containsAll(this.kept)
					.doesNotContain(this.removedOn1, this.removedOn3);
			}
		});
		assertThat(node1.list().body()).hasSameSizeAs(idsOfEngines());
		List<String> counts = lab.engines().stream().map((engine) -> String.valueOf(engine.ids().size())).toList();
		await(30).untilAsserted(() -> {
			assertThat(node1.action("list-nodes").json().path("nodes").findValuesAsString("containers"))
				.isEqualTo(counts);
			assertThat(node2.action("inspect-container", "id", this.removedOn3).status()).isEqualTo(404);
		});
	}

}
