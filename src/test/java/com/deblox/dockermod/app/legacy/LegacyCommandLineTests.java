package com.deblox.dockermod.app.legacy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.settings.WrongSettingException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Starts with the command line and the {@code conf.json} of DockerMod 1.
 */
class LegacyCommandLineTests {

	/** As in the documentation of DockerMod 1. */
	private static final Path PRINTED = Path.of("src/test/resources/original/conf.json");

	@TempDir
	private Path folder;

	private final List<String> warnings = new ArrayList<>();

	private Map<String, Object> files = Map.of();

	@Test
	void startWhenConfFileIsAsPrintedReadsIt() throws IOException {
		Path conf = PRINTED;
		ConfigurableEnvironment environment = start("-conf", conf.toString(), "-cluster", "-cluster-host", "localhost");
		assertThat(environment.getProperty("dockermod.cluster-address")).isEqualTo("deblox");
		assertThat(environment.getProperty("dockermod.docker.host")).isEqualTo("tcp://localhost:5555");
		assertThat(environment.getProperty("dockermod.tracking-interval")).isEqualTo("10000ms");
		assertThat(environment.getProperty("dockermod.task-timeout")).isEqualTo("2500ms");
		assertThat(environment.getProperty("dockermod.join")).isEqualTo("true");
		assertThat(this.warnings).containsExactly("main of " + conf + " has no counterpart: the jar is the program",
				"services of " + conf + " has no counterpart: every node tracks its containers and serves HTTP",
				"announceInterval of " + conf + " has no counterpart: nodes see each other come and go by themselves");
	}

	@Test
	void startWhenConfFileHasUnknownKeyWarns() throws IOException {
		Path conf = write("{\"taskTimout\": 1}");
		start("-conf", conf.toString());
		assertThat(this.warnings)
			.containsExactly("taskTimout of " + conf + " is no key of the original's, and is not used");
	}

	@Test
	void startWhenValuesDifferUsesCommandLineFirst() throws IOException {
		Path conf = write("{\"taskTimeout\": 1, \"trackingServiceInterval\": 1000, \"clusterAddress\": \"conf\"}");
		this.files = Map.of("dockermod.task-timeout", "file", "dockermod.tracking-interval", "file",
				"dockermod.cluster-address", "file");
		ConfigurableEnvironment environment = environment("-conf", conf.toString(), "--dockermod.task-timeout=4s");
		environment.getPropertySources()
			.addAfter(SimpleCommandLinePropertySource.COMMAND_LINE_PROPERTY_SOURCE_NAME,
					new MapPropertySource("variables", Map.of("dockermod.tracking-interval", "3s")));
		process(environment);
		assertThat(environment.getProperty("dockermod.task-timeout")).isEqualTo("4s");
		assertThat(environment.getProperty("dockermod.tracking-interval")).isEqualTo("3s");
		assertThat(environment.getProperty("dockermod.cluster-address")).isEqualTo("conf");
	}

	@Test
	void withoutClusterANodeStaysAlone() throws IOException {
		assertThat(start("-conf", write("{}").toString()).getProperty("dockermod.join")).isEqualTo("false");
		assertThat(start().getProperty("dockermod.join")).isNull();
		assertThat(start("-cluster").getProperty("dockermod.join")).isEqualTo("true");
		assertThat(start("-cluster-host", "127.0.0.1").getProperty("dockermod.join")).isEqualTo("true");
	}

