package com.deblox.dockermod.frontends.dockerapi;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * However much goes through a node, it takes no memory for it.
 */
@Tag("release-variants")
@Tag("release-load")
class LargeStreamsLabTests extends LabTests {

	private static final long SIZE = 2L * 1024 * 1024 * 1024;

	/**
	 * A heap may fill up to its limit, which the lab sets to 512 MB.
	 */
	private static final long ROOM_MEGABYTES = 500;

	@Test
	void copyWhenFileHasTwoGigabytesNeedsLittleMemory() {
		for (String node : List.of("node1", "node2")) {
			Docker run = lab.docker("node3", "run", "-d", "--name", "large-" + node, "-e", "constraint:node==" + node,
					"busybox", "sleep", "1000");
			assertThat(run.exit()).as(run.output()).isZero();
		}
		assertThat(lab.docker("node1", "exec", "large-node1", "truncate", "-s", Long.toString(SIZE), "/large").exit())
			.isZero();
		// both through a peer
		Lab.execute(List.of("sh", "-c", "set -e; docker -H " + lab.socket("node2")
				+ " cp large-node1:/large - | docker -H " + lab.socket("node1") + " cp - large-node2:/"));
		assertThat(lab.docker("node1", "exec", "large-node2", "stat", "-c", "%s", "/large").output().strip())
			.isEqualTo(Long.toString(SIZE));
		assertThat(memory()).allSatisfy((node, megabytes) -> assertThat(megabytes).as(node).isLessThan(ROOM_MEGABYTES));
	}

	/** The memory of each node's process, in MB. */
	private static Map<String, Long> memory() {
		return Lab.NODES.stream().collect(Collectors.toMap(Function.identity(), (node) -> resident(lab.nodePid(node))));
	}

	private static long resident(long pid) {
		try (var lines = Files.lines(Path.of("/proc", Long.toString(pid), "status"))) {
			return lines.filter((line) -> line.startsWith("VmRSS:"))
				.mapToLong((line) -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
				.findFirst()
				.orElseThrow();
		}
		catch (IOException ex) {
			throw new java.io.UncheckedIOException(ex);
		}
	}

}
