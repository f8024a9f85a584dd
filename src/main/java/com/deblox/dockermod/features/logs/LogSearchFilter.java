package com.deblox.dockermod.features.logs;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;

/**
 * Searches the log of a container on its host, so that only the hits cross the network.
 * Only nodes send this request, and the rights for its container were checked before.
 */
public final class LogSearchFilter implements EngineFilter {

	/**
	 * Takes {@code container}, {@code search}, {@code regex}, {@code context}, the
	 * parameters of Docker's logs, and the position of an earlier search: {@code after}
	 * and {@code skip}.
	 */
	static final DockerPath SEARCH = DockerPath.of("host", "search");

	private final NodeName self;

	LogSearchFilter(NodeName self) {
		this.self = self;
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("GET /host/search");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		LogSearch search = LogSearch.of(request.path());
		EngineResponse log = next.execute(request.withPath(search.log(request.path())));
		return log.isError() ? log
				: EngineResponse.ndjson(this.self, new SearchedLog(log.body(), (line) -> true, search), log::close);
	}

}
