package com.deblox.dockermod.features.updates;

import java.util.List;
import java.util.function.Supplier;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.LogContext;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.server.observability.EntryPoint;
import com.deblox.dockermod.server.observability.Observations;
import com.deblox.dockermod.server.observability.RequestObservation;
import com.deblox.dockermod.server.observability.Subject;

/**
 * Writes an audit record for each container of an automatic update or a bulk update.
 *
 * @param from the address of the client
 */
record UpdateAudit(Observations observations, EntryPoint entryPoint, String from) {

	private static final String OPERATION = "update-container";

	/**
	 * Runs an update, and audits it.
	 * @param update updates the container
	 * @return its response, or its failure
	 */
	NodeResponse run(UpdateTarget target, RequestContext context, Supplier<NodeResponse> update) {
		try (LogContext _ = LogContext.of(context.id());
				RequestObservation observation = this.observations.begin(this.entryPoint, context, this.from)) {
			observation.setOperation(OPERATION, true);
			observation.setRequest(() -> OPERATION);
			observation.setContainer(target.name());
			try {
				NodeResponse response = update.get();
				String id = (response instanceof NodeResponse.Answered answered) ? answered.createdId() : null;
				if (id != null) {
					observation.setCreated(List.of(id));
					observation.subjects().add(Subject.Kind.CONTAINER, id);
				}
				observation.setResponse(target.node(), response.status(),
						response.isError() ? response.errorMessage() : null);
				return response;
			}
			catch (EngineException ex) {
				observation.setFailure(ex);
				return new NodeResponse.Failed(target.node(), ex);
			}
		}
	}

}
