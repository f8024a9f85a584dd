package com.deblox.dockermod.core.index;

import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Corrects the labels that an update copies from the old container, if they do not fit
 * this host: the container is a clone, or its home node was renamed.
 */
public final class HomeFilter implements EngineFilter {

	private final NodeName self;

	private final ContainerIndex index;

	HomeFilter(NodeName self, ContainerIndex index) {
		this.self = self;
		this.index = index;
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("POST /containers/create");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		String name = String.valueOf(request.path().parameter("name"));
		String original = TemporaryName.original(name);
		ContainerEntry old = !TemporaryName.NEW.of(original).equals(name) ? null
				: this.index.byName(original)
					.stream()
					.filter((container) -> container.node().equals(this.self))
					.findAny()
					.orElse(null);
		byte[] body = request.body();
		if (old == null || body == null || !(DockerFormat.readLeniently(body) instanceof ObjectNode spec)
				|| !(spec.path("Labels") instanceof ObjectNode labels)) {
			return next.execute(request);
		}
		ObjectNode before = labels.deepCopy();
		if (old.labels().containsKey(Labels.HOME)) {
			old.writeHome(labels);
		}
		if (old.isCloned()) {
			// or the new container would count as the replacement of the original
			labels.remove(Labels.LINEAGE);
		}
		return next
			.execute(labels.equals(before) ? request : request.withBody(JsonMapper.shared().writeValueAsBytes(spec)));
	}

}
