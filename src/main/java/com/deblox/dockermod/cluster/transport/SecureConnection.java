package com.deblox.dockermod.cluster.transport;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;

import com.deblox.dockermod.base.bytes.BulkStream;
import com.deblox.dockermod.base.docker.Connection;
import com.deblox.dockermod.cluster.transport.NodeHandshake.Purpose;
import com.deblox.dockermod.cluster.transport.NodeHandshake.Session;
import com.deblox.dockermod.server.security.ClusterSecret;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * A connection between two nodes that carries one stream in each direction, encrypted in
 * records as those of the members are. An empty record ends a direction: without it the
 * reader gets an exception, so nobody can truncate a stream unnoticed. One thread may
 * read while another writes.
 */
public final class SecureConnection implements Connection {

	private final Socket socket;

	private final Input in;

	private final Output out;

	private SecureConnection(Socket socket, Session session, Runnable proven) throws IOException {
		this.socket = socket;
		this.in = new Input(socket.getInputStream(), session.receiver(), proven);
		this.out = new Output(socket.getOutputStream(), session.sender());
	}

	/**
	 * Connects to another node.
	 * @param address the address of its port for streams
	 * @param timeout the longest time for connecting, and for the handshake
	 * @throws RefusedHandshakeException if no node of this cluster answers there
	 * @throws IOException if there is no connection
	 */
	public static SecureConnection connect(InetSocketAddress address, ClusterSecret secret, Duration timeout)
			throws IOException {
		SecureConnection connection = connect(address, secret, timeout, timeout);
		connection.socket.setSoTimeout(0);
		return connection;
	}

	/**
	 * Connects to another node that must never be silent for long.
	 * @param address the address of its port for streams
	 * @param timeout the longest time for connecting
	 * @param silence the longest time for the handshake, and for each later read
	 * @throws IOException if there is no connection
	 */
	public static SecureConnection connect(InetSocketAddress address, ClusterSecret secret, Duration timeout,
			Duration silence) throws IOException {
		Socket socket = new Socket();
		try {
			configure(socket);
			socket.connect(address, (int) timeout.toMillis());
			socket.setSoTimeout((int) silence.toMillis());
			NodeHandshake handshake = NodeHandshake.connect(secret.connectionKeys().getFirst(), Purpose.STREAMS);
			socket.getOutputStream().write(handshake.hello());
			byte[] answer = message(socket);
			LocalPeers.check(secret, socket);
			Session session = handshake.finish(answer);
			return new SecureConnection(socket, session, () -> {
			});
		}
		catch (IOException | RuntimeException ex) {
			socket.close();
			throw ex;
		}
	}

	/**
	 * Accepts a connection from another node. The caller must close the socket if the
	 * handshake takes too long.
	 * @param proven is called when the other node has proved that it knows the secret
	 * @throws RefusedHandshakeException if it is not a node of this cluster
	 * @throws IOException if the connection broke
	 */
	static SecureConnection accept(Socket socket, ClusterSecret secret, Runnable proven) throws IOException {
		configure(socket);
		byte[] hello = message(socket);
		try {
			LocalPeers.check(secret, socket);
			Session session = NodeHandshake.accept(secret.connectionKeys(), Purpose.STREAMS, hello);
			socket.getOutputStream().write(session.answer());
			return new SecureConnection(socket, session, proven);
		}
		catch (RefusedHandshakeException ex) {
			socket.getOutputStream().write(NodeHandshake.reply(ex, hello));
			throw ex;
		}
	}

