package com.deblox.dockermod.features.builds;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.Finding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link BuildKitConfig}, {@link InsecureRegistries} and
 * {@link HostAuthorities}.
 */
class BuildKitConfigTests {

	private static final String MIRROR = "172.18.0.1:5710/secret";

	private static final String FIRST = "mirrors = [\"" + MIRROR + "\"]\n";

	private static final String CERTIFICATE = "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n";

	@TempDir
	Path root;

	@Test
	void mirrorsOfTheDaemonKeepTheirScheme() {
		String toml = toml("""
				{"IndexConfigs": {"docker.io": {"Secure": true,
				  "Mirrors": ["http://10.9.0.5:5000/", "http://cache.test/hub/", "https://tls.test/"]}}}
				""", "cache.test");
		assertThat(entry(toml, "docker.io"))
			.isEqualTo("mirrors = [\"" + MIRROR + "\", \"10.9.0.5:5000\", \"cache.test:80/hub\", \"tls.test\"]\n");
		assertThat(entry(toml, "10.9.0.5:5000")).isEqualTo(FIRST + "http = true\n");
		assertThat(entry(toml, "cache.test:80")).isEqualTo(FIRST + "http = true\n");
		assertThat(entry(toml, "cache.test")).isEqualTo(FIRST);
		assertThat(entry(toml, "tls.test")).isEqualTo(FIRST);
	}

	@Test
	void registriesAreInsecureByTheirNameOrTheirRange() {
		String toml = toml("""
				{"InsecureRegistryCIDRs": ["::1/128", "10.9.0.0/16", "fd00::/64", "127.0.0.0/8"], "IndexConfigs": {
				  "docker.io": {"Secure": true, "Mirrors": ["https://10.9.0.7/"]}, "named:5000": {"Secure": false}}}
				""", "10.9.1.2:5000", "10.8.0.1:5000", "[fd00::5]:5000", "127.0.0.1:5000");
		for (String host : List.of("named:5000", "10.9.1.2:5000", "10.9.0.7", "[fd00::5]:5000")) {
			assertThat(entry(toml, host)).as(host).isEqualTo(FIRST + "http = true\ninsecure = true\n");
		}
		for (String host : List.of("docker.io", "10.8.0.1:5000", "127.0.0.1:5000", "localhost")) {
			assertThat(entry(toml, host)).as(host).doesNotContain("true");
		}
	}

	@Test
	void certificatesOfTheHostReachTheBuilderWithoutKeys() throws IOException {
		write("usr/local/share/ca-certificates/company/root.crt", CERTIFICATE.formatted("AAAA"));
		write("etc/pki/ca-trust/source/anchors/other.pem", CERTIFICATE.formatted("BBBB"));
		write("etc/docker/certs.d/own.test:5000/ca.crt",
				CERTIFICATE.formatted("CCCC") + CERTIFICATE.formatted("hunter2").replace("CERTIFICATE", "PRIVATE KEY"));
		write("etc/docker/certs.d/own.test:5000/client.cert", CERTIFICATE.formatted("hunter2"));
		HostAuthorities authorities = new HostAuthorities(this.root);
		List<String> environment = environment("{}", authorities.byRegistry());
		assertThat(environment).noneMatch((variable) -> variable.contains("hunter2"))
			.contains("CA_0=" + CERTIFICATE.formatted("AAAA") + CERTIFICATE.formatted("BBBB"),
					"CA_1=" + CERTIFICATE.formatted("CCCC"),
					"SSL_CERT_DIR=/etc/ssl/certs:/home/user/.local/share/dockermod/ca/0");
		assertThat(entry(toml(environment), "own.test:5000"))
			.isEqualTo(FIRST + "ca = [\"/home/user/.local/share/dockermod/ca/1/ca.crt\"]\n");
		assertThat(authorities.findings(new NodeName("a"))).isEmpty();
	}

	@Test
	void certificatesThatFitNoVariableAreAFinding() throws IOException {
		write("etc/docker/certs.d/own.test/bundle.crt", CERTIFICATE.formatted("A".repeat(1500)).repeat(150));
		HostAuthorities authorities = new HostAuthorities(this.root);
		assertThat(environment("{}", authorities.byRegistry())).noneMatch((name) -> name.matches("(?s)(CA|SSL)_.*"));
		assertThat(authorities.findings(new NodeName("a"))).map(Finding::what)
			.singleElement()
			.asString()
			.endsWith("own.test/bundle.crt is too long");
	}

	private void write(String name, String text) throws IOException {
		Files.createDirectories(this.root.resolve(name).resolveSibling(""));
		Files.writeString(this.root.resolve(name), text);
	}

	private static List<String> environment(String config, Map<String, String> authorities, String... registries) {
		JsonNode info = JsonMapper.shared().readTree("{\"RegistryConfig\": " + config + "}");
		return new BuildKitConfig(info, List.of(registries), authorities, MIRROR, 1000).environment(List.of());
	}

	private static String toml(String config, String... registries) {
		return toml(environment(config, Map.of(), registries));
	}

	private static String toml(List<String> environment) {
		return environment.stream().filter((variable) -> variable.startsWith("CONFIG=")).findFirst().orElseThrow();
	}

	/** TOML forbids a second table with the same name. */
	private static String entry(String toml, String host) {
		String title = "[registry.\"" + host + "\"]\n";
		assertThat(toml).containsOnlyOnce(title);
		return toml.substring(toml.indexOf(title) + title.length()).replaceFirst("(?s)\\[registry\\..*", "");
	}

}
