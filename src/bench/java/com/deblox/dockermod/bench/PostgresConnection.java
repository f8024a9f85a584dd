package com.deblox.dockermod.bench;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A connection to a PostgreSQL that asks for no password. It sends simple queries.
 */
final class PostgresConnection implements AutoCloseable {

	private static final int PROTOCOL = 3 << 16;

	private static final int CONNECT_MILLIS = 200;

	private static final int ANSWER_MILLIS = 60_000;

	private final Socket socket = new Socket();

	private final DataInputStream in;

	PostgresConnection(String host, int port) throws IOException {
		try {
			this.socket.connect(new InetSocketAddress(host, port), CONNECT_MILLIS);
			this.socket.setSoTimeout(ANSWER_MILLIS);
			this.socket.setTcpNoDelay(true);
			this.in = new DataInputStream(new BufferedInputStream(this.socket.getInputStream()));
			byte[] user = "user\0postgres\0\0".getBytes(StandardCharsets.UTF_8);
			exchange(ByteBuffer.allocate(8 + user.length).putInt(8 + user.length).putInt(PROTOCOL).put(user).array());
		}
		catch (IOException ex) {
			this.socket.close();
			throw ex;
		}
	}

	/** Runs statements in one transaction, and returns the first column of the rows. */
	List<String> query(String statements) throws IOException {
		byte[] text = (statements + "\0").getBytes(StandardCharsets.UTF_8);
		return exchange(ByteBuffer.allocate(5 + text.length).put((byte) 'Q').putInt(4 + text.length).put(text).array());
	}

	private List<String> exchange(byte[] message) throws IOException {
		this.socket.getOutputStream().write(message);
		List<String> rows = new ArrayList<>();
		byte type;
		do {
			type = this.in.readByte();
			byte[] body = new byte[this.in.readInt() - 4];
			this.in.readFully(body);
			if (type == 'E') {
				throw new IOException(
						"PostgreSQL answers: " + new String(body, StandardCharsets.UTF_8).replace('\0', ' '));
			}
			if (type == 'D') {
				rows.add(new String(body, 6, ByteBuffer.wrap(body).getInt(2), StandardCharsets.UTF_8));
			}
		}
		while (type != 'Z');
		return rows;
	}

	@Override
	public void close() throws IOException {
		this.socket.close();
	}

}
