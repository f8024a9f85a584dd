package com.deblox.dockermod.scale;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.URLDecoder;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.regex.Pattern;

/**
 * Serves a stand-in over HTTP on a unix socket. It runs in the process that measures, so
 * its work does not count as that of a node.
 */
final class StandInServer {

	private static final Pattern VERSION = Pattern.compile("^/v[0-9.]+");

	private static final String HEAD = " -\r\nApi-Version: 1.48\r\nContent-Type: application/json\r\n";

	private final StandIn daemon;

	private final StandInApi api;

	private StandInServer(StandIn daemon) {
		this.daemon = daemon;
		this.api = new StandInApi(daemon);
	}

	/** Serves until this process ends. */
	static void start(StandIn daemon, Path socket) throws IOException {
		Files.deleteIfExists(socket);
		ServerSocketChannel port = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
		port.bind(UnixDomainSocketAddress.of(socket), 1000);
		Thread.startVirtualThread(() -> new StandInServer(daemon).accept(port));
	}

	private void accept(ServerSocketChannel port) {
		try (port) {
			while (port.isOpen()) {
				SocketChannel connection = port.accept();
				Thread.startVirtualThread(() -> serve(connection));
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private void serve(SocketChannel connection) {
		try (connection) {
			InputStream in = new BufferedInputStream(Channels.newInputStream(connection));
			OutputStream out = new BufferedOutputStream(Channels.newOutputStream(connection));
			while (connection.isOpen()) {
				exchange(in, out);
			}
		}
		catch (IOException | InterruptedException ex) {
			// the node has closed the connection, or has exited
		}
	}

	private void exchange(InputStream in, OutputStream out) throws IOException, InterruptedException {
		String[] request = line(in).split(" ", -1);
		byte[] body = body(in);
		URI uri = URI.create(request[1]);
		String path = VERSION.matcher(uri.getPath()).replaceFirst("");
		Map<String, String> query = new HashMap<>();
		for (String parameter : Objects.requireNonNullElse(uri.getRawQuery(), "").split("&", -1)) {
			String[] pair = parameter.split("=", 2);
			query.put(pair[0], URLDecoder.decode(pair[pair.length - 1], StandardCharsets.UTF_8));
		}
		this.daemon.received(request[0] + " " + path + (query.containsKey("filters") ? "?filters" : ""));
		this.daemon.awaitTurn();
		if (path.equals("/events") && !query.containsKey("until")) {
			streamEvents(query.getOrDefault("since", ""), out);
		}
		// nodes ask for past events only to learn about images, which never change here
		Answer answer = path.equals("/events") ? new Answer(200, "") : this.api.answer(request[0], path, query, body);
		byte[] bytes = answer.body().getBytes(StandardCharsets.UTF_8);
		write(out, "HTTP/1.1 " + answer.status() + HEAD + "Content-Length: " + bytes.length + "\r\n\r\n");
		out.write(bytes);
		out.flush();
	}

	/** Ends only when the connection breaks. */
	private void streamEvents(String since, OutputStream out) throws IOException, InterruptedException {
		BlockingQueue<String> lines = this.daemon.events().subscribe(since);
		try {
			write(out, "HTTP/1.1 200" + HEAD + "Transfer-Encoding: chunked\r\n\r\n");
			while (true) {
				out.flush();
				String line = lines.take();
				this.daemon.awaitTurn();
				write(out, Integer.toHexString(line.getBytes(StandardCharsets.UTF_8).length) + "\r\n" + line + "\r\n");
			}
		}
		finally {
			this.daemon.events().unsubscribe(lines);
		}
	}

	/** Reads the headers, and returns the body. */
	private static byte[] body(InputStream in) throws IOException {
		Map<String, String> headers = new HashMap<>();
		for (String header = line(in); !header.isEmpty(); header = line(in)) {
			String[] pair = header.toLowerCase(Locale.ROOT).split(":", 2);
			headers.put(pair[0], pair[1].strip());
		}
		if (!headers.containsKey("transfer-encoding")) {
			return in.readNBytes(Integer.parseInt(headers.getOrDefault("content-length", "0")));
		}
		ByteArrayOutputStream body = new ByteArrayOutputStream();
		int size;
		do {
			size = Integer.parseInt(line(in), 16);
			body.writeBytes(in.readNBytes(size));
			line(in);
		}
		while (size > 0);
		return body.toByteArray();
	}

	private static String line(InputStream in) throws IOException {
		StringBuilder line = new StringBuilder();
		for (int next = in.read(); next != '\n'; next = in.read()) {
			if (next < 0) {
				throw new IOException("The connection has ended");
			}
			line.append((char) next);
		}
		return line.toString().strip();
	}

	private static void write(OutputStream out, String text) throws IOException {
		out.write(text.getBytes(StandardCharsets.UTF_8));
	}

}
