package com.deblox.dockermod.features.updates;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.recreation.CreateRecord;
import com.deblox.dockermod.core.recreation.RecordInference;
import com.deblox.dockermod.core.recreation.RecreationDaemon;
import com.deblox.dockermod.core.recreation.SpecValue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link AmbiguousValues} and {@link RecordInference}: the update of a
 * container without a record.
 */
class AmbiguousValuesTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					{"User": "www"}                       | {"User": "www"}          | {}                                    |
					{"User": "www"}                       | {"User": "app"}          | {"User": "www"}                       | User
					{"WorkingDir": "/srv"}                | {}                       | {"WorkingDir": "/srv"}                | WorkingDir
					{"Env": ["DATA=/a", "V=1"]}           | {"Env": ["DATA=/b"]}     | {"Env": ["DATA=/a"]}                  | Env DATA
					{"Env": ["PATH=/a", "V=1"]}           | {"Env": ["PATH=/b"]}     | {}                                    |
					{"Labels": {"port": "80"}}            | {"Labels": {"port": "1"}} | {"Labels": {"port": "80"}}           | Labels port
					{"Labels": {"org.opencontainers.image.version": "1"}} | {}       | {}                                    |
					{"Entrypoint": ["a"], "Cmd": ["x"]}   | {"Entrypoint": ["b"], "Cmd": ["x"]} | {"Entrypoint": ["a"], "Cmd": ["x"]} | Entrypoint, Cmd
					""")
	void settleKeepsAndNamesWhatTheNewImageWouldChange(String oldImage, String newImage, String expected,
			@Nullable String named) {
		CreateRecord guess = guess(oldImage, image(oldImage));
		AmbiguousValues ambiguous = AmbiguousValues.settle(guess.doubts(), guess.spec(), image(newImage));
		assertThat(SpecValue.ofImageIn(guess.spec())).isEqualTo(SpecValue.ofImageIn(read(expected)));
		assertThat(ambiguous.describe("web", guess.spec()))
			.matches((named != null) ? ".*others: " + named + "\\. .*" : "");
	}

	@Test
	void settleWithoutTheOldImageGivesNoEntrypointToAContainerWithout() {
		CreateRecord guess = guess("{\"Cmd\": [\"x\"]}", new ImageDetails(MissingNode.getInstance()));
		AmbiguousValues ambiguous = AmbiguousValues.settle(guess.doubts(), guess.spec(),
				image("{\"Entrypoint\": [\"a\"], \"Cmd\": [\"x\"]}"));
		assertThat(SpecValue.ofImageIn(guess.spec()))
			.isEqualTo(SpecValue.ofImageIn(read("{\"Entrypoint\": [\"\"], \"Cmd\": [\"x\"]}")));
		assertThat(ambiguous.describe("web", guess.spec())).contains("others: Entrypoint, Cmd.");
	}

	@Test
	void doubtOutlastsAnUpdateThatDoesNotDecideIt() {
		String first = "{\"User\": \"www\"}";
		CreateRecord guess = guess(first, image(first));
		ObjectNode open = AmbiguousValues.settle(guess.doubts(), guess.spec(), image(first)).open();
		AmbiguousValues.settle(open, guess.spec(), image("{\"User\": \"app\"}"));
		assertThat(guess.spec().path("User").asString()).isEqualTo("www");
	}

	@Test
	void settleWithoutTheOldImageNamesOnlyWhatTheNewOneHasOtherwise() {
		CreateRecord guess = guess("{\"Env\": [\"OWN=1\", \"PATH=/bin\", \"V=1\"]}",
				new ImageDetails(MissingNode.getInstance()));
		AmbiguousValues ambiguous = AmbiguousValues.settle(guess.doubts(), guess.spec(),
				image("{\"Env\": [\"PATH=/bin\", \"V=2\"]}"));
		assertThat(guess.spec().path("Env").valueStream().map(JsonNode::asString)).containsExactly("OWN=1", "V=1");
		assertThat(ambiguous.describe("web", guess.spec())).contains("others: Env V.");
	}

	/**
	 * Whatever a client has sent, the inferred record gives the same container with the
	 * same image.
	 */
	@Test
	void guessReproducesTheVariablesOfAnyRequest() {
		Random random = new Random(1);
		for (int i = 0; i < 2_000; i++) {
			List<String> ofImage = variables(random);
			List<String> merged = merge(variables(random), ofImage);
			ImageDetails image = image(JsonMapper.shared().writeValueAsString(Map.of("Env", ofImage)));
			CreateRecord guess = guess(JsonMapper.shared().writeValueAsString(Map.of("Env", merged)), image);
			assertThat(merge(guess.spec().path("Env").valueStream().map(JsonNode::asString).toList(), ofImage))
				.as("image %s", ofImage)
				.containsExactlyInAnyOrderElementsOf(merged);
		}
	}

	private static List<String> variables(Random random) {
		List<String> names = new ArrayList<>(List.of("PATH", "A", "B", "C", "D"));
		Collections.shuffle(names, random);
		return names.stream().limit(random.nextInt(6)).map((name) -> name + "=" + random.nextInt(2)).toList();
	}

	/** Merges the variables of a client and of an image, as a daemon does. */
	private static List<String> merge(List<String> sent, List<String> ofImage) {
		Map<String, String> all = new LinkedHashMap<>();
		Stream.concat(sent.stream(), ofImage.stream()).forEach((text) -> all.putIfAbsent(text.split("=", 2)[0], text));
		return List.copyOf(all.values());
	}

	private static CreateRecord guess(String config, ImageDetails image) {
		return RecordInference.of(
				new ContainerDetails(read("{\"Id\": \"1\", \"HostConfig\": {}, \"Config\": " + config + "}")), image,
				new EngineClient(new RecreationDaemon(), RequestContext.ofNode()));
	}

	private static ImageDetails image(String config) {
		return new ImageDetails(read("{\"Config\": " + config + "}"));
	}

	private static JsonNode read(String json) {
		return JsonMapper.shared().readTree(json);
	}

}