	/** Without keep-alive, the streams of a host that lost its power would stay open. */
	private static void configure(Socket socket) throws IOException {
		socket.setTcpNoDelay(true);
		socket.setKeepAlive(true);
		socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 10);
		socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 5);
		socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 4);
	}

	/** Reads the other side's message, and stops early if it is not of a node. */
	private static byte[] message(Socket socket) throws IOException {
		InputStream in = socket.getInputStream();
		byte[] message = in.readNBytes(NodeHandshake.PREFIX);
		NodeHandshake.check(message);
		byte[] rest = in.readNBytes(NodeHandshake.LENGTH - message.length);
		if (message.length + rest.length < NodeHandshake.LENGTH) {
			throw new EOFException("The other side closed the connection during the handshake");
		}
		return ByteBuffer.allocate(NodeHandshake.LENGTH).put(message).put(rest).array();
	}

	@Override
	public InputStream in() {
		return this.in;
	}

	@Override
	public OutputStream out() {
		return this.out;
	}

	@Override
	public void shutdownOutput() throws IOException {
		this.out.end();
	}

	/**
	 * Waits until the other node closes the connection, once nothing more is to be read.
	 * @throws IOException if the connection broke
	 */
	public void awaitClose() throws IOException {
		this.in.awaitClose();
	}

	@Override
	public void close() throws IOException {
		this.socket.close();
	}

	/**
	 * Decrypts record by record, into the caller's buffer if the record fits there.
	 */
	private static final class Input extends BulkStream {

		private final DataInputStream in;

		private final NoiseCipher cipher;

		/** Called once, with the first record. */
		private @Nullable Runnable proven;

		private ByteBuffer sealed = ByteBuffer.allocate(0);

		private ByteBuffer plain = ByteBuffer.allocate(0);

		private boolean ended;

		Input(InputStream in, NoiseCipher cipher, Runnable proven) {
			this.in = new DataInputStream(new BufferedInputStream(in, 1024));
			this.cipher = cipher;
			this.proven = proven;
		}

		@Override
		public int read(byte[] bytes, int offset, int length) throws IOException {
			if (length == 0) {
				return 0;
			}
			if (!this.plain.hasRemaining()) {
				if (this.ended) {
					return -1;
				}
				int next = next();
				if (next == 0) {
					this.ended = true;
					return -1;
				}
				if (next <= length) {
					decrypt(ByteBuffer.wrap(bytes, offset, length));
					return next;
				}
				this.plain = room(this.plain, next);
				decrypt(this.plain);
				this.plain.flip();
			}
			int count = Math.min(length, this.plain.remaining());
			this.plain.get(bytes, offset, count);
			return count;
		}

		/** Reads a record, and returns the number of bytes that it carries. */
		private int next() throws IOException {
			int length = this.in.readUnsignedShort();
			if (length < NoiseCipher.TAG) {
				throw new IOException("Another node sent a record of " + length + " bytes");
			}
			this.sealed = room(this.sealed, length);
			this.in.readFully(this.sealed.array(), 0, length);
			if (length == NoiseCipher.TAG) {
				decrypt(ByteBuffer.allocate(0));
			}
			return length - NoiseCipher.TAG;
		}

		private void decrypt(ByteBuffer target) throws IOException {
			try {
				this.cipher.decrypt(this.sealed, target);
			}
			catch (GeneralSecurityException ex) {
				throw new IOException("The data from another node was changed in transit", ex);
			}
			Runnable proven = this.proven;
			if (proven != null) {
				this.proven = null;
				proven.run();
			}
		}

		void awaitClose() throws IOException {
			while (this.in.read() >= 0) {
				// nobody reads the bytes after the end
			}
		}

		@Override
		public int available() throws IOException {
			return this.plain.hasRemaining() ? this.plain.remaining() : Math.min(this.in.available(), 1);
		}

	}

	/**
	 * Encrypts each write, in records of at most 32 KB.
	 */
	private static final class Output extends OutputStream {

		private final OutputStream out;

		private final NoiseCipher cipher;

		/** The end may come from another thread than the rest. */
		private final ReentrantLock lock = new ReentrantLock();

		private ByteBuffer record = ByteBuffer.allocate(0);

		private boolean ended;

		Output(OutputStream out, NoiseCipher cipher) {
			this.out = out;
			this.cipher = cipher;
		}

		@Override
		public void write(int b) throws IOException {
			write(new byte[] { (byte) b }, 0, 1);
		}

		@Override
		public void write(byte[] bytes, int offset, int length) throws IOException {
			for (int sent = 0; sent < length; sent += RecordEncoder.LIMIT) {
				send(ByteBuffer.wrap(bytes, offset + sent, Math.min(length - sent, RecordEncoder.LIMIT)), false);
			}
		}

		void end() throws IOException {
			send(ByteBuffer.allocate(0), true);
		}

		private void send(ByteBuffer plain, boolean last) throws IOException {
			this.lock.lock();
			try {
				if (this.ended) {
					throw new IOException("This side has ended its stream");
				}
				this.ended = last;
				int length = plain.remaining() + NoiseCipher.TAG;
				this.record = room(this.record, RecordEncoder.HEADER + length);
				this.record.putShort((short) length);
				this.cipher.encrypt(plain, this.record);
				this.out.write(this.record.array(), 0, this.record.position());
			}
			catch (GeneralSecurityException ex) {
				throw new IOException("This Java cannot encrypt", ex);
			}
			finally {
				this.lock.unlock();
			}
		}

	}

	/** Most streams are idle, so a buffer grows only on demand. */
	private static ByteBuffer room(ByteBuffer buffer, int length) {
		return (buffer.capacity() >= length) ? buffer.clear().limit(length) : ByteBuffer.allocate(length);
	}

}
