package com.deblox.dockermod.core.recreation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Infers the {@link CreateRecord} of a container that has none: one that is older than
 * the records, or was created directly at the daemon. A value that differs from the
 * image's is the client's. An equal one can be either, and the record lists it as
 * ambiguous.
 */
public final class RecordInference {

	/** These fields of an image decide nothing that an update could lose. */
	private static final Set<String> HARMLESS = Set.of("Volumes", "ExposedPorts", "Shell", "OnBuild", "ArgsEscaped");

	/** Labels that describe an image, and those that an image must not pass on. */
	private static final List<String> OF_IMAGES = List.of("org.opencontainers.", "org.label-schema.", "com.docker.",
			"dockermod.");

	private static final SpecValue OWNER = new SpecValue(SpecValue.LABELS, Caller.OWNER);

	private final ContainerDetails container;

	private final JsonNode config;

	private final Map<SpecValue, JsonNode> ofImage;

	private final boolean isImageKnown;

	private final ObjectNode spec = JsonNodeFactory.instance.objectNode();

	private final ObjectNode doubts = JsonNodeFactory.instance.objectNode();

	private RecordInference(ContainerDetails container, ImageDetails image) {
		this.container = container;
		this.config = container.config();
		this.ofImage = SpecValue.ofImageIn(image.config());
		this.isImageKnown = Provenance.showsValues(image);
	}

	/**
	 * Infers a record, without its files.
	 * @param container the inspected container
	 * @param image its image, which the host can have lost
	 */
	public static CreateRecord of(ContainerDetails container, ImageDetails image, EngineClient client) {
		RecordInference guess = new RecordInference(container, image);
		guess.sortValues();
		guess.findHostname(client);
		guess.findMacAddresses(client.privileged());
		guess.spec.set("HostConfig", container.hostConfig());
		return new CreateRecord(guess.spec, container.imageName(), platform(container, image, client), guess.doubts,
				null, false);
	}

	private void sortValues() {
		Map<SpecValue, JsonNode> values = SpecValue.ofImageIn(this.config);
		List<SpecValue> variables = this.config.path(SpecValue.ENV).valueStream().map(SpecValue::ofVariable).toList();
		int count = countChosen(variables);
		Set<SpecValue> chosen = new HashSet<>(this.isImageKnown ? variables.subList(0, count) : List.of());
		boolean hasOwnEntrypoint = this.isImageKnown
				&& !Objects.equals(values.get(SpecValue.ENTRYPOINT), this.ofImage.get(SpecValue.ENTRYPOINT));
		if (hasOwnEntrypoint) {
			// the command of the image goes with its entrypoint
			chosen.add(SpecValue.CMD);
		}
		if (hasOwnEntrypoint || !this.isImageKnown) {
			values.putIfAbsent(SpecValue.ENTRYPOINT, SpecValue.noEntrypoint());
		}
		// the client's last variable can be the image's first, which is PATH in most
		// images
		Set<SpecValue> between = variables.stream()
			.skip(count)
			.limit(1)
			.filter((first) -> !first.key().equals("PATH"))
			.collect(Collectors.toSet());
		if (this.container.networkMode().startsWith("container:")) {
			// a daemon refuses such ports in the request, so they are those of the image
			values.keySet().removeIf((setting) -> setting.field().equals("ExposedPorts"));
		}
		values.forEach((setting, value) -> {
			if (chosen.contains(setting) || isChosen(setting, value)) {
				setting.add(value, this.spec);
			}
			else if (!this.isImageKnown && !setting.equals(OWNER)) {
				setting.add(value, this.spec);
				setting.add(value, this.doubts);
			}
			else if (between.contains(setting) || isInDoubt(setting)) {
				setting.add(value, this.doubts);
			}
		});
	}

	private boolean isChosen(SpecValue setting, JsonNode value) {
		if (setting.equals(OWNER) && (value.asString("").isEmpty() ? !this.isImageKnown
				: value.asString("").equals(this.container.owner()))) {
			return true;
		}
		if (!this.isImageKnown) {
			return !setting.equals(OWNER) && (setting.isLabel("com.docker.") || setting.isLabel("dockermod."));
		}
		// compose also labels the images that it builds
		return !value.equals(this.ofImage.get(setting)) || (setting.isLabel("com.docker.compose.")
				&& this.config.path(SpecValue.LABELS).has(Labels.CONFIG_HASH));
	}

	private static boolean isInDoubt(SpecValue setting) {
		return !setting.field().equals(SpecValue.ENV) && !HARMLESS.contains(setting.field())
				&& OF_IMAGES.stream().noneMatch(setting::isLabel);
	}

	/**
	 * A daemon puts the client's variables first. It adds the others of the image, in the
	 * order of the image.
	 */
	private int countChosen(List<SpecValue> variables) {
		Map<SpecValue, Integer> places = new HashMap<>();
		this.ofImage.keySet().forEach((setting) -> places.put(setting, places.size()));
		int count = variables.size();
		for (int before = places.size(); count > 0; count--) {
			SpecValue last = variables.get(count - 1);
			int place = places.getOrDefault(last, before);
			if (place >= before || !this.config.path(SpecValue.ENV).path(count - 1).equals(this.ofImage.get(last))) {
				break;
			}
			before = place;
		}
		return count;
	}

	/** A daemon defaults to the short id, or to its own name with host networking. */
	private void findHostname(EngineClient client) {
		String name = this.config.path(CreateSpec.HOSTNAME).asString("");
		boolean isGiven = name.isEmpty() || !CreateSpec.canHaveHostname(this.container)
				|| (name.length() == DockerFormat.SHORT_ID && this.container.id().startsWith(name))
				|| (this.container.networkMode().equals("host")
						&& client.info().path("Name").asString("").equals(name));
		if (!isGiven) {
			this.spec.put(CreateSpec.HOSTNAME, name);
		}
	}

	/** The configuration already has the address of the first network. */
	private void findMacAddresses(EngineClient client) {
		String first = this.config.path(CreateSpec.MAC_ADDRESS).asString("");
		this.container.endpoints().properties().forEach((network) -> {
			String address = network.getValue().path(CreateSpec.MAC_ADDRESS).asString("");
			if (!Addresses.areSame(address, first) && Addresses.isMacFixed(network.getValue(), client)) {
				this.spec.setAll(CreateSpec.withAddress(this.spec, network.getKey(), address));
			}
		});
	}

	/** Returns the platform of a container if it is not that of its daemon. */
	static @Nullable String platform(ContainerDetails container, ImageDetails image, EngineClient client) {
		// with the containerd store, an image can have several platforms
		JsonNode manifest = container.imageManifest();
		JsonNode source = manifest.has("platform") ? manifest.path("platform") : image.json();
		String architecture = ClientJson.get(source, "architecture").asString("");
		if (architecture.isEmpty() || architecture.equals(client.privileged().architecture())) {
			return null;
		}
		String variant = ClientJson.get(source, "variant").asString("");
		return ClientJson.get(source, "os").asString("") + "/" + architecture
				+ (variant.isEmpty() ? "" : "/" + variant);
	}

}
