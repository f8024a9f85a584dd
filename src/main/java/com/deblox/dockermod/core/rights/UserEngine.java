package com.deblox.dockermod.core.rights;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.formats.DockerFilters;
import com.deblox.dockermod.base.settings.ParserError;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * This host's engine as a user sees it. Only what belongs to the user exists, and the
 * daemon gets only what was checked here.
 */
final class UserEngine implements Engine {

	/** A daemon would merge the values of a field that is there twice. */
	private static final JsonMapper STRICT = JsonMapper
		.builder(JsonFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build())
		.enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
		.build();

	private static final int ERROR_LIMIT = 64 * 1024;

	private static final Pattern ID = Pattern.compile("[0-9a-f]{64}");

	/** With a format, {@code ps} could show processes of the host. */
	private static final Pattern PS_ARGUMENTS = Pattern.compile("-?[A-Za-z]*");

	private final Engine engine;

	private final UserObjects objects;

	private final UserLists lists;

	private final UserEvents events;

	private final UserImages images;

	private final UserNetworks networks;

	private final UserVolumes volumes;

	private final HostPorts ports;

	private final UsersProperties settings;

	UserEngine(UserObjects objects, UserEvents events, VisibleImages images, HostPorts ports,
			UsersProperties settings) {
		this.engine = objects.engine();
		this.objects = objects;
		this.lists = new UserLists(objects);
		this.events = events;
		this.images = new UserImages(objects, this.lists, images, settings);
		this.networks = new UserNetworks(objects, this.lists);
		this.volumes = new UserVolumes(objects, this.lists);
		this.ports = ports;
		this.settings = settings;
	}

	@Override
	public EngineResponse execute(EngineRequest sent) {
		EngineResponse response = executeChecked(UserRequests.check(sent));
		return (response.status() == 409) ? hideOthers(response, sent) : response;
	}

	private EngineResponse executeChecked(EngineRequest request) {
		DockerPath path = request.path();
		return switch (request.operation().name()) {
			case "GET /info" -> this.lists.info(request, () -> this.objects.containers(request));
			case "GET /events" -> this.events.select(this.engine.execute(withImageFilter(request)), request);
			case "GET /system/df" -> this.lists.diskUsage(request, this.images.visible());
			case "GET /containers/json" -> this.lists.containers(request, this.images.visible());
			case "POST /containers/create" -> create(request);
			case "POST /containers/prune" -> prune(request);
			case "GET /containers/{id}/json" -> inspect(request);
			case "POST /containers/{id}/update" ->
				this.engine.execute(write(withContainer(request), spec(request).update(read(request))));
			case "POST /containers/{id}/exec" ->
				this.engine.execute(write(withContainer(request), ContainerSpec.exec(read(request))));
			case "POST /containers/{id}/rename" -> {
				this.objects.checkContainerName(String.valueOf(path.parameter("name")), request);
				yield this.engine.execute(withContainer(request));
			}
			case "GET /containers/{id}/top" -> {
				String arguments = path.parameter("ps_args");
				if (arguments != null && !PS_ARGUMENTS.matcher(arguments).matches()) {
					throw UserRefusals.forbidden("A format of 'ps'");
				}
				yield this.engine.execute(withContainer(request));
			}
			case "POST /exec/{id}/start" -> {
				checkExec(request);
				yield this.engine.execute(
						(request.body() != null) ? write(request, ContainerSpec.execStart(read(request))) : request);
			}
			case "POST /exec/{id}/resize", "GET /exec/{id}/json" -> {
				checkExec(request);
				yield this.engine.execute(request);
			}
			case "GET /host/search", "GET /host/stats" -> this.engine.execute(withContainer(request));
			default -> switch (path.segments().getFirst()) {
				case "containers" -> this.engine.execute(withContainer(withoutBody(request)));
				case "images", "auth" -> this.images.execute(request);
				case "networks" -> this.networks.execute(request);
				case "volumes" -> this.volumes.execute(request);
				default -> this.engine.execute(withoutBody(request));
			};
		};
	}

	/** A daemon compares this filter with names, with or without their tags. */
	private EngineRequest withImageFilter(EngineRequest request) {
		DockerFilters filters = DockerFilters.of(request);
		return (this.settings.builds() && filters.has("image")) ? filters
			.replace("image",
					(name) -> Stream.concat(Stream.of(name),
							request.caller().owners().stream().map((owner) -> UserImageNames.prefixOf(owner) + name))
						.toList())
			.write() : request;
	}

