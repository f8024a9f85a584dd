package com.deblox.dockermod;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * TCP ports that belong to one test until its process ends. The kernel gives a port that
 * a test has closed to whichever process asks next, so that a server cannot open it
 * again, or a stranger answers where the test expects a refusal.
 */
public final class TestPorts {

	/** Only Linux lets a server listen on the port of another socket. */
	private static final boolean CAN_SHARE = System.getProperty("os.name").equals("Linux");

	/** The garbage collector would close them. */
	private static final Queue<Socket> HOLDERS = new ConcurrentLinkedQueue<>();

	private TestPorts() {
	}

	/**
	 * Returns a port that refuses connections whenever the test has no server on it. A
	 * socket stays bound to it without listening, so the kernel chooses it for no other
	 * one. A server with {@code SO_REUSEADDR}, the default of Java, Go and nginx, can
	 * still open it by its number, also in another process and more than once.
	 */
	public static int reserve() {
		try {
			Socket holder = new Socket();
			holder.setReuseAddress(true);
			holder.bind(null);
			int port = holder.getLocalPort();
			if (CAN_SHARE) {
				HOLDERS.add(holder);
			}
			else {
				holder.close();
			}
			return port;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
