package com.deblox.dockermod.frontends.dockerapi;

import java.nio.charset.StandardCharsets;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns the pull of one node into the lines that carry its name as their id. A terminal
 * shows them as one row, and other clients print only the result. The progress also keeps
 * clients from giving up while another host still downloads. Not thread-safe.
 */
final class PullLines {

	private static final String STATUS = "Status: ";

	private final NodeName node;

	private String result = "Pulled";

	PullLines(NodeName node) {
		this.node = node;
	}

	/** Returns the line for the client, or {@code null} if it tells no progress. */
	byte @Nullable [] read(byte[] line) {
		if (!(DockerFormat.readLeniently(line) instanceof ObjectNode message)) {
			return null;
		}
		String status = message.path("status").asString("");
		if (status.startsWith(STATUS)) {
			this.result = status.substring(STATUS.length());
		}
		return (message.at("/progressDetail/current").asLong(0) > 0) ? write(message) : null;
	}

	byte[] result() {
		ObjectNode message = JsonNodeFactory.instance.objectNode().put("status", this.result);
		message.putObject("progressDetail");
		return write(message);
	}

	private byte[] write(ObjectNode message) {
		return (message.put("id", this.node.value()) + "\r\n").getBytes(StandardCharsets.UTF_8);
	}

}
