package com.deblox.dockermod.features.deploys.rollout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A deploy spreads the replicas that it replaces over the hosts that have room. */
@Tag("release-variants")
class SpreadLabTests extends LabTests {

	private final DeployLab shop;

	SpreadLabTests(@TempDir Path folder) {
		this.shop = new DeployLab(folder.resolve("shop"), node1);
	}

	@AfterEach
	void clean() {
		this.shop.clean();
	}

	@Test
	void deployWhenAllReplicasShareAHostSpreadsThem() throws IOException {
		try {
			List.of("node2", "node3").forEach((host) -> this.shop.run("nodes", "drain", host));
			deploy("1");
			assertThat(problems(node1)).doesNotContain("not-spread");
		}
		finally {
			List.of("node2", "node3").forEach((host) -> this.shop.run("nodes", "undrain", host));
		}
		await(30).untilAsserted(
				() -> assertThat(problems(node2)).contains("not-spread", "web runs only on node1", "--force-recreate"));

		deploy("2");

		List<String> hosts = hosts();
		assertThat(hosts).containsExactlyInAnyOrderElementsOf(Lab.NODES);
		assertThat(problems(node1)).doesNotContain("not-spread");
		deploy("3");
		assertThat(hosts()).isEqualTo(hosts);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void deployWhenADiskIsFullReplacesItsReplicaOnAnotherHost(boolean isHome) throws IOException {
		String root = lab.folder().resolve("node3/docker").toString();
		breaks("kill-engine", "node3");
		Lab.execute(List.of("bash", "-ec", "cd $0; mount -t tmpfs -o size=64m tmpfs $0; cp engine-id $0", root));
		try {
			lab.run("start-engine", "node3");
			awaitWhole();
			write("1");
			new DeployLab(this.shop.folder(), isHome ? node3 : node1).deploy();
			assertThat(hosts()).contains("node3");
			MoveLab.onDaemon("node3", "run -d --name chatty busybox seq 100000");
			MoveLab.onDaemon("node3", "wait chatty");
			Lab.execute(List.of("bash", "-c", "! cat /dev/zero >$0/filler", root));
			await(60).untilAsserted(() -> assertThat(problems(node1)).contains("disk-full",
					"The log of chatty takes at least", "truncate -s 0 " + root));
			assertThat(Dockermod.run(node1, "doctor").out()).contains("node3 has a nearly full disk");

			String output = deploy("2");
			assertThat(output).contains("Removed the old one, because node3 has a full disk");
			assertThat(output.contains("on node3 gets these files with the first deploy")).as(output).isEqualTo(isHome);

			assertThat(DeployLab.names()).containsExactly("shop-web-1", "shop-web-2", "shop-web-3");
			assertThat(hosts()).containsOnly("node1", "node2");
			write("3, 'constraint:node==node3'");
			assertThat(this.shop.tryDeploy().err()).contains("node3", "no space left on device");
			Files.delete(Path.of(root, "filler"));
			await(60).untilAsserted(() -> assertThat(problems(node1)).doesNotContain("disk-full"));
			write("2");
			this.shop.deploy("--force-recreate");
			assertThat(hosts()).containsExactlyInAnyOrderElementsOf(Lab.NODES);
		}
		finally {
			Files.deleteIfExists(Path.of(root, "filler"));
			this.shop.clean();
			lab.run("kill-engine", "node3");
			Lab.execute(List.of("umount", "--lazy", root));
			lab.run("start-engine", "node3");
			awaitWhole();
		}
	}

	@Test
	@Tag("release-variants")
	void diskWithoutInodesIsAProblemAndGetsNoReplica() throws IOException {
		String root = lab.folder().resolve("node3/docker").toString();
		breaks("kill-engine", "node3");
		Lab.execute(List.of("bash", "-ec", "cd $0; mount -t tmpfs -o size=4g,nr_inodes=3000 tmpfs $0; cp engine-id $0",
				root));
		try {
			lab.run("start-engine", "node3");
			awaitWhole();
			Lab.execute(List.of("bash", "-c", "mkdir $0/files; cd $0/files; ! touch {1..3000} 2>/dev/null", root));
			await(60).untilAsserted(
					() -> assertThat(problems(node1)).contains("disk-full", "of 3,000 inodes", "du --inodes"));
			deploy("1");
			assertThat(hosts()).containsOnly("node1", "node2");
			Lab.execute(List.of("rm", "-r", root + "/files"));
			await(60).untilAsserted(() -> assertThat(problems(node1)).doesNotContain("disk-full"));
		}
		finally {
			this.shop.clean();
			lab.run("kill-engine", "node3");
			Lab.execute(List.of("umount", "--lazy", root));
			lab.run("start-engine", "node3");
			awaitWhole();
		}
	}

	@Test
	@Tag("release-variants")
	void dryRunForeseesThatNoHostHasTheCpus() throws IOException {
		this.shop.write("compose.yaml", "services: {web: {image: busybox, cpus: 4096}}");
		assertThat(this.shop.tryDeploy("--dry-run").err()).contains("asks for more CPUs", "node1 has ", "too-few-cpus");
	}

	private String deploy(String version) throws IOException {
		write(version);
		return this.shop.deploy();
	}

	private void write(String version) throws IOException {
		this.shop.write("compose.yaml", """
				services:
				  web:
				    WEB
				    environment: [V=%s]
				    deploy: {replicas: 3}
				networks: {default: {labels: {dockermod.placement: spread}}}
				""".formatted(version));
	}

	private static List<String> hosts() {
		return DeployLab.names().stream().map(MoveLab::hostOf).toList();
	}

	private static String problems(LabNode node) {
		return node.send("GET", "/cluster/problems").json().toString();
	}

}
