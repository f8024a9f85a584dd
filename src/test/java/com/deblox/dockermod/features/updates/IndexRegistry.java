package com.deblox.dockermod.features.updates;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.TestPorts;
import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.engine.Requests;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A registry without TLS that has the indexes of the repository {@code shop}, and asks
 * for an anonymous token as Docker Hub does.
 */
final class IndexRegistry implements AutoCloseable {

	private final Map<String, String> indexes = new ConcurrentHashMap<>();

	private final ServerSocket server;

	/** Whether a mirror has the indexes, which refuses the token. */
	volatile boolean redirects;

	IndexRegistry() throws IOException {
		this.server = new ServerSocket(TestPorts.reserve(), 50, InetAddress.getLoopbackAddress());
		Thread.ofPlatform().daemon().start(() -> {
			while (!this.server.isClosed()) {
				try (Socket socket = this.server.accept()) {
					serve(socket);
				}
				catch (IOException ex) {
					// the test is over, or the client has left
				}
			}
		});
	}

	String address() {
		return "127.0.0.1:" + this.server.getLocalPort();
	}

	/** Adds an index of architectures and their digests, and returns its own digest. */
	String add(String... pairs) {
		ObjectNode index = JsonNodeFactory.instance.objectNode();
		for (int i = 0; i < pairs.length; i += 2) {
			index.withArrayProperty("manifests")
				.addObject()
				.put("digest", pairs[i + 1])
				.putObject("platform")
				.put("os", "linux")
				.put("architecture", pairs[i]);
		}
		String digest = "sha256:" + Sha256.hex(index.toString());
		this.indexes.put(digest, index.toString());
		return digest;
	}

	void answerEachWith(String digest) {
		String index = this.indexes.getOrDefault(digest, "");
		this.indexes.replaceAll((key, own) -> index);
	}

	/** Hangs up on a TLS client, which the JDK's HTTP server would keep waiting. */
	private void serve(Socket socket) throws IOException {
		if (socket.getInputStream().read() != 'G') {
			return;
		}
		BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
		List<String> head = new ArrayList<>();
		for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
			head.add(line);
		}
		socket.getOutputStream().write(Requests.bytes("HTTP/1.0 " + answer(head.getFirst().split(" ", -1)[1], head)));
	}

	private String answer(String path, List<String> head) {
		if (path.equals("/token?scope=repository:shop:pull&service=test")) {
			return "200 OK\r\n\r\n{\"token\": \"t\"}";
		}
		if (path.startsWith("/mirror/") && !head.contains("Authorization: Bearer t")) {
			return "200 OK\r\n\r\n" + this.indexes.get(path.replace("/mirror/", ""));
		}
		if (!head.contains("Authorization: Bearer t")) {
			return "401 No\r\nWww-Authenticate: Bearer realm=\"http://" + address()
					+ "/token\",service=\"test\"\r\n\r\n";
		}
		if (this.redirects) {
			return "307 Elsewhere\r\nLocation: " + path.replace("/v2/shop/manifests/", "/mirror/") + "\r\n\r\n";
		}
		String index = this.indexes.get(path.replace("/v2/shop/manifests/", ""));
		return (index != null) ? "200 OK\r\n\r\n" + index : "404 No\r\n\r\n";
	}

	@Override
	public void close() throws IOException {
		this.server.close();
	}

}
