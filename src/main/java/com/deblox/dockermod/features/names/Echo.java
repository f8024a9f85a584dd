package com.deblox.dockermod.features.names;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Finds the largest packet that reaches another host's name server, with padded queries.
 * That server pads its answer to the same size, so both directions count. A ping would
 * need the capability {@code CAP_NET_RAW}.
 */
public final class Echo {

	static final String NAME = "echo.dockermod";

	/** The headers of IPv4 and UDP. */
	private static final int HEADERS = 28;

	/** Each path of IPv4 carries such a packet, also inside the tunnels. */
	private static final int SMALLEST = 400;

	private static final int STEPS = 16;

	private static final Duration ANSWER_TIME = Duration.ofSeconds(1);

	private final DatagramSocket socket;

	private final InetSocketAddress server;

	private final int mtu;

	private int largest;

	private Echo(DatagramSocket socket, InetSocketAddress server, int mtu) {
		this.socket = socket;
		this.server = server;
		this.mtu = mtu;
	}

	/**
	 * Measures a path, with one packet if that passes, and else within 3 s.
	 * @return the size of the largest packet that has passed, at most the MTU, or 0
	 */
	public static int measure(InetSocketAddress server, int mtu) {
		// a connected socket would fail at the kernel's advice to send smaller packets
		try (DatagramSocket socket = new DatagramSocket()) {
			Echo echo = new Echo(socket, server, mtu);
			echo.ask(IntStream.of(mtu));
			int smallest = Math.min(SMALLEST, mtu);
			int step = Math.ceilDiv(mtu - smallest, STEPS);
			// the largest go first, so a busy server cannot answer only the small ones
			echo.ask(IntStream.concat(IntStream.of(mtu, mtu),
					IntStream.rangeClosed(1, STEPS).map((i) -> Math.max(smallest, mtu - i * step))));
			int found = echo.largest;
			if (found > 0) {
				echo.ask(IntStream.concat(IntStream.of(mtu),
						IntStream.range(1, STEPS).map((i) -> Math.min(mtu, found + step - i * step / STEPS))));
			}
			return echo.largest;
		}
		catch (IOException ex) {
			return 0;
		}
	}

	/** Sends packets of these sizes, unless one of the full size has passed. */
	private void ask(IntStream sizes) throws IOException {
		if (this.largest == this.mtu) {
			return;
		}
		for (int size : sizes.toArray()) {
			byte[] query = DnsQuestion.write(NAME);
			// the id of the query comes back in its answer
			byte[] padded = ByteBuffer.wrap(Arrays.copyOf(query, Math.max(query.length, size - HEADERS)))
				.putShort((short) size)
				.array();
			this.socket.send(new DatagramPacket(padded, padded.length, this.server));
		}
		long end = System.nanoTime() + ANSWER_TIME.toNanos();
		DatagramPacket answer = new DatagramPacket(new byte[Short.BYTES], Short.BYTES);
		try {
			while (this.largest < this.mtu && end - System.nanoTime() > 0) {
				this.socket.setSoTimeout((int) Duration.ofNanos(end - System.nanoTime()).toMillis() + 1);
				this.socket.receive(answer);
				int size = Short.toUnsignedInt(ByteBuffer.wrap(answer.getData()).getShort());
				if (this.server.equals(answer.getSocketAddress()) && size <= this.mtu) {
					this.largest = Math.max(this.largest, size);
				}
			}
		}
		catch (SocketTimeoutException ex) {
			// the other packets are lost, or late
		}
	}

}
