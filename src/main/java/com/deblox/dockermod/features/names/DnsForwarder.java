package com.deblox.dockermod.features.names;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Passes a query on to another name server. It reads only the header of the answer.
 */
final class DnsForwarder {

	private DnsForwarder() {
	}

	/** Returns the answer, or {@code null} if the server is silent, or has failed. */
	static byte @Nullable [] forward(byte[] query, InetSocketAddress server, Duration time, boolean isTcp) {
		try {
			int millis = (int) time.toMillis();
			byte[] answer = isTcp ? overTcp(query, server, millis) : overUdp(query, server, millis);
			return DnsQuestion.isAnswer(answer, query) ? answer : null;
		}
		catch (IOException | UncheckedIOException ex) {
			return null;
		}
	}

	private static byte[] overUdp(byte[] query, InetSocketAddress server, int millis) throws IOException {
		try (DatagramSocket socket = new DatagramSocket()) {
			socket.setSoTimeout(millis);
			socket.connect(server);
			socket.send(new DatagramPacket(query, query.length));
			DatagramPacket answer = new DatagramPacket(new byte[DnsQuestion.LONGEST_EDNS], DnsQuestion.LONGEST_EDNS);
			socket.receive(answer);
			return Arrays.copyOf(answer.getData(), answer.getLength());
		}
	}

	private static byte[] overTcp(byte[] query, InetSocketAddress server, int millis) throws IOException {
		try (Socket socket = new Socket()) {
			socket.setSoTimeout(millis);
			socket.connect(server, millis);
			socket.getOutputStream().write(DnsQuestion.withLength(query));
			DataInputStream in = new DataInputStream(socket.getInputStream());
			byte[] answer = new byte[in.readUnsignedShort()];
			in.readFully(answer);
			return answer;
		}
	}

}
