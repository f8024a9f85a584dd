package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.linux.ChildProcess;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.io.ClassPathResource;

/**
 * Keeps a small process beside the node that shares the sockets of its name servers
 * ({@code name-relay.pl}). The {@link Firewall} asks a substitute only after a socket has
 * closed. The relay forwards the queries that wait in an open socket: while the node
 * hangs, and in the 0.2 s that a killed Java needs to exit. Not thread-safe.
 * <p>
 * While the node hangs, a query takes up to 1 s, and one over TCP fails. A kill still
 * loses the query that the node is answering, and a kill of all its processes loses those
 * that wait, and the next one. Such a lookup takes 4 s or more, and can fail.
 */
final class NameRelay implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(NameRelay.class);

	private final int port;

	private final int substitutePort;

	private List<Route> routes = List.of();

	private @Nullable ChildProcess process;

	private boolean hasWarned;

	NameRelay(int port, int substitutePort) {
		this.port = port;
		this.substitutePort = substitutePort;
	}

	/**
	 * Restarts the process if the routes have changed, or if it does not run.
	 * @param routes one for each open name server that has a substitute
	 */
	void update(List<Route> routes) {
		if (routes.equals(this.routes) && (routes.isEmpty() || (this.process != null && this.process.isAlive()))) {
			return;
		}
		close();
		this.routes = routes;
		try {
			this.process = routes.isEmpty() ? null : ChildProcess.start(command());
		}
		catch (IOException ex) {
			if (!this.hasWarned) {
				logger.warn("Lookups in spread networks can fail if this node hangs or is killed, because {}",
						ex.getMessage());
			}
			this.hasWarned = true;
		}
	}

	private List<String> command() throws IOException {
		Path perl = NetworkPrograms.find("perl");
		if (perl == null) {
			throw new IOException("this host lacks the program perl: install it");
		}
		List<String> command = new ArrayList<>(List.of(perl.toString(), "-e",
				new ClassPathResource("name-relay.pl").getContentAsString(StandardCharsets.UTF_8), "--",
				Long.toString(ProcessHandle.current().pid()), Integer.toString(this.port),
				Integer.toString(this.substitutePort)));
		this.routes.forEach((route) -> command
			.add(route.gateway() + " " + route.substitute() + " " + String.join(" ", route.clients())));
		return command;
	}

	@Override
	public void close() {
		if (this.process != null) {
			this.process.close();
		}
		this.process = null;
		this.routes = List.of();
	}

	/**
	 * Where the relay forwards the queries that one name server leaves unread.
	 *
	 * @param network the daemon's id of its network: a new one can have the gateway of an
	 * old one
	 * @param gateway its address
	 * @param substitute the address of the server that answers for it
	 * @param clients the addresses and ranges whose queries are forwarded
	 */
	record Route(String network, String gateway, String substitute, List<String> clients) {
	}

}
