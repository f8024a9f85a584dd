package com.deblox.dockermod.core.recreation;

import java.util.List;
import java.util.Random;
import java.util.Set;

import com.deblox.dockermod.QuickRun;
import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.client.ContainerDetails;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Random combinations of the fields of a create spec, with a model of the way in which a
 * daemon mixes them with an image. {@code RecreationLabTests} has real daemons.
 */
@Slow
class FieldCombinationsTests {

	private static final JsonNode FIRST = image("/data/old", "1000", "80", "sleep");

	private static final JsonNode SECOND = image("/data/new", "2000", "81", "other");

	/** The comparison leaves these out, because a node or a daemon rewrites them. */
	private static final Set<String> REWRITTEN = Set.of("NetworkMode", "Dns", "RestartPolicy", "ConsoleSize", "Binds",
			"Mounts");

	private final long seed = QuickRun.seed();

	private final Random random = new Random(this.seed);

	@Test
	void updateGivesWhatTheSameRequestWouldGiveAndNoticesEachLostField() {
		for (int i = 0; i < 500; i++) {
			ObjectNode request = EveryField.spec("shop",
					EveryField.PORTABLE.stream().filter((group) -> this.random.nextBoolean()));
			ObjectNode old = create(request, FIRST);
			ObjectNode spec = CreateSpec.of(new ContainerDetails(old), request);
			ObjectNode updated = create(spec, SECOND);
			String what = "seed " + this.seed + ": " + request;
			assertThat(updated).as(what).isEqualTo(create(request, SECOND));
			assertThat(new SpecDiff(new ContainerDetails(old), spec).find(new ContainerDetails(updated))).as(what)
				.isEmpty();
			assertThat(SpecDiff.ofSpec(spec).find(new ContainerDetails(updated))).as(what).isEmpty();
			for (String field : List.copyOf(request.path("HostConfig").propertyNames())) {
				if (!REWRITTEN.contains(field) && !ClientJson.isZero(request.path("HostConfig").path(field))) {
					ObjectNode lacking = updated.deepCopy();
					lacking.withObjectProperty("HostConfig").remove(field);
					assertThat(new SpecDiff(new ContainerDetails(old), spec).find(new ContainerDetails(lacking)))
						.as(what)
						.isEqualTo(field);
					assertThat(SpecDiff.ofSpec(spec).find(new ContainerDetails(lacking))).as(what).isEqualTo(field);
				}
			}
		}
	}

	private static JsonNode image(String data, String user, String port, String command) {
		return JsonMapper.shared().readTree("""
				{"Env": ["DATA=%s"], "User": "%s", "Labels": {"port": "%s"}, "Cmd": ["%s"], "WorkingDir": "/srv"}
				""".formatted(data, user, port, command));
	}

	/** Returns the inspected container. */
	private static ObjectNode create(ObjectNode spec, JsonNode image) {
		ObjectNode container = JsonMapper.shared()
			.createObjectNode()
			.put("Id", "1".repeat(64))
			.put("Image", image.toString());
		ObjectNode config = spec.deepCopy().remove(List.of("HostConfig", "NetworkingConfig"));
		List.of("User", "Cmd", "WorkingDir").forEach((field) -> config.putIfAbsent(field, image.path(field)));
		config.withObjectProperty("Labels").putIfAbsent("port", image.at("/Labels/port"));
		if (!config.path("Env").toString().contains("DATA=")) {
			config.withArrayProperty("Env").add(image.at("/Env/0"));
		}
		container.set("Config", config);
		ObjectNode hostConfig = container.putObject("HostConfig").put("Runtime", "runc");
		hostConfig.putArray("Binds");
		hostConfig.putArray("Mounts");
		hostConfig.setAll(spec.deepCopy().withObjectProperty("HostConfig"));
		container.putObject("NetworkSettings")
			.set("Networks", spec.deepCopy().withObject("/NetworkingConfig/EndpointsConfig"));
		return container;
	}

}
