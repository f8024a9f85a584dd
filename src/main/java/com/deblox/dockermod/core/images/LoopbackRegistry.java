package com.deblox.dockermod.core.images;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.formats.ImageReference;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ContentLengthStrategy;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.impl.io.ChunkedInputStream;
import org.apache.hc.core5.http.impl.io.ContentLengthInputStream;
import org.apache.hc.core5.http.impl.io.DefaultHttpRequestParser;
import org.apache.hc.core5.http.impl.io.SessionInputBufferImpl;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A registry to which this host's daemon can push, and from which nobody can pull.
 * Daemons accept plain HTTP on loopback without a setting. They try TLS first, which the
 * JDK's server would leave unanswered until their timeout. Thread-safe.
 */
final class LoopbackRegistry implements Closeable {

	private static final Logger logger = LoggerFactory.getLogger(LoopbackRegistry.class);

	private static final Pattern PATH = Pattern.compile("/v2/([^/]+)/(manifests|blobs/uploads|blobs)/([^/?]*)(\\?.*)?");

	private static final Http1Config LIMITS = Http1Config.custom()
		.setMaxLineLength(8192)
		.setMaxHeaderCount(100)
		.build();

	private static final int TLS_HANDSHAKE = 0x16;

	private static final Duration IDLE = Duration.ofMinutes(1);

	private final ServerSocket server = new ServerSocket(0, 256, InetAddress.ofLiteral("127.0.0.1"));

	private final Semaphore connections = new Semaphore(256);

	private final String secret = Sha256.hex(UUID.randomUUID().toString()).substring(0, 16);

	private final Map<String, PushedBlobs> repositories = new ConcurrentHashMap<>();

	LoopbackRegistry() throws IOException {
		Thread.ofVirtual().name("loopback-registry").start(this::accept);
	}

	/**
	 * Opens a repository, and returns its full name. The names repeat, because a daemon
	 * remembers each one for each layer.
	 */
	String open(PushedBlobs blobs) {
		for (int number = 0;; number++) {
			String name = ImageReference.COPY + this.secret + "-" + number;
			if (this.repositories.putIfAbsent(name, blobs) == null) {
				return "127.0.0.1:" + this.server.getLocalPort() + "/" + name;
			}
		}
	}

	void release(PushedBlobs blobs) {
		this.repositories.values().remove(blobs);
	}

	private void accept() {
		try (this.server) {
			while (true) {
				this.connections.acquireUninterruptibly();
				Socket socket = this.server.accept();
				Thread.startVirtualThread(() -> serve(socket));
			}
		}
		catch (IOException ex) {
			logger.debug("The registry for copies is closed: {}", ex.toString());
		}
	}

	private void serve(Socket socket) {
		try (socket) {
			socket.setSoTimeout((int) IDLE.toMillis());
			PushbackInputStream in = new PushbackInputStream(socket.getInputStream());
			int first = in.read();
			in.unread(first);
			socket.getOutputStream()
				.write(((first == TLS_HANDSHAKE) ? head(400) : answer(in)).getBytes(StandardCharsets.US_ASCII));
			socket.shutdownOutput();
			// a close with unread bytes would reset the connection before the answer is
			// read
			in.readNBytes(LIMITS.getBufferSize());
		}
		catch (IOException | HttpException ex) {
			logger.debug("A request to the registry for copies has failed: {}", ex.toString());
		}
		finally {
			this.connections.release();
		}
	}

	private String answer(InputStream in) throws IOException, HttpException {
		SessionInputBufferImpl buffer = new SessionInputBufferImpl(64 * 1024, LIMITS.getMaxLineLength());
		ClassicHttpRequest request = new DefaultHttpRequestParser(LIMITS).parse(buffer, in);
		String target = (request != null) ? String.valueOf(request.getPath()) : "";
		Matcher path = PATH.matcher(target);
		PushedBlobs blobs = path.matches() ? this.repositories.get(path.group(1)) : null;
		if (request == null || blobs == null) {
			return head(target.equals("/v2/") ? 200 : 404);
		}
		blobs.noteRequest();
		long length = DefaultContentLengthStrategy.INSTANCE.determineLength(request);
		return answer(request.getMethod(), path, blobs,
				(length == ContentLengthStrategy.CHUNKED) ? new ChunkedInputStream(buffer, in, LIMITS)
						: new ContentLengthInputStream(buffer, in, Math.max(length, 0)));
	}

	/**
	 * The classic store sends a whole blob with one PATCH, and containerd with the PUT.
	 */
	private static String answer(String method, Matcher path, PushedBlobs blobs, InputStream body) throws IOException {
		String upload = "Location: /v2/" + path.group(1) + "/blobs/uploads/next";
		return switch (method + " " + path.group(2)) {
			case "HEAD blobs" ->
				blobs.isAwaited(path.group(3)) ? head(404) : head(200, "Content-Type: application/octet-stream");
			case "POST blobs/uploads" -> head(202, upload, "Docker-Upload-UUID: next");
			case "PATCH blobs/uploads" -> head(202, upload, "Docker-Upload-UUID: next",
					"Range: 0-" + (Files.size(blobs.file(blobs.add(body))) - 1));
			case "PUT blobs/uploads", "PUT manifests" -> head(201, "Docker-Content-Digest: " + blobs.add(body));
			default -> head(404);
		};
	}

	private static String head(int status, String... headers) {
		return Stream
			.concat(Stream.of(headers),
					Stream.of("Docker-Distribution-Api-Version: registry/2.0", "Content-Length: 0",
							"Connection: close"))
			.collect(Collectors.joining("\r\n", "HTTP/1.1 " + status + " \r\n", "\r\n\r\n"));
	}

	@Override
	public void close() throws IOException {
		this.server.close();
	}

}
