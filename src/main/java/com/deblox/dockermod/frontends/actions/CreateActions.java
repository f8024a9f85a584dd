package com.deblox.dockermod.frontends.actions;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.formats.BodyFields;
import com.deblox.dockermod.base.formats.MergePatch;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.placement.PullPolicy;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.templates.Templates;
import com.deblox.dockermod.server.rest.NameSyntax;
import com.deblox.dockermod.server.rest.StrictJson;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The actions that create containers from a template, an image, or a raw spec.
 */
final class CreateActions {

	private static final String IMAGE = "Image";

	private final Cluster cluster;

	private final Function<CreateOrder, List<NodeResponse>> creator;

	private final Templates templates;

	private final int maxInstances;

	private final RoleRights rights;

	CreateActions(Cluster cluster, Function<CreateOrder, List<NodeResponse>> creator, Templates templates,
			int maxInstances, RoleRights rights) {
		this.cluster = cluster;
		this.creator = creator;
		this.templates = templates;
		this.maxInstances = maxInstances;
		this.rights = rights;
	}

	int maxInstances() {
		return this.maxInstances;
	}

	ActionResult listTemplates(ActionRequest request) {
		this.rights.checkUse(request.context(), "read the templates");
		return new ActionResult(200, StrictJson.write(Map.of("templates", this.templates.describe())));
	}

	ActionResult create(ActionRequest request) {
		return create(request, order(request));
	}

	ActionResult createRaw(ActionRequest request) {
		return create(request, rawOrder(request));
	}

	CreateOrder order(ActionRequest request) {
		this.rights.checkUse(request.context(), "create containers");
		String template = request.text("template");
		String image = request.text("image");
		if (template == null && image == null) {
			throw BadRequests
				.badRequest("Of the fields \"template\" and \"image\" one is needed: \"image\" names the image "
						+ "of the container, \"template\" one of list-templates");
		}
		ObjectNode spec = (template != null)
				? this.templates.get(template, (stored) -> override(BodyFields.normalizeSpec(stored), image, request))
				: override(JsonNodeFactory.instance.objectNode(), image, request);
		return order(request, spec, "The container's spec, overrides included,");
	}

	private static ObjectNode override(ObjectNode spec, @Nullable String image, ActionRequest request) {
		if (image != null) {
			spec.put(IMAGE, NameSyntax.image(image));
		}
		ObjectNode overrides = request.object("overrides");
		if (overrides != null) {
			MergePatch.apply(BodyFields.normalizeSpec(overrides), spec);
		}
		return spec;
	}

	CreateOrder rawOrder(ActionRequest request) {
		ObjectNode body = request.object("body");
		return order(request, (body != null) ? BodyFields.normalizeSpec(body) : JsonNodeFactory.instance.objectNode(),
				"The field \"body\"");
	}

	private CreateOrder order(ActionRequest request, ObjectNode spec, String subject) {
		JsonNode image = spec.path(IMAGE);
		if (!image.isString() || image.stringValue().isEmpty()) {
			throw BadRequests.badRequest(subject
					+ " names no image: it needs a field \"Image\" with text, as in {\"Image\": " + "\"ubuntu\"}");
		}
		NameSyntax.image(image.stringValue());
		String name = request.text("name");
		return new CreateOrder(spec, (name != null) ? NameSyntax.newContainer(name) : null, request.number("instances"),
				pull(request.text("pull")), request.node(this.cluster), null, null, ContainerActions.API,
				request.registryAuth(), request.context());
	}

	private ActionResult create(ActionRequest request, CreateOrder order) {
		List<NodeResponse> responses = this.creator.apply(order);
		List<Envelope> envelopes = responses.stream()
			.map((response) -> Envelope.of(response, request.context().id()))
			.toList();
		return describe(request, envelopes).withCreated(responses.stream().flatMap(CreateActions::createdId).toList());
	}

	private static ActionResult describe(ActionRequest request, List<Envelope> envelopes) {
		if (request.number("instances") == null) {
			return EnvelopeWriter.one(envelopes.getFirst());
		}
		return EnvelopeWriter.several("containers", envelopes,
				ReplyStatus.ofSeveral(envelopes.stream().map(Envelope::status).toList()));
	}

	static Stream<String> createdId(NodeResponse response) {
		return (response instanceof NodeResponse.Answered answered) ? Stream.ofNullable(answered.createdId())
				: Stream.empty();
	}

	private static PullPolicy pull(@Nullable String pull) {
		return (pull != null) ? PullPolicy.valueOf(pull.toUpperCase(Locale.ROOT)) : PullPolicy.MISSING;
	}

}
