package com.deblox.dockermod.features.ingress.requests;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.docker.DockerEngine;
import com.deblox.dockermod.base.docker.LogReader;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.StreamOptions;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Takes the new lines out of the proxy's access log. One shell stays in the proxy's
 * container for that, and exits with its input. One thread may collect, and any may close
 * it.
 */
public final class LogCollector implements AutoCloseable {

	public static final String FOLDER = "/dockermod/log";

	public static final String MOUNT_OPTIONS = "size=32m,mode=700";

	/**
	 * Traefik opens its file anew at the signal, and from then on leaves the old one
	 * alone. The proxy of an older version lacks the folder.
	 */
	private static final String SCRIPT = """
			cd "$1" || while read -r _; do echo .; done
			while read -r _; do
				[ ! -e old ] && [ -s new ] && mv new old
				[ -e new ] || { kill -USR1 1; sleep 0.1; }
				[ -e new ] && [ -e old ] && cat old && rm old
				printf '\\n.\\n'
			done
			""";

	/** The argument with which Traefik also logs the name that a visitor asks for. */
	public static final String KEEP_HOST = "--accessLog.fields.names." + LoggedRequest.HOST + "=keep";

	private static final Duration TIME = Duration.ofSeconds(30);

	private final EngineClient daemon;

	private volatile @Nullable Shell shell;

	public LogCollector(DockerEngine daemon) {
		this.daemon = EngineClient.ofNode(daemon, TIME);
	}

	/**
	 * Returns the arguments with which Traefik logs into a folder. It drops all headers
	 * by default.
	 */
	public static List<String> arguments(String folder) {
		return Stream
			.concat(Stream.of("filePath=" + folder + "/new", "format=json", "fields.defaultMode=drop"),
					LoggedRequest.FIELDS.stream().map((field) -> "fields.names." + field + "=keep"))
			.map("--accessLog."::concat)
			.toList();
	}

	public void collect(Consumer<String> lines) {
		Shell current = Objects.requireNonNullElseGet(this.shell, this::open);
		this.shell = current;
		CompletableFuture<Boolean> isComplete = new CompletableFuture<Boolean>().completeOnTimeout(false,
				TIME.toSeconds(), TimeUnit.SECONDS);
		isComplete.thenAccept((complete) -> {
			if (!complete) {
				close();
			}
		});
		try {
			isComplete.complete(current.read(lines));
		}
		finally {
			isComplete.complete(false);

		}
	}

	private Shell open() {
		ObjectNode spec = JsonNodeFactory.instance.objectNode().put("AttachStdin", true).put("AttachStdout", true);
		// Docker's events show the whole command line
		spec.putArray("Env").add("SCRIPT=" + SCRIPT);
		spec.putArray("Cmd").add("sh").add("-c").add("eval \"$SCRIPT\"").add("log").add(FOLDER);
		EngineResponse response = this.daemon.stream("POST",
				DockerPath.of("exec", this.daemon.createExec(Provenance.INGRESS, spec), "start"),
				JsonNodeFactory.instance.objectNode(), StreamOptions.upgradeTo("tcp"));
		return new Shell(response, new LogReader(response.body()));
	}

	@Override
	public void close() {
		Shell last = this.shell;
		this.shell = null;
		if (last != null) {
			last.response().close();
		}
	}

	private record Shell(EngineResponse response, LogReader output) {

		/** Returns whether the shell still runs. */
		boolean read(Consumer<String> lines) {
			try {
				OutputStream input = Objects.requireNonNull(this.response.hijacked()).output();
				input.write('\n');
				input.flush();
				for (LogReader.Line line = this.output.next(); line != null; line = this.output.next()) {
					if (line.text().equals(".")) {
						return true;
					}
					lines.accept(line.text());
				}
				return false;
			}
			catch (IOException ex) {
				return false;
			}
		}

	}

}
