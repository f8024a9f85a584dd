package com.deblox.dockermod.features.names;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

import com.deblox.dockermod.base.linux.NetworkPrograms;
import org.jspecify.annotations.Nullable;

/**
 * The process of the name server, as its node sees it. systemd or Docker usually starts
 * it. Otherwise, the node does, and the process outlives the node. For one thread.
 */
public final class NameServerProcess {

	/** The file of the table, in the folder of the process. */
	public static final String TABLE = StoredNames.FILE;

	/** The package's node has the name of the systemd unit in this variable. */
	private static final String UNIT = "NAME_SERVER_UNIT";

	private static final Duration ANSWER_TIME = Duration.ofSeconds(1);

	/** The longest start, on a busy host. */
	private static final Duration START_TIME = Duration.ofSeconds(7);

	private static final Duration PAUSE = Duration.ofMillis(25);

	private static final String CLASS_PATH = System.getProperty("java.class.path");

	/** Tells builds apart, because a process must not outlive its jar. */
	private static final String BUILD = CLASS_PATH + " " + new File(CLASS_PATH).lastModified();

	private final Path folder;

	private final @Nullable String unit = System.getenv(UNIT);

	private boolean hasCheckedBuild;

	public NameServerProcess(Path folder) {
		this.folder = folder;
	}

	/**
	 * Tells the process that the node runs, and starts a process if none answers.
	 * @param isCurrent whether the table shows all containers as they are
	 * @return whether a process answers
	 */
	public boolean keepAlive(boolean isCurrent) throws IOException {
		if (this.unit == null && !this.hasCheckedBuild) {
			this.hasCheckedBuild = true;
			if (findOwn().isPresent() && !readStarted().getLast().equals(BUILD)) {
				replace(true);
			}
		}
		if (ask(isCurrent)) {
			return true;
		}
		// a busy process gets more time than a missing one
		if (this.unit == null && (findOwn().isEmpty() || !awaitAnswer(isCurrent))) {
			replace(false);
		}
		return awaitAnswer(isCurrent);
	}

	/** Says how to start the process, as the end of a sentence. */
	public String remedy() {
		return (this.unit != null)
				? "run 'systemctl restart " + this.unit + "', and read 'journalctl -u " + this.unit + "'"
				: "read " + log() + ", and free the port " + NameServer.PORT + " if another program has it";
	}

	private boolean awaitAnswer(boolean isCurrent) {
		long start = System.nanoTime();
		while (!ask(isCurrent)) {
			if (System.nanoTime() - start > START_TIME.toNanos() || Thread.currentThread().isInterrupted()) {
				return false;
			}
			LockSupport.parkNanos(PAUSE.toNanos());
		}
		return true;
	}

	private static boolean ask(boolean isCurrent) {
		byte[] answer = DnsForwarder.forward(DnsQuestion.write(isCurrent ? NameZone.CURRENT : NameZone.BEHIND),
				new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), NameServer.PORT), ANSWER_TIME, false);
		return answer != null && DnsQuestion.isAuthoritative(answer);
	}

	/**
	 * Starts a process, and ends the one that a node has started before.
	 * @param overlaps whether the old one answers until the new one shares its port
	 */
	private void replace(boolean overlaps) throws IOException {
		Optional<ProcessHandle> old = findOwn();
		ProcessBuilder builder = new ProcessBuilder(command()).redirectErrorStream(true)
			.redirectOutput(log().toFile())
			.redirectInput(new File("/dev/null"));
		// the others can hold secrets, and the Java options of the node
		builder.environment().keySet().retainAll(List.of("PATH"));
		ProcessHandle process = builder.start().toHandle();
		try {
			long start = System.nanoTime();
			while (overlaps && Files.size(log()) == 0 && System.nanoTime() - start < START_TIME.toNanos()) {
				LockSupport.parkNanos(PAUSE.toNanos());
			}
			Files.write(started(), List.of(Long.toString(process.pid()), BUILD));
		}
		finally {
			old.ifPresent(ProcessHandle::destroyForcibly);
		}
	}

	private List<String> command() throws IOException {
		List<String> command = new ArrayList<>();
		// leave the node's terminal, so that Ctrl-C stops only the node
		Optional.ofNullable(NetworkPrograms.find("setsid")).ifPresent((setsid) -> command.add(setsid.toString()));
		command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
		try (InputStream options = Objects.requireNonNull(getClass().getResourceAsStream("/name-server.options"))) {
			new String(options.readAllBytes(), StandardCharsets.UTF_8).lines()
				.filter((line) -> line.startsWith("-"))
				.forEach(command::add);
		}
		command.addAll(List.of("-cp", CLASS_PATH));
		// only Spring Boot's loader finds the classes in a jar that contains jars
		command.addAll(ClassLoader.getSystemClassLoader().equals(getClass().getClassLoader())
				? List.of(NameServerMain.class.getName()) : List.of("-Dloader.main=" + NameServerMain.class.getName(),
						"org.springframework.boot.loader.launch.PropertiesLauncher"));
		command.addAll(List.of(this.folder.toString(), NameServerMain.Mode.WHILE_NEEDED.name()));
		return command;
	}

	/** Finds the process that a node has started. Another one can have its id by now. */
	private Optional<ProcessHandle> findOwn() {
		try {
			long pid = Long.parseLong(readStarted().getFirst());
			String command = Files.readString(Path.of("/proc/" + pid + "/cmdline"), StandardCharsets.ISO_8859_1);
			return ProcessHandle.of(pid)
				.filter((process) -> command.contains(NameServerMain.class.getName())
						&& command.contains("\0" + this.folder + "\0"));
		}
		catch (IOException | NumberFormatException ex) {
			return Optional.empty();
		}
	}

	private List<String> readStarted() throws IOException {
		return List.of(Files.readString(started()).strip().split("\n", -1));
	}

	private Path started() {
		return this.folder.resolve("process");
	}

	private Path log() {
		return this.folder.resolve("log");
	}

}
