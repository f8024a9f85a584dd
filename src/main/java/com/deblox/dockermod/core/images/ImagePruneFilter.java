package com.deblox.dockermod.core.images;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.ImageSummary;
import com.deblox.dockermod.base.client.Refusal;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DiskUsage;
import com.deblox.dockermod.base.formats.DockerFilters;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.base.formats.PruneFilter;
import com.deblox.dockermod.base.labels.Labels;
import tools.jackson.databind.JsonNode;

/**
 * Spares the {@link NeededImages} in a prune. Docker's filters cannot name images, so if
 * a prune would reach one of them, the node removes the others one by one.
 */
public final class ImagePruneFilter implements EngineFilter {

	/** The header of a removal that is part of a user's prune. */
	public static final String PART = "X-DockerMod-Prune";

	private static final String PRUNE = "POST /images/prune";

	private final NodeName self;

	private final NeededImages needed;

	public ImagePruneFilter(NodeName self, NeededImages needed) {
		this.self = self;
		this.needed = needed;
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals(PRUNE) || operation.name().equals("DELETE /images/**");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		boolean isPrune = request.operation().name().equals(PRUNE);
		Set<String> needed = (isPrune || request.header(PART) != null)
				? this.needed.references().collect(Collectors.toSet()) : Set.of();
		if (needed.isEmpty()) {
			return next.execute(request);
		}
		EngineClient client = EngineClient.of(next, request.context(), request::deadline).onRefusal(Refusal.BROKE_OFF);
		if (isPrune) {
			return prune(request, client, needed);
		}
		List<String> segments = request.path().segments();
		String name = String.join("/", segments.subList(1, segments.size()));
		return new ImageSummary(client.findImage(name).json()).isAmong(needed)
				? EngineResponse.error(this.self, ErrorCode.CONFLICT.status(), "A rollback or a failover needs " + name)
				: next.execute(request);
	}

	private EngineResponse prune(EngineRequest request, EngineClient client, Set<String> needed) {
		DockerFilters filters = DockerFilters.of(request);
		boolean isAll = !Collections.disjoint(filters.remove("dangling"), List.of("false", "0"));
		PruneFilter filter = PruneFilter.of(filters.write(), Instant.now());

		List<ImageSummary> reached = client.get(DockerPath.of("images", "json"))
			.valueStream()
			.map(ImageSummary::new)
			.filter((image) -> isAll || image.tags().stream().allMatch(ImagePruneFilter::isPlaceholder))
			.toList();
		if (reached.stream().noneMatch((image) -> image.isAmong(needed))) {
			return client.engine().execute(request);
		}
		// This one matches no image. The daemon checks the filters, and drops the rests
		// of broken pulls.
		NodeResponse.Answered checked = NodeResponse.Answered.of(client.engine()
			.execute(DockerFilters.of(request).add("label", "dockermod.none=" + UUID.randomUUID()).write()));
		if (checked.isError()) {
			return checked.toResponse();
		}
		Set<String> spared = new HashSet<>(needed);
		client.list().forEach((row) -> spared.addAll(List.of(row.imageId(), ImageReference.asListed(row.imageName()))));
		return remove(reached.stream()
			// a label that is not shown could protect the image
			.filter((image) -> !image.isAmong(spared)
					&& (filter.excluded().isEmpty() || !image.hasLabel(Labels.OMITTED)))
			.filter((image) -> filter.accepts(image.labels(), Instant.ofEpochSecond(image.created())))
			.toList(), client);
	}

	/** Older daemons list one for an image without a name. */
	private static boolean isPlaceholder(String name) {
		return name.startsWith("<none>");
	}

	/** The daemon refuses to remove an image that a container has got meanwhile. */
	private EngineResponse remove(List<ImageSummary> images, EngineClient client) {
		List<JsonNode> removed = new ArrayList<>();
		long before = images.isEmpty() ? 0 : size(client, 0);
		for (ImageSummary image : images) {
			List<String> names = Stream.concat(image.tags().stream(), image.digests().stream())
				.filter((name) -> !isPlaceholder(name))
				.toList();
			for (String name : names.isEmpty() ? List.of(image.id()) : names) {
				JsonNode entries = NodeResponse.Answered.of(client.open("DELETE", DockerPath.of("images", name), null))
					.json();
				if (entries != null) {
					entries.forEach(removed::add);
				}
			}
		}
		return EngineResponse.json(this.self, Map.of("ImagesDeleted", removed, "SpaceReclaimed",
				removed.isEmpty() ? 0 : Math.max(0, before - size(client, before))));
	}

	/** Images share layers, so their own sizes do not tell what a removal frees. */
	private static long size(EngineClient client, long unknown) {
		JsonNode usage = client
			.tryGet(DockerPath.of("system", "df").with("type", "image").withVersion(DiskUsage.LISTS));
		return (usage != null) ? usage.path("LayersSize").asLong(0) : unknown;
	}

}
