package com.deblox.dockermod.frontends.actions;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.provisioning.CreatePreview;
import com.deblox.dockermod.server.rest.JsonBodies;
import com.deblox.dockermod.server.rest.MessageField;
import com.deblox.dockermod.server.rest.StrictJson;
import com.deblox.dockermod.server.web.BadRequests;
import com.deblox.dockermod.server.web.BodyReader;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells which nodes would get the containers of a create request. Counts against the
 * limit of concurrent actions.
 */
public final class PlacementPreview {

	private static final String CREATE = "create-container";

	private static final String CREATE_RAW = "create-raw-container";

	private final ActionTable actions;

	private final CreateActions creates;

	private final Function<CreateOrder, CreatePreview> previewer;

	private final ConcurrencyLimit limit;

	PlacementPreview(ActionTable actions, CreateActions creates, Function<CreateOrder, CreatePreview> previewer,
			ConcurrencyLimit limit) {
		this.actions = actions;
		this.creates = creates;
		this.previewer = previewer;
		this.limit = limit;
	}

	/**
	 * Tells what a create would do.
	 * @param message the message, as for the action; the name of the action can be
	 * missing
	 * @return the nodes, and the reasons
	 * @throws IOException if the client disconnects
	 * @throws com.deblox.dockermod.base.engine.EngineException if the message is wrong,
	 * or the create would fail on each node
	 */
	public Answer of(InputStream message, RequestContext context) throws IOException {
		try (PermitPool.Permit _ = this.limit.acquire(context.caller(), false)) {
			int limit = context.caller().bodyLimit(JsonBodies.LIMIT);
			byte[] body = BodyReader.read(message, limit + 1, context.caller());
			if (body.length > limit) {
				throw JsonBodies.tooLarge(limit);
			}
			ObjectNode fields = StrictJson.readObject(body);
			Action action = find(fields);
			action.check(fields);
			ActionRequest request = new ActionRequest(action, fields, context, null);
			return describe(this.previewer
				.apply(action.name().equals(CREATE) ? this.creates.order(request) : this.creates.rawOrder(request)));
		}
	}

	private Action find(ObjectNode fields) {
		JsonNode name = fields.path(ActionTable.ACTION);
		String action = name.isMissingNode() ? (fields.has("body") ? CREATE_RAW : CREATE) : name.asString("");
		if (!action.equals(CREATE) && !action.equals(CREATE_RAW)) {
			throw BadRequests.badRequest("The field \"action\" is " + MessageField.describe(name) + ": a preview knows "
					+ CREATE + " and " + CREATE_RAW);
		}
		return Objects.requireNonNull(this.actions.actions().get(action));
	}

	private static Answer describe(CreatePreview preview) {
		List<Chosen> nodes = preview.nodes()
			.stream()
			.map((share) -> new Chosen(share.node().value(), share.count(), share.reason()))
			.toList();
		List<Excluded> excluded = new ArrayList<>();
		preview.excluded().forEach((node, reason) -> excluded.add(new Excluded(node.value(), reason)));
		return new Answer(preview.instances(), nodes, excluded, preview.shortage());
	}

	/** A {@link CreatePreview} as clients see it. */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	public record Answer(int instances, List<Chosen> nodes, List<Excluded> excluded, @Nullable String error) {
	}

	/** A node that would get containers. */
	public record Chosen(String dockerInstance, int count, String reason) {
	}

	/** A node that would get none. */
	public record Excluded(String dockerInstance, String reason) {
	}

}
