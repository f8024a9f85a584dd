package com.deblox.dockermod.frontends.actions;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.core.provisioning.PullResponse;
import com.deblox.dockermod.core.rights.ImageResolver;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.OperationDeadlines;
import com.deblox.dockermod.server.rest.NameSyntax;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * The actions that change images, on one node or on all.
 */
final class ImageActions {

	private static final JsonFactory JSON = new JsonFactory();

	/** Removal is slow: the daemon deletes every file of every layer. */
	private static final Duration REMOVE_TIME = Duration.ofMinutes(1);

	private final Cluster cluster;

	private final OperationDeadlines deadlines;

	private final ImageResolver names;

	ImageActions(Cluster cluster, OperationDeadlines deadlines, ImageResolver names) {
		this.names = names;
		this.cluster = cluster;
		this.deadlines = deadlines;
	}

	ActionResult pull(ActionRequest request) {
		ImageReference image = ImageReference.parse(NameSyntax.image(request.requiredText("image")));
		EngineRequest pull = EngineRequest.of("POST",
				DockerPath.of("images", "create").with("fromImage", image.name()).with("tag", image.tag()),
				request.context(), this.deadlines.pull());
		String credentials = request.registryAuth();
		if (credentials != null) {
			pull = pull.withHeader(EngineRequest.REGISTRY_AUTH, credentials);
		}
		return execute(request, pull, this::describePull, ReplyStatus::ofSeveral);
	}

	ActionResult delete(ActionRequest request) {
		String image = this.names.resolve(NameSyntax.image(request.requiredText("image")), request.context().caller());
		DockerPath path = DockerPath.of("images", image).with("force", request.flag("force") ? 1 : null);
		return execute(request,
				EngineRequest.of("DELETE", path, request.context(), this.deadlines.quickAnd(REMOVE_TIME)), Envelope::of,
				ReplyStatus::ofRemoval);
	}

	private ActionResult execute(ActionRequest request, EngineRequest engineRequest,
			Function<NodeResponse.Answered, Envelope> envelope, Function<List<Integer>, Integer> status) {
		if (!request.isForAllNodes()) {
			return EnvelopeWriter.one(envelope.apply(NodeResponse.Answered
				.of(this.cluster.execute(engineRequest.withNode(request.nodeOrSelf(this.cluster))))));
		}
		List<NodeResponse> responses = this.cluster.executeOnAll(engineRequest);
		if (responses.isEmpty()) {
			throw new EngineException(ErrorCode.NO_NODE, null,
					"No node is registered: register one, or name one with dockerInstance");
		}
		List<Envelope> envelopes = responses.stream()
			.map((response) -> (response instanceof NodeResponse.Answered answered) ? envelope.apply(answered)
					: Envelope.of(response, request.context().id()))
			.toList();
		return EnvelopeWriter.several("nodes", envelopes,
				status.apply(envelopes.stream().map(Envelope::status).toList()));
	}

	/**
	 * The daemon sends status 200 before it pulls, and reports errors in the progress.
	 */
	private Envelope describePull(NodeResponse.Answered response) {
		Envelope envelope = Envelope.of(response);
		if (response.isError()) {
			return envelope;
		}
		byte[] progress = toArray(response.body());
		if (progress == null) {
			return envelope.withBody(JsonBuffer.quote(response.body()))
				.withError(500, "The progress of the pull broke off");
		}
		String error = PullResponse.errorIn(response.body());
		Envelope whole = envelope.withBody(progress);
		return (error != null) ? whole.withError(PullResponse.statusOf(error), error) : whole;
	}

	/**
	 * Turns a sequence of JSON objects into an array. Copies each object byte for byte.
	 * Returns {@code null} if the progress is not JSON.
	 */
	private static byte @Nullable [] toArray(byte[] progress) {
		JsonBuffer array = new JsonBuffer(progress.length + progress.length / 32 + 16);
		array.write('[');
		try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), progress)) {
			String separator = "";
			while (parser.nextToken() != null) {
				int start = (int) parser.currentTokenLocation().getByteOffset();
				parser.skipChildren();
				parser.finishToken();
				int end = (int) parser.currentLocation().getByteOffset();
				array.raw(separator).write(progress, start, end - start);
				separator = ",";
			}
		}
		catch (JacksonException ex) {
			return null;
		}
		return array.raw("]").toByteArray();
	}

}
