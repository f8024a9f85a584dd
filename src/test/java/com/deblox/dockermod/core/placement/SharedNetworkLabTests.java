package com.deblox.dockermod.core.placement;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * No container gets an empty copy of a network without a word.
 */
class SharedNetworkLabTests extends LabTests {

	@TempDir
	Path folder;

	@BeforeEach
	void startServiceOnNode2() {
		docker("network", "create", "job");
		docker("volume", "create", "cache");
		docker("run", "-d", "--name", "db", "--network", "job", "-e", "constraint:node==node2", "busybox", "sleep",
				"1000");
	}

	@AfterEach
	void clean() {
		lab.engines().forEach(LabDaemon::clear);
	}

	@Test
	void containerThatIsTiedToAnotherHostIsRefusedOrWarned() throws IOException {
		assertRefused(lab.docker("node1", "run", "--rm", "--network", "job", "-v", "cache:/cache", "busybox", "true"),
				"its network job is in use on node2");
		Files.writeString(this.folder.resolve("compose.yaml"), """
				services: {web: {image: busybox, networks: [default, job]}}
				networks: {job: {external: true}}
				""");
		assertRefused(lab.compose("node1", this.folder, "-p", "shop", "up", "-d"),
				"its network job is in use on node2");
		docker("create", "--name", "late", "-e", "constraint:node==node1", "busybox");
		assertRefused(lab.docker("node1", "network", "connect", "job", "late"), "it would reach none of them");
		assertThat(docker("create", "--network", "job", "-e", "constraint:node==node3", "busybox"))
			.contains("reaches none of the containers of the network job on node2");
	}

	@Test
	void moveOfAPortAtAnAddressOfTheOldHostIsRefusedBeforeTheStop() {
		docker("run", "-d", "--name", "dns", "-p", node1.address() + ":15353:53/udp", "-e", "affinity:container!=db",
				"-v", "cache:/cache", "busybox", "sleep", "1000");
		assertThat(Dockermod.run(node1, "move", "--dry-run", "dns", "node3").err())
			.contains("node3 does not have this address");
	}

	@Test
	@Tag("release-variants")
	void runnerWhoseNodeKeepsNewNetworksReachesItsServices() {
		breaks("stop", "node1");
		try {
			lab.run("start", "node1", "--dockermod.placement.new-networks=asked-node");
			awaitWhole();
			docker("create", "-e", "constraint:node==node1", "busybox");
			docker("network", "create", "next");
			docker("run", "-d", "--network", "next", "--network-alias", "postgres", "busybox", "sleep", "1000");
			docker("run", "--rm", "--network", "next", "-v", "cache:/cache", "-v", this.folder + ":/work", "busybox",
					"ping", "-c1", "postgres");
		}
		finally {
			lab.run("stop", "node1");
		}
	}

	private static void assertRefused(Docker docker, String reason) {
		assertThat(docker.exit()).as(docker.output()).isNotZero();
		assertThat(docker.output()).contains(reason);
	}

	private static String docker(String... words) {
		Docker docker = lab.docker("node1", words);
		assertThat(docker.exit()).as(docker.output()).isZero();
		return docker.output();
	}

}
