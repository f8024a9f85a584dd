package com.deblox.dockermod.features.ingress.probes;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a port speaks the protocol that its label names. A port that does
 * gets one harmless request.
 *
 * @param target the address and the port
 * @param domain the name to which the application answers
 */
public record ProtocolProbe(String target, String domain) {

	public static final String HTTP = "http";

	public static final String HTTPS = "https";

	public static final String H2C = "h2c";

	public static final List<String> SCHEMES = List.of(HTTP, HTTPS, H2C);

	/** The result for a port that has not answered in time, and may only be slow. */
	public static final String SILENCE = "silence";

	private static final int TIMEOUT_MILLIS = 4000;

	/** The length of a frame's head in HTTP/2. */
	private static final int HEAD = 9;

	private static final int STATUS = 3;

	/**
	 * Returns what the port speaks in place of a scheme: another scheme, or an empty
	 * string for none of them. It can also be {@link #SILENCE}.
	 */
	public Optional<String> findOtherThan(String scheme) {
		String first = ask(scheme);
		if (first == null && scheme.equals(HTTP)) {
			return Optional.of(SILENCE);
		}
		// servers also answer plain HTTP at their TLS port, with the status 400
		if (first != null && schemeOf(first).equals(scheme) && !first.endsWith(" 400")) {
			return Optional.empty();
		}
		List<String> spoken = SCHEMES.stream()
			.gather(Gatherers.mapConcurrent(SCHEMES.size(),
					(each) -> schemeOf(each.equals(scheme) ? first : ask(each))))
			.toList();
		String found = Stream.of(HTTPS, scheme, HTTP, H2C).filter(spoken::contains).findFirst().orElse("");
		return found.equals(scheme) ? Optional.empty()
				: Optional.of((found.isEmpty() && first == null) ? SILENCE : found);
	}

	private static String schemeOf(@Nullable String answer) {
		if (answer == null) {
			return "";
		}
		if (answer.startsWith("HTTP/1.")) {
			return HTTP;
		}
		// an alert or a handshake of TLS, or else the settings or the goodbye of HTTP/2
		return answer.matches("(?s)[\\x15\\x16]\\x03.*") ? HTTPS
				: answer.matches("(?s)\\x00..[\\x04\\x07].\\x00{4}") ? H2C : "";
	}

	/** Returns the start of the answer, or {@code null} if none comes in time. */
	private @Nullable String ask(String scheme) {
		URI address = URI.create("//" + this.target);
		StringBuilder answer = new StringBuilder();
		try (Socket socket = new Socket()) {
			socket.connect(new InetSocketAddress(address.getHost(), address.getPort()), TIMEOUT_MILLIS);
			socket.setSoTimeout(TIMEOUT_MILLIS);
			socket.getOutputStream().write(greeting(scheme));
			while (answer.length() < HEAD + ((answer.indexOf("HTTP") == 0) ? STATUS : 0)) {
				int next = socket.getInputStream().read();
				if (next < 0) {
					break;
				}
				answer.append((char) next);
			}
			return answer.toString();
		}
		catch (IOException ex) {
			return (ex instanceof SocketTimeoutException && answer.isEmpty()) ? null : answer.toString();
		}
	}

	private byte[] greeting(String scheme) {
		return switch (scheme) {
			case HTTPS -> clientHello();
			case H2C -> "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(StandardCharsets.US_ASCII);
			default -> ("HEAD /.dockermod/probe HTTP/1.1\r\nHost: " + this.domain
					+ "\r\nUser-Agent: DockerMod\r\nConnection: close\r\n\r\n")
				.getBytes(StandardCharsets.US_ASCII);
		};
	}

	private byte[] clientHello() {
		try {
			SSLEngine engine = SSLContext.getDefault().createSSLEngine(this.domain, 0);
			engine.setUseClientMode(true);
			ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
			engine.wrap(ByteBuffer.allocate(0), hello);
			return Arrays.copyOf(hello.array(), hello.position());
		}
		catch (GeneralSecurityException | IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
