package com.deblox.dockermod.features.overlay;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers DNS queries at the gateway of one overlay, over UDP and TCP. Docker's own
 * server in each container asks it for the names that it does not know. This server
 * refuses all names except those of containers, and Docker then asks the container's next
 * server. It forwards a query itself only if the container cannot reach the host's
 * servers.
 */
final class NameServer implements AutoCloseable {

	/**
	 * The port that Docker and other nodes ask. The node does not bind it, so other
	 * programs can.
	 */
	static final int DNS_PORT = 53;

	/** The port of the sockets, to which the {@link Firewall} brings the queries. */
	static final int PORT = 5753;

	private static final Logger logger = LoggerFactory.getLogger(NameServer.class);

	/**
	 * The most queries at a time; an eighth of it is the most TCP connections. Further
	 * ones are dropped.
	 */
	private static final int MOST = 256;

	private static final int IDLE_MILLIS = 2000;

	private final DatagramSocket udp;

	private final ServerSocket tcp;

	private final Zone zone;

	private final Semaphore questions = new Semaphore(MOST);

	private final Semaphore connections = new Semaphore(MOST / 8);

	/**
	 * Limits the forwarded queries, so that a slow server of the host cannot block the
	 * lookups of containers' names.
	 */
	private final Semaphore forwards = new Semaphore(MOST / 2);

	private NameServer(DatagramSocket udp, ServerSocket tcp, Zone zone) {
		this.udp = udp;
		this.tcp = tcp;
		this.zone = zone;
	}

	static NameServer open(InetSocketAddress address, Zone zone) throws IOException {
		// open an IPv4 socket, because the relay finds no others
		DatagramSocket udp = DatagramChannel.open(StandardProtocolFamily.INET).socket();
		NameServer server = new NameServer(udp, new ServerSocket(), zone);
		try {
			server.tcp.setReuseAddress(true);
			server.tcp.bind(address);
			// the relay of an earlier node can still have the port
			server.udp.setReuseAddress(true);
			server.udp.bind(server.tcp.getLocalSocketAddress());
		}
		catch (IOException ex) {
			server.close();
			throw ex;
		}
		Thread.ofVirtual().name("names-udp").start(() -> server.repeat(server::receive));
		Thread.ofVirtual().name("names-tcp").start(() -> server.repeat(server::accept));
		return server;
	}

	int port() {
		return this.tcp.getLocalPort();
	}

	/** Shows the {@link Firewall} that this server is open, with a datagram to itself. */
	void announce() {
		attempt(() -> this.udp.send(new DatagramPacket(new byte[1], 1, this.udp.getLocalSocketAddress())));
	}

	private void repeat(Step step) {
		while (!this.tcp.isClosed()) {
			if (!attempt(step)) {
				// pause, because a failure such as a lack of file descriptors would
				// repeat at once
				LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
			}
		}
	}

	private static boolean attempt(Step step) {
		try {
			step.run();
			return true;
		}
		catch (IOException ex) {
			logger.trace("A DNS question got no answer: {}", ex.toString());
			return false;
		}
	}

	/** Runs a step on a thread of its own, and returns whether a permit was free. */
	private static boolean start(Semaphore room, Step step) {
		if (!room.tryAcquire()) {
			return false;
		}
		Thread.ofVirtual().name("names").start(() -> {
			try {
				attempt(step);
			}
			finally {
				room.release();
			}
		});
		return true;
	}

	private void receive() throws IOException {
		DatagramPacket packet = new DatagramPacket(new byte[DnsQuestion.LONGEST_EDNS], DnsQuestion.LONGEST_EDNS);
		this.udp.receive(packet);
		start(this.questions, () -> {
			byte[] answer = answer(Arrays.copyOf(packet.getData(), packet.getLength()), packet.getAddress(), false);
			this.udp.send(new DatagramPacket(answer, answer.length, packet.getSocketAddress()));
		});
	}

	private void accept() throws IOException {
		Socket socket = this.tcp.accept();
		if (!start(this.connections, () -> serve(socket))) {
			socket.close();
		}
	}

	/** Ends with an exception when the client closes the connection, or is idle. */
	private void serve(Socket socket) throws IOException {
		try (socket) {
			socket.setSoTimeout(IDLE_MILLIS);
			DataInputStream in = new DataInputStream(socket.getInputStream());
			while (!this.tcp.isClosed()) {
				byte[] answer = answer(in.readNBytes(in.readUnsignedShort()), socket.getInetAddress(), true);
				socket.getOutputStream().write(DnsQuestion.withLength(answer));
			}
		}
	}

	private byte[] answer(byte[] message, InetAddress client, boolean isTcp) throws IOException {
		DnsQuestion question = DnsQuestion.read(message);
		if (question == null) {
			throw new IOException("it is no question");
		}
		List<byte[]> records = this.zone.find(question, client.getHostAddress());
		if (records != null) {
			return question.answer(records, isTcp ? DnsQuestion.LONGEST_MESSAGE : DnsQuestion.LONGEST_DATAGRAM);
		}
		if (!this.forwards.tryAcquire()) {
			return question.refuse();
		}
		try {
			byte[] answer = DnsForwarder.forward(message, this.zone.forwarders(client.getHostAddress()), isTcp);
			return (answer != null) ? answer : question.refuse();
		}
		finally {
			this.forwards.release();
		}
	}

	@Override
	public void close() {
		attempt(this.tcp::close);
		this.udp.close();
	}

	/** The names that a server knows. */
	interface Zone {

		/**
		 * Finds the data of the records for a question.
		 * @return the records, or {@code null} if this client has no such name
		 */
		@Nullable List<byte[]> find(DnsQuestion question, String client);

		/** Returns the servers that get a client's questions for all other names. */
		List<InetSocketAddress> forwarders(String client);

	}

	/** Work on a socket, which can fail. */
	private interface Step {

		void run() throws IOException;

	}

}
