package com.deblox.dockermod.core.recreation;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFormat;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes a {@link CreateRecord} for each container that is created through a node, and
 * shows it to the nodes that recreate the container. It sees a request after the rights
 * and limits have changed it, and before it gets the values that hold only on this host.
 * <p>
 * A container gets no record if its spec is larger than 256 KiB, or if the node cannot
 * store files. A record stays below 2 MiB, and is deleted with its container.
 */
public final class RecordFilter implements EngineFilter {

	/** The largest spec that gets a record, in bytes. */
	static final int LONGEST_SPEC = 256 * 1024;

	private static final Logger logger = LoggerFactory.getLogger(RecordFilter.class);

	private static final String CREATE = "POST /containers/create";

	private static final String INSPECT = "GET /containers/{id}/json";

	private static final String CONNECT = "POST /networks/{id}/connect";

	private static final String START = "POST /containers/{id}/start";

	private static final String RESTART = "POST /containers/{id}/restart";

	private static final String UPLOAD = "PUT /containers/{id}/archive";

	private static final String READ = "GET /containers/{id}/record";

	private static final String AMEND = "POST /containers/{id}/record";

	private static final String PLATFORM = "GET /containers/{id}/platform";

	private static final Set<String> ALL = Set.of(CREATE, INSPECT, CONNECT, START, RESTART, UPLOAD, READ, AMEND,
			PLATFORM);

	private static final int NOT_FOUND = 404;

	private final NodeName self;

	private final CreateRecords records;

	private final Consumer<String> flushSoon;

	RecordFilter(NodeName self, CreateRecords records, Consumer<String> flushSoon) {
		this.self = self;
		this.records = records;
		this.flushSoon = flushSoon;
	}

	@Override
	public boolean concerns(Operation operation) {
		return ALL.contains(operation.name());
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		try {
			return switch (request.operation().name()) {
				case CREATE -> create(request, next);
				case INSPECT -> showImageName(next.execute(request));
				case CONNECT -> connect(request, next);
				case UPLOAD -> upload(request, next);
				case START, RESTART -> start(request, next);
				default -> answer(request, containers(request, next));
			};
		}
		catch (DaemonError ex) {
			return EngineResponse.error(this.self, ex.status(), ex.getMessage());
		}
	}

	private static EngineClient containers(EngineRequest request, Engine next) {
		return new EngineClient(next, request.context().privileged());
	}

	private EngineResponse create(EngineRequest request, Engine next) {
		NodeResponse.Answered created = NodeResponse.Answered.of(next.execute(request));
		String id = created.createdId();
		byte[] body = request.body();
		// a container with --rm is never recreated, and a daemon accepts some texts that
		// are not JSON
		if (id != null && body != null && body.length <= LONGEST_SPEC
				&& DockerFormat.readLeniently(body) instanceof ObjectNode spec && !spec.isEmpty()
				&& !new CreateRequest(spec).settings().hasAutoRemove()) {
			this.records.add(id, CreateRecord.of(spec, request.path().parameter("platform")));
			this.flushSoon.accept(id);
		}
		return created.toResponse();
	}

	/**
	 * A container that was recreated from the id of its image still shows the name of the
	 * image.
	 */
	private EngineResponse showImageName(EngineResponse response) {
		byte[] body = response.bodyInMemory();
		if (!this.records.hasImageNames() || body == null || response.isError()) {
			return response;
		}
		String id = DockerFormat.readId(body);
		String name = (id != null) ? this.records.nameOf(id) : null;
		if (name == null) {
			return response;
		}
		JsonNode json = JsonMapper.shared().readTree(body);
		json.withObjectProperty("Config").put("Image", name);
		return response.withBody(JsonMapper.shared().writeValueAsBytes(json));
	}

