package com.deblox.dockermod.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import com.deblox.dockermod.Slow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The shipped guard on a real cgroup, with plain processes as containers. It needs root.
 */
@EnabledOnOs(OS.LINUX)
class GuardScriptTests {

	private static final String FIRST = "0123456789abcdef";

	private static final String SECOND = "fedcba9876543210";

	private static final String FOREVER = " 999999999999 open";

	/** Some machines have version 2 of cgroups beside version 1. */
	private static final Path TREE = Path
		.of(Files.exists(Path.of("/sys/fs/cgroup/unified")) ? "/sys/fs/cgroup/unified" : "/sys/fs/cgroup");

	private static final String ONLY_VERSION_2 = "mount --bind " + TREE + " /sys/fs/cgroup";

	private final String name = "guard-test-" + UUID.randomUUID();

	private final Path cgroup = TREE.resolve(this.name);

	private final List<Process> processes = new ArrayList<>();

	@TempDir
	Path folder;

	@BeforeEach
	void needCgroup() throws Exception {
		String probe = "unshare --mount " + ONLY_VERSION_2 + " && mkdir $0 && test -w $0/cgroup.kill";
		assumeTrue(Ended.of(List.of("sh", "-c", probe, this.cgroup.toString()), Map.of()).status() == 0,
				"the guard needs root, and cgroup.kill");
		Files.createDirectory(this.folder.resolve("node"));
	}

	@AfterEach
	void removeCgroup() throws Exception {
		for (Process process : this.processes) {
			kill(process);
		}
		Files.deleteIfExists(this.cgroup);
	}

	@Slow
	@Test
	void guardWhenLeaseEndsKillsAndNeverOpensThatTermAgain() throws Exception {
		start();
		assertThat(status()).endsWith("closed", "-", "/sys/fs/cgroup/" + this.name, "/" + this.name);
		assertThat(latch()).isEqualTo("0");
		long length = Files.size(this.folder.resolve("status"));
		Process container = open(FIRST);
		long until = now() + 30;
		lease(FIRST + " " + until + " open");
		await(() -> !container.isAlive());
		assertThat(now()).isGreaterThanOrEqualTo(until);
		await(() -> state().equals("closed " + FIRST));
		assertStaysClosed(FIRST + FOREVER, FIRST);
		assertThat(this.folder.resolve("status")).hasSize(length);
	}

	@Test
	void guardWhenTermIsNewEndsTheOldOneFirst() throws Exception {
		start();
		Process container = open(FIRST);
		lease(SECOND + FOREVER + "\nanother line");
		await(() -> state().equals("open " + SECOND));
		assertThat(this.cgroup.resolve("cgroup.procs")).content().isEmpty();
		await(() -> !container.isAlive());
		assertStaysClosed(FIRST + FOREVER, SECOND);
	}

	@Test
	void guardWhenRestartedKeepsOpenTermAndEndedOne() throws Exception {
		Process guard = start();
		Process container = open(FIRST);
		kill(guard);
		guard = start();
		assertThat(state()).isEqualTo("open " + FIRST);
		assertThat(container.isAlive()).isTrue();
		kill(guard);
		Files.delete(this.folder.resolve("node/lease"));
		guard = start();
		await(() -> !container.isAlive());
		kill(guard);
		start();
		assertStaysClosed(FIRST + FOREVER, FIRST);
	}

	@Slow
	@Test
	void guardWhenLineIsNoOpenLeaseStaysClosed() throws Exception {
		start();
		Path trace = this.folder.resolve("x");
		for (String line : List.of(FIRST + " 999999999999 closed", FIRST + " now[$(>" + trace + ")] open",
				FIRST + " 09 open", "0123" + FOREVER)) {
			assertStaysClosed(line, "-");
		}
		assertThat(trace).doesNotExist();
		open(FIRST);
	}

	@Test
	void guardWhenClosedRepairsLatchAndKillsLateProcess() throws Exception {
		start();
		Files.delete(this.cgroup);
		await(() -> latch().equals("0"));
		Files.writeString(this.cgroup.resolve("cgroup.max.descendants"), "max");
		await(() -> latch().equals("0"));
		Process late = container();
		await(() -> !late.isAlive());
	}

	@Slow
	@Test
	void guardWhenFolderHasOneRefuses() throws Exception {
		start();
		assertThat(Ended.of(command(ONLY_VERSION_2), Map.of()))
			.isEqualTo(new Ended(1, "Another guard uses " + this.folder + ". Stop it first."));
	}

	@Test
	void guardWhenHostLacksVersion2Refuses() throws Exception {
		Ended ended = Ended.of(command("mount -t tmpfs tmpfs /sys/fs/cgroup"), Map.of());
		assertThat(ended.status()).isEqualTo(78);
		assertThat(ended.said()).contains("the guard needs version 2");
		assertThat(this.folder.resolve("status")).doesNotExist();
	}

	private List<String> command(String mount) {
		return List.of("unshare", "--mount", "sh", "-c", mount + " && exec src/main/dist/guard \"$0\" \"$1\"",
				this.folder.toString(), "/" + this.name);
	}

	private Process start() throws IOException {
		long began = now();
		Process guard = new ProcessBuilder(command(ONLY_VERSION_2)).redirectOutput(ProcessBuilder.Redirect.DISCARD)
			.redirectError(ProcessBuilder.Redirect.DISCARD)
			.start();
		this.processes.add(guard);
		await(() -> Long.parseLong(status()[0]) > began);
		return guard;
	}

	private Process open(String term) throws IOException {
		lease(term + FOREVER);
		await(() -> state().equals("open " + term));
		assertThat(latch()).isEqualTo("max");
		return container();
	}

	private Process container() throws IOException {
		Process process = new ProcessBuilder("sleep", "600").start();
		this.processes.add(process);
		Files.writeString(this.cgroup.resolve("cgroup.procs"), Long.toString(process.pid()));
		return process;
	}

	private void assertStaysClosed(String line, String term) throws IOException {
		lease(line);
		long written = now();
		await(() -> Long.parseLong(status()[0]) > written && !state().startsWith("closing"));
		assertThat(state()).as(line).isEqualTo("closed " + term);
		assertThat(latch()).isEqualTo("0");
	}

	private void lease(String line) throws IOException {
		Files.move(Files.writeString(this.folder.resolve("node/new"), line + "\n"), this.folder.resolve("node/lease"),
				StandardCopyOption.ATOMIC_MOVE);
	}

	private String[] status() throws IOException {
		return Files.readString(this.folder.resolve("status")).strip().split(" ", -1);
	}

	private String state() throws IOException {
		String[] status = status();
		return status[1] + " " + status[2];
	}

	private String latch() throws IOException {
		return Files.readString(this.cgroup.resolve("cgroup.max.descendants")).strip();
	}

	private static long now() throws IOException {
		return Long.parseLong(Files.readString(Path.of("/proc/uptime")).split(" ", -1)[0].replace(".", ""));
	}

	private static void kill(Process process) throws InterruptedException {
		assertThat(process.destroyForcibly().waitFor(30, TimeUnit.SECONDS)).isTrue();
	}

	private static void await(Callable<Boolean> condition) {
		Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.pollInterval(Duration.ofMillis(10))
			.ignoreExceptionsInstanceOf(IOException.class)
			.until(condition);
	}

}
