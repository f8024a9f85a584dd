package com.deblox.dockermod.cluster.membership;

import java.io.IOException;
import java.nio.file.Path;

import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A host that starts from a copy of another one's disk, with the files of its node, takes
 * nothing from the original.
 */
@Tag("release-outages")
class HostCloneLabTests extends LabTests {

	@TempDir
	Path folder;

	@BeforeEach
	void keepTheDisk() {
		lab.run("snapshot-host", "node3");
	}

	@AfterEach
	void restoreTheDisk() {
		breaks("rollback-host", "node3");
		repair();
		MoveLab.clear();
	}

	@Test
	void cloneWithANewEngineIdHasContainersAndProjectsOfItsOwn() throws IOException {
		String web = HostLab.runWithPolicy("web", "node2");
		Path shop = MoveLab.project(this.folder, "shop", """
				services:
				  db: {%s, environment: [V], volumes: ["data:/data"]}
				volumes: {data: {}}
				""".formatted(HostLab.SERVICE));
		OverlayLab.done(lab.compose("node2", shop, "up", "-d"));
		String db = idOf("node2", "shop-db-1");
		breaks("clone-host", "node2", "node3");
		lab.run("start-host", "node3", "--strict");

		assertThat(HostLab.awaitProblem(node1, "cloned")).contains("node3 is a clone of node2", "shop-db-1, web");
		assertThat(Person.of(node1, this.folder, "alice", "user").send(node1, "GET", "/cluster/problems", null).text())
			.contains("is a clone")
			.doesNotContain("shop-db-1");
		assertThat(HostLab.doctor(node1)).contains("docker rm -f node3/NAME");
		assertThat(node1.send("GET", "/cluster/containers?id=" + web).json().path("containers")).hasSize(2);
		assertThat(OverlayLab.tried("rm -f web").output()).contains("Several containers match", "node2/web",
				"node3/web");
		assertThat(lab.docker("node2", "rm", "-f", web).output()).contains("A cloned host has the ids of its original");

		assertThat(OverlayLab.done(lab.compose("node2", shop, "up", "-d"))).contains("Running");
		OverlayLab.done(lab.compose("node2", shop, "up", "-d", "--force-recreate"));
		String next = idOf("node2", "shop-db-1");
		assertThat(OverlayLab.done(lab.compose("node2", shop, "ps", "-aq"))).isEqualTo(next);
		assertThat(OverlayLab.done(lab.compose("node3", shop, "ps", "-aq"))).isEqualTo(db);
		lab.compose("node3", shop, "down", "--volumes");
		OverlayLab.docker("rm -f node3/web");

		await(30).until(() -> HostLab.problems(node1, "cloned").isEmpty());
		assertThat(MoveLab.containers("node3")).isEmpty();
		assertThat(MoveLab.onDaemon("node2", "ps -q --no-trunc").lines()).containsExactlyInAnyOrder(web, next);
		assertThat(MoveLab.volumes("node2")).containsExactly("shop_data");
		assertThat(HostLab.hostsWithPolicy(node1)).containsExactly("node2");
	}

	@Test
	void originalGetsItsNameBackFromACloneThatStartedFirst() {
		String web = HostLab.runWithPolicy("web", "node2");
		breaks("stop", "node2");
		lab.run("clone-host", "node2", "node3", "--same-engine");
		lab.run("start-host", "node3", "--strict", "--dockermod.node.name=node2");
		assertThat(HostLab.awaitProblem(node1, "address-changed")).contains("this one is its clone");

		lab.run("start", "node2");
		HostLab.awaitRefusal(node3, "its name, node2,", "this host is a clone");
		assertThat(HostLab.awaitProblem(node1, "not-serving")).startsWith("node2 at 10.");
		String late = MoveLab.onDaemon("node2", "create busybox");
		await(30).untilAsserted(() -> assertThat(
				node1.send("GET", "/cluster/containers").json().path("containers").findValuesAsString("containerId"))
			.containsExactlyInAnyOrder(web, late));
		OverlayLab.docker("rm -f web");
		assertThat(MoveLab.containers("node2")).doesNotContain("web");
		assertThat(MoveLab.containers("node3")).containsExactly("web");
	}

	private static String idOf(String host, String name) {
		return MoveLab.inspect(host, name).path("Id").asString();
	}

}
