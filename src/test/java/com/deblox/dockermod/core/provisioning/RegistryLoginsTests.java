package com.deblox.dockermod.core.provisioning;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class RegistryLoginsTests {

	@TempDir
	Path folder;

	@ParameterizedTest
	@CsvSource({ "https://index.docker.io/v1/, team/app, true", "docker.io, nginx, true",
			"https://ghcr.io, ghcr.io/a/b:1, true", "host:5000, host:5000/a, true", "host:5000, host:5001/a, false",
			"ghcr.io, ghcr.io.example.com/a, false", "ghcr.io, nginx, false",
			"https://index.docker.io/v1/access-token, nginx, false" })
	void findGivesCredentialsOnlyToTheirRegistry(String address, String image, boolean isFound) throws IOException {
		assertThat(logins(config(address, "a:b"), StandardCharsets.UTF_8).find(image) != null).isEqualTo(isFound);
	}

	@ParameterizedTest
	@ValueSource(strings = { "UTF-8", "UTF-16LE", "UTF-16BE" })
	void findKeepsAnyPasswordInFilesOfWindows(String encoding) throws IOException {
		Random random = new Random(30);
		for (int i = 0; i < 100; i++) {
			String password = random.ints(random.nextInt(60), ' ', 0x180)
				.mapToObj(Character::toString)
				.collect(Collectors.joining());
			String header = logins("\ufeff" + config("ghcr.io", "me:" + password + "\n") + "\r\n",
					Charset.forName(encoding))
				.find("ghcr.io/a");
			assertThat(JsonMapper.shared().readTree(Base64.getUrlDecoder().decode(header)))
				.isEqualTo(JsonNodeFactory.instance.objectNode()
					.put("username", "me")
					.put("password", password)
					.put("serveraddress", "ghcr.io"));
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			{"auths": {"ghcr.io": {}}, "credsStore": "pass"} | (credsStore)
			{"credHelpers": {"ghcr.io": "gh"}}               | (credHelpers)
			{"auths": {"ghcr.io": {"auth": "me:hunter2"}}}   | has a wrong "auth" for ghcr.io in line 1
			{"auths": hunter2}                               | is not JSON: Unrecognized token at line 1
			{"auths": {"ghcr.io": {"auth": "hunter2",}}}     | no trailing commas
			{"auths": {"ghcr.io": {"password": 1234}}}       | has a "password" without quotes in line 1
			[]                                               | is not a JSON object
			""")
	void findWhenTheFileIsOfNoUseSaysWhyWithoutItsContent(String config, String reason) throws IOException {
		RegistryLogins logins = logins(config, StandardCharsets.UTF_8);
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> logins.find("ghcr.io/a"))
			.withMessageContaining(reason)
			.withMessageNotContaining("hunter2");
	}

	@Test
	void findWhenOnlyAnotherRegistryHasAHelperFindsNothing() throws IOException {
		assertThat(logins("{\"auths\": {\"ghcr.io\": {}}, \"credsStore\": \"pass\"}", StandardCharsets.UTF_8)
			.find("nginx")).isNull();
	}

	private static String config(String address, String login) {
		return "{\"auths\": {\"" + address + "\": {\"auth\": \""
				+ Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)) + "\"}}}";
	}

	@Test
	void findPrefersTheFileThenTheClientThenTheCluster() throws IOException {
		Path file = logins("{\"auths\": {\"a.io\": {\"username\": \"file\"}}}", StandardCharsets.UTF_8).file();
		String sent = "{\"a.io\": {\"username\": \"client\"}, \"https://index.docker.io/v1/\": {\"username\": \"client\"}}";
		RegistryLogins logins = new RegistryLogins(file, new NodeName("a"), MissingNode.getInstance(),
				(registry) -> JsonMapper.shared().createObjectNode().put("username", "cluster"))
			.withSent(Base64.getUrlEncoder().encodeToString(sent.getBytes(StandardCharsets.UTF_8)));
		assertThat(List.of("a.io/x", "ada/x", "c.io/x"))
			.map((image) -> JsonMapper.shared()
				.readTree(Base64.getUrlDecoder().decode(logins.find(image)))
				.findValuesAsString("username")
				.getFirst())
			.containsExactly("file", "client", "cluster");
		assertThat(logins.findSent("c.io/x")).isNull();
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> logins.withSent("?"));
	}

	private RegistryLogins logins(String config, Charset encoding) throws IOException {
		return new RegistryLogins(Files.writeString(this.folder.resolve("config.json"), config, encoding),
				new NodeName("a"));
	}

}