	@Test
	void startWhenClusterHostIsNotLoopbackRequiresSecret() throws IOException {
		String host = ownAddress();
		assumeThat(host).isNotEmpty();
		assertThatExceptionOfType(WrongSettingException.class)
			.isThrownBy(() -> start("-cluster", "-cluster-host", host))
			.withMessage("-cluster-host is " + host
					+ ", where every program that connects would be a node: use a loopback address, "
					+ "or any of this host with dockermod.security.secret-file or dockermod.security.secret set");
		this.files = Map.of("dockermod.security.secret-file", "/etc/dockermod/secret");
		ConfigurableEnvironment environment = start("-cluster", "-cluster-host", host);
		assertThat(environment.getProperty("dockermod.members.interface")).isEqualTo(host);
		assertThat(environment.getProperty("server.address")).isEqualTo(host);
		assertThat(start("-cluster-host", host, "--server.address=0.0.0.0").getProperty("server.address"))
			.isEqualTo("0.0.0.0");
		this.files = Map.of("dockermod.security.secret-file", "/etc/dockermod/secret", "server.address", "127.0.0.1");
		assertThat(start("-cluster-host", host).getProperty("server.address")).isEqualTo("127.0.0.1");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					{"dockerPort": "5555"} | dockerPort of CONF is "5555": use a whole number from 1 to 65535
					{"dockerPort": 65536} | dockerPort of CONF is 65536: use a whole number from 1 to 65535
					{"dockerHost": 1} | dockerHost of CONF is 1: use a text
					{"clusterAddress": null} | clusterAddress of CONF is null: use a text
					{"taskTimeout": 2.5} | taskTimeout of CONF is 2.5: use a whole number from 1 to 2147483647
					{"trackingServiceInterval": 0} | trackingServiceInterval of CONF is 0: use a whole number from 1 to 2147483647
					[] | -conf is CONF, which is not a JSON object: put its fields between { and }
					{"main" | -conf is CONF, which is not JSON: Unexpected end-of-input at line 2 column 1: check that place and the line before it. JSON needs UTF-8 and straight double quotes, and allows no comments and no trailing commas
					{"main": 1, "main": 2} | -conf is CONF, which is not JSON: Duplicate Object property at line 1 column 19: check that place and the line before it. JSON needs UTF-8 and straight double quotes, and allows no comments and no trailing commas
					""")
	void aWrongFileIsOneSentence(String content, String sentence) throws IOException {
		Path conf = write(content);
		assertThatExceptionOfType(WrongSettingException.class).isThrownBy(() -> start("-conf", conf.toString()))
			.withMessage(sentence.replace("CONF", conf.toString()));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					-conf /nowhere.json | -conf is /nowhere.json, which does not exist: use a file with a JSON object
					-conf -cluster | -conf has no value: use a file with a JSON object
					-cluster-host | -cluster-host has no value: use an address of this host
					-cluster-host nowhere.invalid | -cluster-host is nowhere.invalid, which no name server and no /etc/hosts knows: use an address of this host, as 'ip -brief address' lists them
					-cluster-host 192.0.2.1 | -cluster-host is 192.0.2.1, which this host does not have: use an address of this host, as 'ip -brief address' lists them
					-cluster-port many | -cluster-port is many: use 1 to 65535
					-clustre | -clustre is no option of a node: use -conf FILE, -cluster, -cluster-host HOST, and each setting as --name=value
					""")
	void aWrongOptionIsOneSentence(String words, String sentence) {
		assertThatExceptionOfType(WrongSettingException.class).isThrownBy(() -> start(words.split(" ", -1)))
			.withMessage(sentence);
	}

	@Test
	void optionsOfVertxThatHaveNoCounterpartAreNamed() {
		start("-cluster", "-cluster-port", "25500", "-instances", "4", "-ha");
		assertThat(this.warnings).hasSize(3)
			.allSatisfy((warning) -> assertThat(warning).contains(" has no counterpart: "))
			.element(0)
			.asString()
			.startsWith("-cluster-port ");
	}

	@Test
	void startWhenDockerHostOrPortIsMissingUsesDefault() throws IOException {
		assertThat(
				start("-conf", write("{\"dockerHost\": \"10.0.0.9\"}").toString()).getProperty("dockermod.docker.host"))
			.isEqualTo("tcp://10.0.0.9:5555");
		assertThat(start("-conf", write("{\"dockerPort\": 2375}").toString()).getProperty("dockermod.docker.host"))
			.isEqualTo("tcp://localhost:2375");
	}

	private Path write(String content) throws IOException {
		return Files.writeString(this.folder.resolve("conf.json"), content + "\n");
	}

	private ConfigurableEnvironment start(String... words) {
		ConfigurableEnvironment environment = environment(words);
		process(environment);
		return environment;
	}

	private ConfigurableEnvironment environment(String... words) {
		ConfigurableEnvironment environment = new StandardEnvironment();
		environment.getPropertySources().addFirst(new SimpleCommandLinePropertySource(words));
		environment.getPropertySources().addLast(new MapPropertySource("application.yaml", this.files));
		ConfigurationPropertySources.attach(environment);
		return environment;
	}

	private void process(ConfigurableEnvironment environment) {
		LegacyCommandLine.translate(environment, this.warnings::add);
	}

	/** The first address that is not loopback; empty on a host that has none. */
	private static String ownAddress() throws IOException {
		return NetworkInterface.networkInterfaces()
			.flatMap(NetworkInterface::inetAddresses)
			.filter((address) -> address instanceof java.net.Inet4Address && !address.isLoopbackAddress())
			.map(InetAddress::getHostAddress)
			.findFirst()
			.orElse("");
	}

}
