package com.deblox.dockermod.cli.projects;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.docker.Connection;
import com.deblox.dockermod.base.docker.Dialer;
import com.deblox.dockermod.cli.connection.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * A private socket through which the docker command builds on one host, whichever node
 * the command is connected to. BuildKit's clients cannot name a node or send a token, so
 * the relay adds both to each request.
 */
final class BuildRelay implements Closeable {

	private static final Pattern BUILD = Pattern.compile("^(POST (?:/v[\\d.]+)?/(?:build|session|grpc))(?:\\?|(?= ))");

	private static final Pattern UPGRADE = Pattern.compile("(?im)^Upgrade:");

	private static final Pattern HOST = Pattern.compile("(?im)^Host:.*");

	private static final int LONGEST_HEAD = 1024 * 1024;

	private static final int MOST_CONNECTIONS = 256;

	private final ServerSocketChannel server;

	private final NodeAddress address;

	private final Dialer dialer;

	private final @Nullable String token;

	private final String host;

	private final Semaphore room = new Semaphore(MOST_CONNECTIONS);

	/**
	 * Starts to listen.
	 * @param socket must lie in a folder that only this user can enter
	 */
	BuildRelay(Path socket, NodeAddress address, Dialer dialer, @Nullable String token, String host)
			throws IOException {
		this.server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
		this.address = address;
		this.dialer = dialer;
		this.token = token;
		this.host = host;
		Thread.ofPlatform().daemon().name("build-relay").start(this::accept);
	}

	private void accept() {
		try {
			while (true) {
				this.room.acquireUninterruptibly();
				SocketChannel client = this.server.accept();
				Thread.ofPlatform().daemon().name("build-response").start(() -> serve(client));
			}
		}
		catch (IOException ex) {
			// the build has ended
		}
	}

	private void serve(SocketChannel client) {
		try (client; Connection node = this.dialer.dial()) {
			InputStream request = new BufferedInputStream(Channels.newInputStream(client));
			String head = rewrite(readHead(request), this.host, this.address.hostAndPort(), this.token);
			node.out().write(head.getBytes(StandardCharsets.ISO_8859_1));
			node.out().flush();
			Thread.ofPlatform().daemon().name("build-request").start(() -> upload(request, node));
			node.in().transferTo(Channels.newOutputStream(client));
		}
		catch (IOException ex) {
			// the docker command reports the closed connection
		}
		finally {
			this.room.release();
		}
	}

	/** A client that leaves must end its build. */
	private static void upload(InputStream request, Connection node) {
		try (node) {
			byte[] bytes = new byte[64 * 1024];
			for (int count = request.read(bytes); count >= 0; count = request.read(bytes)) {
				node.out().write(bytes, 0, count);
				node.out().flush();
			}
		}
		catch (IOException ex) {
			// the response has ended, or says why
		}
	}

	static String readHead(InputStream request) throws IOException {
		StringBuilder head = new StringBuilder();
		while (head.indexOf("\r\n\r\n", Math.max(0, head.length() - 4)) < 0) {
			int next = request.read();
			if (next < 0 || head.length() > LONGEST_HEAD) {
				throw new EOFException();
			}
			head.append((char) next);
		}
		return head.substring(0, head.length() - 2);
	}

	/** Allows one request for each connection, so the relay need not read any body. */
	static String rewrite(String head, String host, String authority, @Nullable String token) {
		Matcher build = BUILD.matcher(head);
		String addressed = !build.find() ? head : build.group(1) + "?node=" + host
				+ (build.group().endsWith("?") ? "&" : "") + head.substring(build.end());
		return HOST.matcher(addressed).replaceFirst(Matcher.quoteReplacement("Host: " + authority))
				+ ((token != null) ? "Authorization: Bearer " + token + "\r\n" : "")
				+ (UPGRADE.matcher(head).find() ? "" : "Connection: close\r\n") + "\r\n";
	}

	@Override
	public void close() throws IOException {
		this.server.close();
	}

}
