package com.deblox.dockermod.core.rights;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFilters;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.base.labels.TemporaryName;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds the containers, volumes and networks that a user names on this host. What belongs
 * to somebody else does not exist for the user.
 */
record UserObjects(Engine engine, NodeName self, VerifiedOwners owners) {

	/** Every user may use these networks. */
	static final List<String> COMMON_NETWORKS = List.of("bridge", "default", "none");

	private static final Pattern LIKE_AN_ID = Pattern.compile("[0-9a-f]{12}|[0-9a-f]{64}");

	/** The name of a volume is that of a folder, so no file system allows more. */
	private static final int LONGEST_NAME = 255;

	private static final int SHOWN = 40;

	private static final ObjectReader ROWS = JsonMapper.shared()
		.reader()
		.without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

	private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]+");

	/**
	 * Finds a container of the user.
	 * @param reference its id, its name, or an id prefix
	 * @return the full id, so that no rename can exchange the container after this check
	 * @throws EngineException if the user has no such container
	 */
	String container(String reference, EngineRequest request) {
		if (DockerFormat.isId(reference) && request.caller().owns(this.owners.ownerOf(reference))) {
			return reference;
		}
		JsonNode inspected = get(DockerPath.of("containers", reference, "json"), request);
		if (inspected != null && request.caller().owns(this.owners.remember(inspected))) {
			return new ContainerDetails(inspected).id();
		}
		// an id prefix can match containers of others, too
		List<String> ids = HexFormat.isHexDigit(reference.charAt(0)) ? containers(request).stream()
			.map(ContainerSummary::id)
			.filter((id) -> id.startsWith(reference))
			.toList() : List.of();
		if (ids.size() != 1) {
			throw UserRefusals.noContainer(reference);
		}
		return ids.getFirst();
	}

	/** Lists all containers of the user. */
	List<ContainerSummary> containers(EngineRequest request) {
		return request.caller()
			.owners()
			.stream()
			.flatMap((owner) -> labelled(Caller.OWNER, owner, request).stream())
			.filter((row) -> ownsContainer(row, request.caller()))
			.map(ContainerSummary::new)
			.toList();
	}

	boolean ownsContainer(JsonNode row, Caller caller) {
		return caller.owns(this.owners.ownerOf(new ContainerSummary(row).id()));
	}

	/**
	 * Lists all containers with a label, without the large parts that no check needs. The
	 * label does not prove their owner.
	 */
	List<JsonNode> labelled(String label, String value, EngineRequest request) {
		DockerPath path = DockerPath.of("containers", "json")
			.with("all", "1")
			.withFilter("label", List.of(label + "=" + value));
		List<JsonNode> rows = new ArrayList<>();
		try (EngineResponse response = client(request).privileged().open("GET", path, null)) {
			if (!response.isError()) {
				forEachRow(response, (row) -> rows.add(slim(row)));
			}
		}
		return rows;
	}

	private static JsonNode slim(JsonNode row) {
		if (row.path("Labels") instanceof ObjectNode labels) {
			labels.retain(Caller.OWNER, Labels.PROJECT, Labels.CONFIG_HASH);
		}
		return (row instanceof ObjectNode object) ? object.without(List.of("Command", "Ports", "NetworkSettings"))
				: row;
	}

	/** Reads a list, one row at a time. A daemon writes some empty ones as null. */
	void forEachRow(EngineResponse response, Consumer<JsonNode> reader) {
		try (JsonParser parser = JsonMapper.shared().createParser(response.readBody())) {
			if (parser.nextToken() == JsonToken.START_ARRAY) {
				while (parser.nextToken() != JsonToken.END_ARRAY) {
					reader.accept(ROWS.readTree(parser));
				}
			}
		}
		catch (JacksonException ex) {
			throw EngineException.brokeOff(this.self, ex);
		}
	}

	/**
	 * Inspects a network that the user may use, by its name or id.
	 * @throws EngineException if the user has no such network
	 */
	JsonNode network(String reference, EngineRequest request) {
		JsonNode network = get(DockerPath.of("networks", reference), request);
		if (network == null || !mayUse(network, request.caller())) {
			throw UserRefusals.notFound("network " + reference + " not found");
		}
		return network;
	}

	static boolean mayUse(JsonNode network, Caller caller) {
		return COMMON_NETWORKS.contains(new NetworkDetails(network).exactName()) || caller.sees(ownerIn(network));
	}

	/** Whether a volume exists and belongs to the user. */
	boolean ownsVolume(String name, EngineRequest request) {
		JsonNode volume = get(DockerPath.of("volumes", name), request);
		return volume != null && ownsVolume(volume, request);
	}

	private boolean ownsVolume(JsonNode volume, EngineRequest request) {
		return request.caller().owns(ownerIn(volume)) || owns(volume, request.caller(), mountedVolumes(request));
	}

	/**
	 * Whether an inspected volume belongs to a user. An anonymous volume has no owner: it
	 * belongs to the owner of the containers that use it.
	 * @param mounted the volumes that the user's containers use
	 */
	static boolean owns(JsonNode volume, Caller caller, Set<String> mounted) {
		String owner = ownerIn(volume);
		String name = new VolumeDetails(volume).exactName();
		return caller.owns(owner) || (owner == null && DockerFormat.isId(name) && mounted.contains(name));
	}

	/** The names of the volumes that the user's containers use. */
	Set<String> mountedVolumes(EngineRequest request) {
		return containers(request).stream()
			.flatMap(ContainerSummary::mounts)
			.map(MountPoint::name)
			.collect(Collectors.toSet());
	}

	/**
	 * Makes sure that a volume that a new container names belongs to the user. The daemon
	 * would create a missing one without an owner.
	 * @param labels the labels of a new volume, with the owner of the container
	 */
	void ensureVolume(String name, JsonNode labels, EngineRequest request) {
		checkNotReserved(name);
		ObjectNode spec = JsonNodeFactory.instance.objectNode().put("Name", name);
		spec.set("Labels", labels);
		// as the user, whose limits apply
		JsonNode volume = read(client(request).open("POST", DockerPath.of("volumes", "create"), spec));
		if (volume == null || !ownsVolume(volume, request)) {
			throw EngineException.nameTaken("volume", name);
		}
	}

	/**
	 * Checks the name of something new. A name like an id would hide an object that has
	 * this id.
	 */
	static String checkName(String name) {
		return checkSyntax(checkLength(name));
	}

	/** Nodes keep names in their indexes and files, and each list has them. */
	static String checkLength(String name) {
		if (name.length() > LONGEST_NAME) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null, "The name '" + name.substring(0, SHOWN) + "…' has "
					+ name.length() + " characters: use at most " + LONGEST_NAME);
		}
		return name;
	}

	/**
	 * Checks a new name of a container. A container that has a longer name than the limit
	 * can still be replaced, by a node or by compose.
	 */
	void checkContainerName(String name, EngineRequest request) {
		String stem = stemOf(name);
		if (stem.length() > LONGEST_NAME && containers(request).stream()
			.flatMap((row) -> row.names().stream())
			.noneMatch((known) -> stemOf(known).equals(stem))) {
			checkLength(name);
		}
		checkSyntax(name);
	}

	private static String stemOf(String name) {
		return TemporaryName.withoutComposePrefix(TemporaryName.original(name));
	}

	private static String checkSyntax(String name) {
		if (!isName(name) || LIKE_AN_ID.matcher(name).matches()) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null, "The name '" + name
					+ "' is not possible: use letters, digits, '_', '.' and '-', and nothing that looks like an id");
		}
		checkNotReserved(name);
		return name;
	}

	/** A move that needs the name could not end. */
	private static void checkNotReserved(String name) {
		if (Provenance.isReserved(name)) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null,
					"The name " + name + " is reserved for the nodes: choose another one");
		}
	}

	static boolean isName(String name) {
		return NAME.matcher(name).matches();
	}

	/** Returns the owner of a network or a volume, or {@code null} if it has none. */
	static @Nullable String ownerIn(JsonNode resource) {
		String owner = Provenance.ownerOfResource(resource);
		return ProjectName.labelOf(owner);
	}

	/**
	 * Returns the owner whose objects a prune removes: the one in its filter, or else the
	 * user's default owner.
	 */
	static String pruned(EngineRequest request) {
		String prefix = Caller.OWNER + "=";
		return DockerFilters.of(request)
			.remove("label")
			.stream()
			.filter((label) -> label.startsWith(prefix))
			.map((label) -> label.substring(prefix.length()))
			.filter(request.caller()::owns)
			.findFirst()
			.orElse(request.caller().defaultOwner());
	}

	/** Selects the objects with the label of an owner. */
	static DockerFilters onlyOf(String owner, EngineRequest request) {
		return DockerFilters.of(request).add("label", Caller.OWNER + "=" + owner);
	}

	/** Returns the response of the daemon, or {@code null} if it has no such object. */
	@Nullable JsonNode get(DockerPath path, EngineRequest request) {
		return read(client(request).privileged().open("GET", path, null));
	}

	private EngineClient client(EngineRequest request) {
		return EngineClient.of(this.engine, request.context(), request::deadline);
	}

	private @Nullable JsonNode read(EngineResponse response) {
		try (response) {
			return response.isError() ? null : JsonMapper.shared().readTree(response.readBody());
		}
		catch (JacksonException ex) {
			throw EngineException.brokeOff(this.self, ex);
		}
	}

	static EngineResponse with(EngineResponse response, JsonNode body) {
		return response.withBody(JsonMapper.shared().writeValueAsBytes(body));
	}

	/** Creates a response of the node itself. */
	EngineResponse answer(int status, JsonNode body) {
		return EngineResponse.json(this.self, status, body);
	}

	EngineResponse answer(int status, byte[] json) {
		return EngineResponse.of(this.self, status, Map.of("Content-Type", List.of("application/json")), json);
	}

}
