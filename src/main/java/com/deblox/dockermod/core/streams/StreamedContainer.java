package com.deblox.dockermod.core.streams;

import com.deblox.dockermod.base.engine.NodeName;

/**
 * A container whose output a client streams.
 *
 * @param id its full id
 */
public record StreamedContainer(NodeName node, String name, String id) implements JsonLine.Part {

	@Override
	public void addTo(JsonLine line) {
		line.with("dockerInstance", this.node.value()).with("name", this.name).with("containerId", this.id);
	}

	/** The reference by which the cluster finds it without a search. */
	public String reference() {
		return this.node + "/" + this.id;
	}

}
