package com.deblox.dockermod.cluster.transport;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

import com.deblox.dockermod.TestPorts;

/**
 * Records the traffic between two nodes, and can change it.
 */
public final class RecordingProxy implements AutoCloseable {

	private final ServerSocket port;

	private final ByteArrayOutputStream recorded = new ByteArrayOutputStream();

	private volatile boolean changing;

	/**
	 * Starts the proxy.
	 * @param target the port of loopback to which it forwards
	 * @throws IOException if there is no free port
	 */
	public RecordingProxy(int target) throws IOException {
		this.port = new ServerSocket(TestPorts.reserve(), 50, InetAddress.getLoopbackAddress());
		Thread.ofVirtual().start(() -> {
			while (!this.port.isClosed()) {
				try {
					Socket client = this.port.accept();
					Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
					Thread.ofVirtual().start(() -> carry(client, server));
					Thread.ofVirtual().start(() -> carry(server, client));
				}
				catch (IOException ex) {
					// closed, or no server there
				}
			}
		});
	}

	private void carry(Socket from, Socket to) {
		try (from; to) {
			InputStream in = from.getInputStream();
			OutputStream out = to.getOutputStream();
			byte[] bytes = new byte[8192];
			for (int read = in.read(bytes); read >= 0; read = in.read(bytes)) {
				synchronized (this.recorded) {
					this.recorded.write(bytes, 0, read);
				}
				if (this.changing) {
					bytes[read - 1] ^= 1;
				}
				out.write(bytes, 0, read);
			}
		}
		catch (IOException ex) {
			// one side has closed
		}
	}

	public InetSocketAddress address() {
		return (InetSocketAddress) this.port.getLocalSocketAddress();
	}

	/** From now on one bit of each piece is changed. */
	public void change() {
		this.changing = true;
	}

	public String recorded() {
		synchronized (this.recorded) {
			return this.recorded.toString(StandardCharsets.ISO_8859_1);
		}
	}

	@Override
	public void close() throws IOException {
		this.port.close();
	}

}
