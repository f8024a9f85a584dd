package com.deblox.dockermod.core.rights;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ImageSummary;
import com.deblox.dockermod.base.engine.ApiVersion;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.formats.DiskUsage;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The lists and totals of this host as a user sees them: only with what belongs to the
 * user.
 */
record UserLists(UserObjects objects) {

	/**
	 * Asks for each owner separately, since a daemon selects by one label much faster
	 * than this class could read the containers of all.
	 */
	EngineResponse containers(EngineRequest request, VisibleImages images) {
		String limit = request.path().parameter("limit");
		List<Map.Entry<Long, byte[]>> own = new ArrayList<>();
		for (String owner : request.caller().owners()) {
			EngineResponse response = this.objects.engine()
				.execute(UserObjects.onlyOf(owner, request)
					.replace("ancestor", (image) -> List.of(images.inFilter(image, request.caller())))
					.replace("since", (reference) -> List.of(this.objects.container(reference, request)))
					.replace("before", (reference) -> List.of(this.objects.container(reference, request)))
					.write());
			if (response.isError()) {
				return response;
			}
			// an image can have the label of an owner
			this.objects.forEachRow(response, (row) -> {
				if (this.objects.ownsContainer(row, request.caller())) {
					own.add(Map.entry(new ContainerSummary(row).created(), JsonMapper.shared().writeValueAsBytes(row)));
				}
			});
		}
		own.sort(Map.Entry.comparingByKey(Comparator.reverseOrder()));
		return this.objects.answer(200,
				join(own.stream()
					.limit((limit != null && limit.matches("[1-9]\\d{0,8}")) ? Long.parseLong(limit) : Long.MAX_VALUE)
					.map(Map.Entry::getValue)
					.toList()));
	}

	/** Hides which containers use an image. */
	static void hideUse(JsonNode image) {
		if (image instanceof ObjectNode object && object.has("Containers")) {
			object.put("Containers", -1);
		}
		image.path("Manifests").forEach((manifest) -> {
			if (manifest.path("ImageData") instanceof ObjectNode data) {
				data.putArray("Containers");
			}
		});
	}

	EngineResponse networks(EngineRequest request) {
		return select(this.objects.engine().execute(request),
				(row) -> UserObjects.mayUse(hideContainers(row), request.caller()));
	}

	/** The other containers in a network that everybody may use are not shown. */
	static JsonNode hideContainers(JsonNode network) {
		if (network instanceof ObjectNode object && UserObjects.ownerIn(network) == null) {
			object.putObject("Containers");
			object.remove("Status");
		}
		return network;
	}

	EngineResponse volumes(EngineRequest request) {
		Set<String> mounted = this.objects.mountedVolumes(request);
		return change(this.objects.engine().execute(request), (answer) -> answer.set("Volumes",
				select(answer.path("Volumes"), (row) -> UserObjects.owns(row, request.caller(), mounted))));
	}

	/**
	 * Asks the daemon for lists, selects what is the user's, and computes the totals in
	 * the format of the client's API version.
	 */
	EngineResponse diskUsage(EngineRequest request, VisibleImages images) {
		Set<String> mounted = this.objects.mountedVolumes(request);
		ApiVersion version = request.path().version();
		boolean hasSums = version == null || version.compareTo(DiskUsage.SUMS) >= 0;
		EngineRequest forLists = !hasSums ? request
				: request.withPath(request.path().without("verbose").withVersion(DiskUsage.LISTS));
		return change(this.objects.engine().execute(forLists), (answer) -> {
			answer.retain("LayersSize", "Images", "Containers", "Volumes");
			answer.set("Containers",
					select(answer.path("Containers"), (row) -> this.objects.ownsContainer(row, request.caller())));
			answer.set("Volumes",
					select(answer.path("Volumes"), (row) -> UserObjects.owns(row, request.caller(), mounted)));
			ArrayNode visible = images.select(answer.path("Images"), request.caller());
			if (visible.size() < answer.path("Images").size()) {
				answer.put("LayersSize", Math.min(answer.path("LayersSize").asLong(0),
						visible.valueStream().map(ImageSummary::new).mapToLong(ImageSummary::size).sum()));
			}
			answer.set("Images", visible);
			answer.putArray("BuildCache");
			if (hasSums) {
				DiskUsage.addSums(answer, request.flag("verbose"));
			}
		});
	}

	/** Replaces the counts of containers in {@code GET /info}. */
	EngineResponse info(EngineRequest request, Supplier<List<ContainerSummary>> containers) {
		return change(this.objects.engine().execute(request), (answer) -> {
			List<String> states = containers.get().stream().map(ContainerSummary::status).toList();
			long running = states.stream().filter("running"::equals).count();
			long paused = states.stream().filter("paused"::equals).count();
			answer.put("Containers", states.size())
				.put("ContainersRunning", running)
				.put("ContainersPaused", paused)
				.put("ContainersStopped", states.size() - running - paused);
		});
	}

	/**
	 * Leaves rows out of a list. Only one row at a time is a tree, which needs many times
	 * the memory of its bytes.
	 * @param isOwn decides about a row, and may change it
	 */
	EngineResponse select(EngineResponse response, Predicate<JsonNode> isOwn) {
		if (response.isError()) {
			return response;
		}
		List<byte[]> rows = new ArrayList<>();
		this.objects.forEachRow(response, (row) -> {
			if (isOwn.test(row)) {
				rows.add(JsonMapper.shared().writeValueAsBytes(row));
			}
		});
		return response.withBody(join(rows));
	}

	private static byte[] join(List<byte[]> rows) {
		int commas = Math.max(0, rows.size() - 1);
		ByteBuffer list = ByteBuffer.allocate(rows.stream().mapToInt((row) -> row.length).sum() + commas + 2);
		list.put((byte) '[');
		for (byte[] row : rows) {
			if (list.position() > 1) {
				list.put((byte) ',');
			}
			list.put(row);
		}
		return list.put((byte) ']').array();
	}

	private static ArrayNode select(JsonNode rows, Predicate<JsonNode> isOwn) {
		ArrayNode own = JsonNodeFactory.instance.arrayNode();
		rows.valueStream().filter(isOwn).forEach(own::add);
		return own;
	}

	EngineResponse changeEach(EngineResponse response, Consumer<JsonNode> change) {
		return select(response, (row) -> {
			change.accept(row);
			return true;
		});
	}

	EngineResponse change(EngineResponse response, Consumer<ObjectNode> change) {
		if (response.isError()) {
			return response;
		}
		JsonNode body = read(response);
		if (body instanceof ObjectNode answer) {
			change.accept(answer);
		}
		return UserObjects.with(response, body);
	}

	private JsonNode read(EngineResponse response) {
		try {
			return JsonMapper.shared().readTree(response.readBody());
		}
		catch (JacksonException ex) {
			throw EngineException.brokeOff(this.objects.self(), ex);
		}
	}

}