	/** Nobody has checked the body of an operation without a case of its own. */
	private static EngineRequest withoutBody(EngineRequest request) {
		if (request.body() != null) {
			throw UserRefusals.forbidden("The body of " + request.operation().name());
		}
		return request;
	}

	private EngineRequest withContainer(EngineRequest request) {
		return UserRequests.withIds(request, (reference) -> this.objects.container(reference, request));
	}

	private void checkExec(EngineRequest request) {
		String id = request.path().segments().get(1);
		JsonNode exec = this.objects.get(DockerPath.of("exec", id, "json"), request);
		if (exec == null
				|| !request.caller().owns(this.objects.owners().ownerOf(exec.path("ContainerID").asString("")))) {
			throw UserRefusals.notFound("No such exec instance: " + id);
		}
	}

	/** The response of the daemon contains the owner, so the node asks only once. */
	private EngineResponse inspect(EngineRequest request) {
		String reference = request.path().containerReference();
		if (ID.matcher(reference).matches() && request.caller().owns(this.objects.owners().ownerOf(reference))) {
			return this.engine.execute(request);
		}
		EngineResponse response = this.engine.execute(request);
		byte[] body = response.readBody();
		if (!response.isError() && request.caller().owns(this.objects.owners().ownerOf(body))) {
			return response.withBody(body);
		}
		response.close();
		// an id prefix can match several containers
		return this.engine.execute(withContainer(request));
	}

	private EngineResponse create(EngineRequest request) {
		String name = request.path().parameter("name");
		if (name != null) {
			this.objects.checkContainerName(name, request);
		}
		JsonNode sent = read(request);
		String image = new CreateRequest(sent).image();
		JsonNode inspected = MissingNode.getInstance();
		if (!image.isEmpty() && sent instanceof ObjectNode spec) {
			String resolved = this.images.resolve(image, request);
			inspected = this.images.visible().get(resolved, request);
			spec.put("Image", resolved);
		}
		return this.engine.execute(write(request, createSpec(sent, inspected, request)));
	}

	/**
	 * The docker command takes "not found" for a missing image, and would pull it.
	 */
	private ObjectNode createSpec(JsonNode sent, JsonNode image, EngineRequest request) {
		try {
			return spec(request).create(sent, image);
		}
		catch (EngineException ex) {
			throw (ex.errorCode() == ErrorCode.NOT_FOUND)
					? new EngineException(ErrorCode.BAD_REQUEST, ex.node(), String.valueOf(ex.getMessage()), ex) : ex;
		}
	}

	private ContainerSpec spec(EngineRequest request) {
		return new ContainerSpec(this.objects, this.ports, this.settings, request);
	}

	/** The daemon selects by the label, which an image can have, too. */
	private EngineResponse prune(EngineRequest request) {
		String owner = UserObjects.pruned(request);
		boolean isForged = this.objects.labelled(Caller.OWNER, owner, request)
			.stream()
			.anyMatch((row) -> !this.objects.ownsContainer(row, request.caller()));
		if (isForged) {
			throw new EngineException(ErrorCode.CONFLICT, this.objects.self(), "On " + this.objects.self()
					+ ", an image has the label of your containers: remove them one by one");
		}
		return this.engine.execute(UserObjects.onlyOf(owner, request).write());
	}

	static JsonNode read(EngineRequest request) {
		byte[] body = request.body();
		int limit = request.caller().bodyLimit(Integer.MAX_VALUE);
		if (body != null && body.length > limit) {
			throw new EngineException(ErrorCode.TOO_LARGE, null,
					"The body has " + body.length + " bytes: a user may send " + limit);
		}
		try {
			return STRICT.readTree((body != null) ? body : new byte[0]);
		}
		catch (JacksonException ex) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null,
					"The body is not JSON, or has a field twice: " + ParserError.describe(ex));
		}
	}

	static EngineRequest write(EngineRequest request, JsonNode body) {
		return request.withHeader("Content-Type", "application/json")
			.withBody(JsonMapper.shared().writeValueAsBytes(body));
	}

	/** For a name in use, the daemon reveals the id of the container that has it. */
	private EngineResponse hideOthers(EngineResponse response, EngineRequest request) {
		String message;
		try (response) {
			message = new String(response.readBody(ERROR_LIMIT), StandardCharsets.UTF_8);
		}
		Matcher ids = ID.matcher(message);
		List<String> others = new ArrayList<>();
		while (ids.find()) {
			if (!request.caller().owns(this.objects.owners().ownerOf(ids.group()))) {
				others.add(ids.group());
			}
		}
		for (String other : others) {
			message = message.replace(other, "(of somebody else)");
		}
		return response.withBody(message.getBytes(StandardCharsets.UTF_8));
	}

}