	/**
	 * The daemon shows all of an endpoint, except whether the client chose its MAC
	 * address.
	 */
	private EngineResponse connect(EngineRequest request, Engine next) {
		JsonNode body = DockerFormat.readLeniently(request.body());
		EngineClient client = containers(request, next);
		EngineResponse response = next.execute(request);
		String reference = ClientJson.get(body, "Container").asString("");
		if (!response.isError() && !reference.isEmpty()) {
			String address = ClientJson.get(body, "EndpointConfig", CreateSpec.MAC_ADDRESS).asString("");
			quietly(() -> noteAddress(client.inspect(reference).id(), request.path().segments().get(1), address,
					client));
		}
		return response;
	}

	private void noteAddress(String id, String network, String address, EngineClient client) {
		CreateRecord known = this.records.read(id);
		if (known != null && (!address.isEmpty() || CreateSpec.hasAddresses(known.spec()))) {
			String name = client.network(network).name();
			this.records.change(id, (record) -> record.withSpec(CreateSpec.withAddress(record.spec(), name, address)));
		}
	}

	/** Compose copies its files again before each start, and they can have changed. */
	private EngineResponse upload(EngineRequest request, Engine next) {
		quietly(() -> {
			ContainerDetails container = containers(request, next).inspect(request.path().containerReference());
			if (!container.isRunning()) {
				this.records.change(container.id(),
						(record) -> (hasNeverRun(container) || !CopiedFiles.NONE.equals(record.files()))
								? record.withUpload() : record);
			}
		});
		return next.execute(request);
	}

	private static boolean hasNeverRun(ContainerDetails container) {
		return container.status().equals("created");
	}

	private EngineResponse start(EngineRequest request, Engine next) {
		String reference = request.path().containerReference();
		if (DockerFormat.isId(reference) ? this.records.hasUploads(reference) : this.records.hasUploads()) {
			EngineClient client = containers(request, next);
			quietly(() -> keepUploads(client.inspect(reference), client));
		}
		return next.execute(request);
	}

	/** The client's request decides about success, and the record must not fail it. */
	private static void quietly(Runnable work) {
		try {
			work.run();
		}
		catch (DaemonError | EngineException ex) {
			logger.debug("The record of a container stays as it is: {}", ex.getMessage());
		}
	}

	/** Before the start, more uploads can be on their way. */
	private void keepUploads(ContainerDetails container, EngineClient client) {
		String id = container.id();
		CreateRecord now = this.records.hasUploads(id) ? readWithUploads(container, client) : null;
		if (now != null) {
			this.records.change(id, (record) -> record.withFiles(now.files()));
		}
	}

	private @Nullable CreateRecord readWithUploads(ContainerDetails container, EngineClient client) {
		CreateRecord record = this.records.read(container.id());
		if (record == null || !record.uploaded()) {
			return record;
		}
		return record.withFiles(hasNeverRun(container) ? CopiedFiles.read(container, client)
				: Objects.requireNonNullElse(record.files(), CopiedFiles.NONE).readAgain(container, client));
	}

	private EngineResponse answer(EngineRequest request, EngineClient client) {
		ContainerDetails container = client.inspect(request.path().containerReference());
		String id = container.id();
		if (request.operation().name().equals(AMEND)) {
			CreateRecord sent = JsonMapper.shared().readValue(request.body(), CreateRecord.class);
			boolean isKept = this.records.change(id,
					(record) -> record.withImage(sent.image(), sent.doubts()).withFiles(sent.files()));
			return respond(isKept ? Map.of() : null);
		}
		if (request.operation().name().equals(READ)) {
			return respond(readWithUploads(container, client));
		}
		CreateRecord record = this.records.read(id);
		String platform = (record != null) ? record.platform()
				: RecordInference.platform(container, client.findImageOf(container), client);
		return respond(JsonNodeFactory.instance.objectNode().put("platform", platform));
	}

	private EngineResponse respond(@Nullable Object body) {
		return (body == null) ? EngineResponse.error(this.self, NOT_FOUND, "The container has no record")
				: EngineResponse.json(this.self, body);
	}

}
