package com.deblox.dockermod.features.problems;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.linux.Inodes;
import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.cluster.membership.DiskSpace;
import com.deblox.dockermod.core.streams.JsonLine;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The free space is right or absent, and its problem does not flicker.
 */
class DiskWatchTests {

	@ParameterizedTest
	@CsvSource({ "unix:///s, here, 6.1, data, 404, data", "tcp://127.0.0.1:2375, here, 6.1, data, 404, data",
			"tcp://clone:2375, here, 6.1, data, 404,", "unix:///s, there, 6.1, data, 404,",
			"unix:///s, here, 5.4, data, 404,", "unix:///s, here, 6.1, missing, 404,",
			"unix:///s, here, 6.1, hidden, 404,", "tcp://proxy:2375, there, 6.1, missing, 200, etc/hostname" })
	void onlyTheDaemonsOwnDiskIsMeasured(String address, String host, String kernel, String folder, int ownContainer,
			@Nullable String measured, @TempDir Path root) throws IOException {
		Path names = Files.createDirectories(root.resolve("proc/sys/kernel"));
		Files.writeString(names.resolve("hostname"), "here\n");
		Files.writeString(names.resolve("osrelease"), "6.1\n");
		Files.writeString(Files.createDirectory(root.resolve("proc/self")).resolve("mountinfo"),
				"9 8 254:0 /var/lib/docker/containers/" + "a".repeat(64)
						+ "/hostname /etc/hostname ro - ext4 /dev/vda rw\n");
		Files.createDirectory(root.resolve("data"));
		Files.setPosixFilePermissions(Files.createDirectory(root.resolve("hidden")), Set.of());
		String info = new JsonLine().with("Name", host)
			.with("KernelVersion", kernel)
			.with("DockerRootDir", root.resolve(folder).toString())
			.line();
		FakeEngine daemon = new FakeEngine("node1");
		daemon.answers((request) -> request.path().segments().contains("info") ? daemon.answer(200, info)
				: daemon.answer(ownContainer, "{}"));
		assertThat(new DataRoot(ProblemsConfiguration.clientOf(daemon), address, root).find())
			.isEqualTo((measured != null) ? root.resolve(measured) : null);
	}

	@Test
	void problemShowsWhatTakesTheRoomOnlyToAdministrators() {
		Problem full = Problem.of(Problem.Kind.DISK_FULL, new NodeName("a"), Instant.EPOCH,
				"0.1 of 9.0 GiB are free. The log of web");
		assertThat(full.shownTo(Caller.NODE).reason()).endsWith("The log of web");
		assertThat(full.shownTo(Caller.parse("user/ann/")).reason()).isEqualTo("0.1 of 9.0 GiB are free");
	}

	@Test
	void fullDiskEndsAtHigherMarkThanItBegins() {
		assertThat(DiskWatch.next(null, new DiskSpace(110, 1000, null), Instant.MIN))
			.isEqualTo(new DiskSpace(110, 1000, null));
		DiskSpace full = DiskWatch.next(null, new DiskSpace(99, 1000, null), Instant.MIN);
		assertThat(DiskWatch.next(full, new DiskSpace(110, 1000, null), Instant.MAX))
			.isEqualTo(new DiskSpace(110, 1000, Instant.MIN));
		assertThat(DiskWatch.next(full, new DiskSpace(120, 1000, null), Instant.MAX))
			.isEqualTo(new DiskSpace(120, 1000, null));
	}

	@Test
	void diskWithoutInodesIsFullHoweverManyBytesAreFree() {
		DiskSpace measured = new DiskSpace(50L << 30, 1L << 30, 60L << 30, new Inodes(999, 100_000), null, "");
		DiskSpace full = Objects.requireNonNull(DiskWatch.next(null, measured, Instant.MIN));
		assertThat(full.isExhausted()).isTrue();
		assertThat(DiskWatch.describe(full)).startsWith("50.0 of 60.0 GiB are free, but only 999 of 100,000 inodes");
	}

	@Test
	@EnabledOnOs(OS.LINUX)
	void inodesAreThoseOfDf() throws IOException {
		ProgramRun df = ProgramRun.of(new ProcessBuilder("df", "-Pi", "/dev"), "", Duration.ofSeconds(30));
		Inodes inodes = Inodes.of(Path.of("/dev"));
		assertThat(df.text()).containsPattern(" " + inodes.total() + " +\\d+ +" + inodes.free() + " ");
		assertThat(Inodes.of(Path.of("/no/such/file"))).isEqualTo(Inodes.UNKNOWN);
	}

	@Test
	void smallChangeIsNotPublished() {
		DiskSpace disk = new DiskSpace(500, 1000, null);
		assertThat(DiskWatch.next(disk, new DiskSpace(497, 1000, null), Instant.MIN)).isSameAs(disk);
	}

}
