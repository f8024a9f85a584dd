package com.deblox.dockermod.features.failover;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.images.ComposeImage;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.provisioning.VolumeSupply;
import com.deblox.dockermod.core.recreation.ContainerBuilder;
import com.deblox.dockermod.core.recreation.CreateRecord;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Everything that another host needs to create a container again, without its old host.
 * Other versions read the names of the components.
 *
 * @param spec the create spec
 * @param digests the names by which a registry knows exactly this image
 * @param platform the platform of the image, or {@code null}
 * @param networks its networks, as inspected
 * @param volumes the specs of its volumes, which hosts share
 * @param chosenPlatform the platform that the client chose, or {@code null}
 * @param doubts the {@linkplain CreateRecord#doubts() ambiguous values} of its create
 * record, or {@code null}
 */
record PortableSpec(ObjectNode spec, List<String> digests, @Nullable String platform, List<JsonNode> networks,
		List<JsonNode> volumes, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String chosenPlatform,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ObjectNode doubts) {

	/**
	 * The spec leaves out these fields of a network, because they change with each
	 * container that joins it.
	 */
	private static final List<String> USE = List.of("Containers", "Status", "Peers", "Services");

	static PortableSpec of(ContainerDetails container, EngineClient client) {
		ImageDetails image = client.findImageOf(container);
		CreateRecord record = new ContainerBuilder(client).describe(container);
		ObjectNode spec = record.spec();
		spec.withObjectProperty("Labels").remove(Labels.REPLACES);
		ComposeImage.follow(container, spec, image, client);
		List<JsonNode> networks = new CreateRequest(spec).endpoints()
			.propertyNames()
			.stream()
			.filter((name) -> !ContainerEntry.PREDEFINED_NETWORKS.contains(name))
			.map((name) -> client.executeIfFound("GET", DockerPath.of("networks", name)))
			.filter(Objects::nonNull)
			.<JsonNode>map((network) -> ((ObjectNode) network).remove(USE))
			.toList();
		List<JsonNode> volumes = container.volumes()
			.sorted()
			.<JsonNode>map((name) -> VolumeSupply.spec(client.get(DockerPath.of("volumes", name))))
			.toList();
		return new PortableSpec(spec, image.digests().sorted().toList(), image.platform(), networks, volumes,
				record.platform(), record.doubts().isEmpty() ? null : record.doubts());
	}

	/**
	 * Returns the create record for the builder. It shares this object's spec, and does
	 * not copy it.
	 */
	CreateRecord toRecord() {
		return new CreateRecord(this.spec, new CreateRequest(this.spec).image(), this.chosenPlatform,
				Objects.requireNonNullElseGet(this.doubts, JsonNodeFactory.instance::objectNode), null, false);
	}

	static PortableSpec of(CopyRecord copy) {
		return RecordCompression.unpack(copy.blueprint(), PortableSpec.class);
	}

	/** Summarizes the inspected container of this spec. */
	CopyRecord.Summary summary(ContainerDetails container) {
		String owner = container.owner();
		Map<String, String> labels = new TreeMap<>();
		for (String name : ContainerEntry.LABELS) {
			String value = name.equals(Caller.OWNER) ? ProjectName.labelOf(owner)
					: container.labels().path(name).stringValue(null);
			if (value != null) {
				labels.put(name, ContainerEntry.indexed(value));
			}
		}
		List<String> bridges = this.networks.stream()
			.filter((network) -> Overlay.of(network) == null)
			.map((network) -> new NetworkDetails(network).name())
			.toList();
		return new CopyRecord.Summary(TemporaryName.original(container.name()), new CreateRequest(this.spec).image(),
				container.imageId(), labels, bridges, bridges.size() < this.networks.size());
	}

	/** Leaves out the spec, which can hold secrets. */
	@Override
	public String toString() {
		return "PortableSpec";
	}

}
