package com.deblox.dockermod.features.overlay;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.discovery.HazelcastSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Another host that shares an overlay with this one. A thread follows its report, on a
 * connection of its own: after a network split, the cluster needs several seconds longer
 * to merge.
 * <p>
 * The names of a host count as long as the <em>host</em> is up, even without its node. So
 * if the node is silent, the thread asks the kernel there, through the overlay.
 * Thread-safe.
 * <p>
 * While that node is down, this one does not learn of containers that start or stop
 * there.
 */
final class Neighbour implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(Neighbour.class);

	/** Nothing listens at this port of a gateway, so its kernel refuses at once. */
	static final int PROBE_PORT = 5703;

	/**
	 * The time for one connect. It is short, because TCP backs off during a network
	 * split, and a new attempt notices sooner that the split has healed.
	 */
	static final Duration CONNECT_TIME = Duration.ofMillis(400);

	static final Duration READ_TIME = ReportStream.HEARTBEAT.multipliedBy(2);

	private static final Duration PAUSE = Duration.ofMillis(250);

	private static final Duration PROBE_INTERVAL = Duration.ofSeconds(2);

	private final NodeName name;

	private final InetSocketAddress address;

	private final List<String> networks;

	private final Transport transport;

	private final ChangeSignal signal;

	private final Thread thread = Thread.ofVirtual().name("overlay-neighbour").unstarted(this::run);

	private volatile OverlayReport report;

	/** The time at which the host counts as dead, unless it gives a sign of life. */
	private volatile Deadline life;

	private volatile State state = State.NEW;

	/**
	 * Creates a neighbour.
	 * @param address the address of its port for streams
	 * @param networks the ids of this host's overlays
	 * @param report its last report
	 */
	Neighbour(NodeName name, InetSocketAddress address, List<String> networks, OverlayReport report,
			Transport transport, ChangeSignal signal) {
		this.name = name;
		this.address = address;
		this.networks = networks;
		this.report = report.only(networks);
		this.transport = transport;
		this.signal = signal;
		this.life = Deadline.in(Duration.ZERO);
	}

	Neighbour start() {
		this.thread.start();
		return this;
	}

	/** Returns this neighbour, or a new one if its address or the overlays differ. */
	Neighbour with(InetSocketAddress address, List<String> networks) {
		if (address.equals(this.address) && networks.equals(this.networks)) {
			return this;
		}
		close();
		Neighbour next = new Neighbour(this.name, address, networks, this.report, this.transport, this.signal);
		next.life = this.life;
		next.state = this.state;
		return next.start();
	}

	NodeName name() {
		return this.name;
	}

	InetSocketAddress address() {
		return this.address;
	}

	OverlayReport report() {
		return this.report;
	}

	/** Whether the host is up, so that its names count. */
	boolean isAlive() {
		return !this.life.isExpired();
	}

	State state() {
		return this.state;
	}

	private void run() {
		Deadline probe = Deadline.in(Duration.ZERO);
		try {
			while (!Thread.currentThread().isInterrupted()) {
				Deadline pause = Deadline.in(PAUSE);
				// probe first, but use the result only if the node sends no report, or
				// the old names would come back just before the new ones arrive
				boolean answers = false;
				if (this.state != State.FOLLOWED && probe.isExpired()) {
					probe = Deadline.in(PROBE_INTERVAL);
					answers = probe();
				}
				if (!follow() && answers) {
					this.life = Deadline.in(HazelcastSettings.SILENCE);
				}
				change(State.SILENT);
				Thread.sleep(pause.remaining());
			}
		}
		catch (InterruptedException ex) {
			// the neighbour is closed
		}
	}

	private boolean probe() {
		return this.report.segments()
			.stream()
			.limit(2)
			.anyMatch((segment) -> this.transport.reaches(segment.gateway(), CONNECT_TIME));
	}

	/** Reads lines until the connection ends, and returns whether there was one. */
	private boolean follow() {
		boolean hasRead = false;
		try (BufferedReader lines = new BufferedReader(new InputStreamReader(
				this.transport.follow(this.name, this.address, this.networks), StandardCharsets.UTF_8))) {
			for (String line = lines.readLine(); line != null; line = lines.readLine()) {
				hasRead = true;
				if (!line.isEmpty()) {
					this.report = this.report.with(JsonMapper.shared().readValue(line, OverlayReport.class));
				}
				this.life = Deadline.in(HazelcastSettings.SILENCE);
				change(State.FOLLOWED);
				if (!line.isEmpty()) {
					this.signal.send();
				}
			}
		}
		catch (IOException | EngineException | JacksonException ex) {
			logger.trace("{} sends no report: {}", this.name, ex.toString());
		}
		return hasRead;
	}

	private void change(State state) {
		if (this.state != state) {
			this.state = state;
			this.signal.send();
		}
	}

	@Override
	public void close() {
		// the interrupt also closes the socket on which the virtual thread waits
		this.thread.interrupt();
	}

	/** The states of the connection with the node. */
	enum State {

		NEW, FOLLOWED, SILENT

	}

	/** The calls to other hosts. */
	interface Transport {

		/** Opens the report of a node. A read fails after {@link #READ_TIME}. */
		InputStream follow(NodeName node, InetSocketAddress address, List<String> networks) throws IOException;

		/** Whether the kernel of a host answers at its address in an overlay. */
		boolean reaches(String gateway, Duration timeout);

		/** Returns the size of the largest packet that its name server answers, or 0. */
		int echo(String gateway, int mtu);

		/** Sends a packet towards a container, which its host notes and then drops. */
		void knock(String container);

	}

}
