package com.deblox.dockermod.cli.install;

import java.util.List;

import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.output.CliJson;

/**
 * A row of {@code dockermod nodes}.
 *
 * @param address without a port
 */
record ListedNode(String name, String address, String state, String version) {

	boolean isUp() {
		return this.state.equals("up");
	}

	boolean isLost() {
		return this.state.equals("lost");
	}

	/** Leaves out the nodes that are gone and unregistered. */
	static List<ListedNode> parse(String json) {
		return CliJson.read(json)
			.path("nodes")
			.valueStream()
			.filter((node) -> node.path("registered").asBoolean(true) || !DryRun.isLost(node))
			.map((node) -> new ListedNode(CliJson.text(node, "dockerInstance"),
					CliJson.text(node, "address").replaceFirst(":\\d+$", ""), CliJson.text(node, "state"),
					CliJson.text(node, "version")))
			.toList();
	}

}
