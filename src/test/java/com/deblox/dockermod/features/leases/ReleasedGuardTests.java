package com.deblox.dockermod.features.leases;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;

import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

/** The node and the guard of a host can have different versions. */
@EnabledOnOs(OS.LINUX)
class ReleasedGuardTests {

	/** One round of the guard, with a plain folder as its cgroup and a fixed time. */
	private static final String ROUND = """
			source "$1" .
			CGROUP=/proc/self/cwd/cgroup
			read_clock() { now=1000; }
			recall
			look
			""";

	@Test
	void statusKeepsItsPlaceAndLine(@TempDir Path root) throws Exception {
		HostClock clock = mock();
		when(clock.now()).thenReturn(10_000L);
		for (Sample sample : Released.samples("guard-status")) {
			Path folder = Files.createTempDirectory(root, "guard");
			Files.writeString(Files.createDirectory(folder.resolve("node")).resolve("lease"), sample.text("lease"));
			sample.assertWritten(runGuard(folder, sample.text("events")));

			Files.writeString(folder.resolve("status"), sample.written());
			sample.read((text) -> Objects.requireNonNull(new Guard(folder, clock).status()));
			// A guard that cannot read its predecessor's status kills the containers.
			sample.assertKept("afterRestart", runGuard(folder, "populated 1"));
		}
	}

	private static String runGuard(Path folder, String events) throws Exception {
		Path cgroup = Files.createDirectories(folder.resolve("cgroup"));
		Files.writeString(cgroup.resolve("cgroup.events"), events);
		Files.writeString(cgroup.resolve("cgroup.max.descendants"), "max\n");
		Path output = folder.resolve("output");
		Process guard = new ProcessBuilder("bash", "-c", ROUND, "bash",
				Path.of("src/main/dist/guard").toAbsolutePath().toString())
			.directory(folder.toFile())
			.redirectErrorStream(true)
			.redirectOutput(output.toFile())
			.start();
		assertThat(guard.waitFor(Duration.ofMinutes(2))).isTrue();
		assertThat(guard.exitValue()).as(Files.readString(output)).isZero();
		return Files.readString(folder.resolve("status"));
	}

}
