package com.deblox.dockermod.features.names;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

import org.jspecify.annotations.Nullable;

/**
 * Receives DNS queries over UDP and TCP. Docker's own server in each container sends it
 * those for the names that it does not know.
 */
public final class NameServer implements AutoCloseable {

	/**
	 * The port that Docker and other hosts ask. This server does not bind it, so other
	 * programs can.
	 */
	public static final int DNS_PORT = 53;

	/** The port of the sockets, to which the firewall brings the queries. */
	public static final int PORT = 5753;

	/**
	 * The most queries at a time; an eighth of it is the most TCP connections. Further
	 * ones are dropped.
	 */
	static final int MOST = 256;

	private static final int IDLE_MILLIS = 2000;

	private final DatagramSocket udp;

	private final ServerSocket tcp;

	private final Zone zone;

	private final Semaphore questions = new Semaphore(MOST);

	private final Semaphore connections = new Semaphore(MOST / 8);

	private NameServer(DatagramSocket udp, ServerSocket tcp, Zone zone) {
		this.udp = udp;
		this.tcp = tcp;
		this.zone = zone;
	}

	/**
	 * Opens a server. A process of the same user can share its port, and so take over
	 * without a gap.
	 * @param inherited a UDP socket that is bound already, or {@code null}
	 */
	static NameServer open(InetSocketAddress address, @Nullable DatagramChannel inherited, Zone zone)
			throws IOException {
		// the firewall has no rules for IPv6
		DatagramChannel udp = (inherited != null) ? inherited : DatagramChannel.open(StandardProtocolFamily.INET);
		NameServer server = new NameServer(udp.socket(), ServerSocketChannel.open(StandardProtocolFamily.INET).socket(),
				zone);
		try {
			server.tcp.setOption(StandardSocketOptions.SO_REUSEPORT, true).bind(address);
			if (inherited == null) {
				udp.setOption(StandardSocketOptions.SO_REUSEPORT, true).bind(address);
			}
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
		return this.zone.answer(question, message, client, isTcp);
	}

	@Override
	public void close() {
		attempt(this.tcp::close);
		this.udp.close();
	}

	/** The names that a server knows. */
	interface Zone {

		/**
		 * Answers a question.
		 * @param query its whole message, with the options of EDNS
		 */
		byte[] answer(DnsQuestion question, byte[] query, InetAddress client, boolean isTcp);

	}

	/** Work on a socket, which can fail. */
	private interface Step {

		void run() throws IOException;

	}

}
