package com.deblox.dockermod.core.rights;

import java.util.List;
import java.util.Set;

import com.deblox.dockermod.base.labels.Labels;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The ports and folders of a compose file that a user gets in another form.
 */
class ComposeSubstitutesTests {

	private final ComposeSubstitutes substitutes = new ComposeSubstitutes(new HostPorts(Set.of(8080), List.of(443)),
			List.of("/home/a/web/allowed"));

	private static ObjectNode spec(String folder, String hostConfig) {
		ObjectNode spec = (ObjectNode) JsonMapper.shared().readTree("{\"HostConfig\":" + hostConfig + "}");
		spec.putObject("Labels").put(Labels.PROJECT, "web").put(Labels.PROJECT + ".working_dir", folder);
		return spec;
	}

	@ParameterizedTest
	@CsvSource({ "80, 20080", "8080, 28080", "443, 443", "3000, 3000", "0, 0", "80-90, 80-90" })
	void portThatUsersMayNotHaveGetsAnotherNumber(String sent, String published) {
		ObjectNode spec = spec("/p", "{\"PortBindings\":{\"80/tcp\":[{\"HostPort\":\"" + sent + "\"}]}}");
		assertThat(this.substitutes.apply(spec, List::of)).hasSize(sent.equals(published) ? 0 : 1);
		assertThat(spec.findValue("HostPort").asString()).isEqualTo(published);
	}

	@Test
	void portOnLoopbackStaysThereWithOneWarning() {
		ObjectNode spec = spec("/p", """
				{"PortBindings": {"53/tcp": [{"HostIp": "127.0.0.1", "HostPort": "5353"}],
				                  "53/udp": [{"HostIp": "127.0.0.1", "HostPort": "5353"}]}}""");
		ObjectNode sent = spec.deepCopy();
		assertThat(this.substitutes.apply(spec, List::of)).singleElement()
			.asString()
			.startsWith("The port 5353 is open only on the loopback address");
		assertThat(spec).isEqualTo(sent);
	}

	@Test
	void specWithoutComposeStaysAsItIs() {
		ObjectNode spec = spec("", "{\"PortBindings\":{\"80/tcp\":[{\"HostPort\":\"80\"}]}}");
		assertThat(this.substitutes.apply(spec, List::of)).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			/home/a/web | /home/a/web/data:/data:rw          | web_folder_data
			/home/a/web | /home/a/web/a/b:/var/lib/db/data:z | web_folder_a-b-00017234
			C:\\a\\web   | C:\\a\\web\\data:/data                | web_folder_data
			/home/a/web | /home/a/web/data:/data:ro          |
			/home/a/web | /home/a/web/src:/app               |
			/home/a/web | /home/a/web/x.conf:/data/x.conf    |
			/home/a/web | /home/a/web:/data                  |
			/home/a/web | /home/a/website/data:/data         |
			/home/a/web | /home/a/web/allowed:/data          |
			""")
	void onlyAFolderOfTheProjectForTheDataOfTheImageBecomesAVolume(String folder, String bind,
			@Nullable String volume) {
		ObjectNode spec = spec(folder, "{}");
		spec.withObjectProperty("HostConfig").putArray("Binds").add(bind);
		assertThat(this.substitutes.apply(spec, () -> List.of("/data", "/var/lib/db/")))
			.hasSize((volume != null) ? 1 : 0);
		assertThat(spec.path("HostConfig").path("Binds")).hasSize((volume != null) ? 0 : 1);
		assertThat(spec.path("HostConfig").path("Mounts").path(0).path("Source").asString(null)).isEqualTo(volume);
	}

}
