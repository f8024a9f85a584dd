package com.deblox.dockermod.base.settings;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import ch.qos.logback.core.joran.spi.JoranException;
import com.deblox.dockermod.DockerModApplication;
import com.deblox.dockermod.Slow;
import com.deblox.dockermod.TestPorts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Each setting with a wrong value: the node does not start, and says why in one sentence.
 */
@ExtendWith(OutputCaptureExtension.class)
class WrongSettingsTests {

	private static final String ENDPOINT = "management.opentelemetry.tracing.export.otlp.endpoint";

	/** Begins a log line: of a node, without a configuration, or of another thread. */
	private static final Pattern MESSAGE = Pattern
		.compile("(?m)^(?=(\\d{4}-\\d\\d-\\d\\dT)?\\d\\d:\\d\\d:\\d\\d\\.|Exception in thread )");

	@TempDir
	private Path folder;

	/**
	 * A start whose logging fails leaves Logback without any configuration, for all later
	 * tests of this process.
	 */
	@AfterAll
	static void configureLogging() throws JoranException {
		LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
		context.reset();
		new ContextInitializer(context).autoConfig();
	}

	@Slow(sample = { 1, 25, 50, 75, 100, 125 })
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = WrongSettingRows.WRONG)
	void startWhenASettingIsWrongEndsWithOneSentence(String setting, String value, String sentence,
			CapturedOutput output) throws IOException {
		assertRefused(SettingsAlone.application(), setting, value, sentence, output);
	}

	@Slow(sample = 1)
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = WrongSettingRows.WRONG_OF_SPRING)
	void startWhenASettingOfSpringBootIsWrongEndsWithOneSentence(String setting, String value, String sentence,
			CapturedOutput output) throws IOException {
		assertRefused(node(), setting, value, sentence, output);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = WrongSettingRows.UNKNOWN)
	void startWhenASettingIsUnknownEndsWithOneSentence(String setting, String value, String sentence,
			CapturedOutput output) throws IOException {
		assertRefused(SettingsAlone.application(), setting, value, sentence, output);
	}

	@Test
	void wrongValuesCoverEachSetting() throws IOException {
		Set<String> tried = WrongSettingRows.WRONG.lines()
			.map((line) -> line.substring(0, line.indexOf(" |")))
			.collect(Collectors.toCollection(TreeSet::new));
		// found out when it is used: by the network that there is, and when there is
		// something to remember
		tried.addAll(Set.of("dockermod.members.interface", "dockermod.members.remembered", "dockermod.audit.folder"));
		// each update reads this file, and names its mistakes
		tried.add("dockermod.update.credentials");
		// and each order this one
		tried.add("dockermod.ingress.acme-ca-file");
		assertThat(tried).isEqualTo(settings());
	}

	@Slow(sample = 1)
	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					hazelcast:\\n  network:\\n    port:\\n      prt: 1 | FILE is wrong at hazelcast/network/port: extraneous key [prt] is not permitted
					hazelcast:\\n  network:\\n    port:\\n      port: many | FILE is wrong at hazelcast/network/port/port: expected type: Integer, found: String
					hazelcast:\\n  network: [ | FILE is not YAML, expected the node content at line 3 column 1: use each key once, indent alike, and quote values with special characters
					""")
	void startWhenHazelcastsFileIsWrongNamesThePlace(String content, String sentence, CapturedOutput output)
			throws IOException {
		Path file = Files.writeString(this.folder.resolve("hazelcast.yaml"), content.replace("\\n", "\n") + "\n");
		Throwable failure = start(node(), "--spring.hazelcast.config=file:" + file);
		assertSaid(failure, sentence.replace("FILE", file.toString()), StartFailureReporter.WRONG_SETTING, output);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					dockermod:\\n task-timeout: 1s\\n  socket: x | A file of settings is not YAML, mapping values are not allowed here at line 3 column 9: use each key once, indent alike, and quote values with special characters
					dockermod:\\n  socket: x\\n  socket: y | A file of settings is not YAML, found duplicate key socket at line 3 column 3: use each key once, indent alike, and quote values with special characters
					dockermod:\\n  security:\\n    token: *hunter2 | A file of settings is not YAML, found undefined alias at line 3 column 12: use each key once, indent alike, and quote values with special characters
					dockermod:\\n  security:\\n    tokens: x | dockermod.security.tokens is not a setting (FILE - 3:13): did you mean dockermod.security.token?
					""")
	void startWhenAFileOfSettingsIsWrongNamesTheLine(String content, String sentence, CapturedOutput output)
			throws IOException {
		Path file = Files.writeString(this.folder.resolve("application.yaml"), content.replace("\\n", "\n") + "\n");
		Throwable failure = start(node(), "--spring.config.additional-location=file:" + file);
		assertSaid(failure, sentence.replace("FILE", file.toString()), StartFailureReporter.WRONG_SETTING, output);
	}

	@Slow
	@Test
	void startWhenTheKeyStoreIsMissingEndsWithOneSentence(CapturedOutput output) {
		Throwable failure = start(node(), "--server.ssl.key-store=/nowhere.p12",
				"--server.ssl.key-store-password=hidden-one");
		assertSaid(failure, "server.ssl.* or spring.ssl.bundle.* cannot be used: Unable to create key store: "
				+ "Could not load store from '/nowhere.p12'", StartFailureReporter.WRONG_SETTING, output);
		assertThat(output.getAll()).doesNotContain("hidden-one");
	}

	@Test
	void startWhenLoggingCannotBeConfiguredEndsWithOneSentence(CapturedOutput output) {
		assertThat(start(node(), "--logging.config=/nowhere.xml")).isNotNull();
		assertThat(output.getErr().lines())
			.contains("logging.* cannot be used: Could not initialize Logback logging from /nowhere.xml");
	}

	@Test
	void startWhenAnImportedFileIsMissingEndsWithOneSentence(CapturedOutput output) {
		assertSaid(start(node(), "--spring.config.import=file:/nowhere.yaml"),
				"Config data resource 'file [/nowhere.yaml]' via location 'file:/nowhere.yaml' does not exist. Check that "
						+ "the value 'file:/nowhere.yaml' is correct, or prefix it with 'optional:'",
				StartFailureReporter.WRONG_SETTING, output);
	}

	@Slow
	@Test
	void startWhenTheMembersPortIsInUseIsATemporaryFailure(CapturedOutput output) throws IOException {
		try (ServerSocket taken = new ServerSocket(TestPorts.reserve(), 1, InetAddress.getLoopbackAddress())) {
			Path file = Files.writeString(this.folder.resolve("hazelcast.yaml"), "hazelcast:\n  network:\n    port:\n"
					+ "      port: " + taken.getLocalPort() + "\n      auto-increment: false\n");
			assertSaid(start(node(), "--spring.hazelcast.config=file:" + file),
					"The port for other nodes is in use by another process: set dockermod.members.port to a free port, "
							+ "or the port in hazelcast.yaml if this node joins no others",
					StartFailureReporter.FAILED, output);
		}
	}

	@Slow
	@Test
	void startWhenTheServersPortIsInUseIsATemporaryFailure(CapturedOutput output) throws IOException {
		try (ServerSocket taken = new ServerSocket(TestPorts.reserve(), 1, InetAddress.getLoopbackAddress())) {
			assertSaid(start(node(), "--server.port=" + taken.getLocalPort()),
					"server.port is " + taken.getLocalPort() + ", which is in use by another process at 127.0.0.1: "
							+ "use a free port, or find the process with 'ss -ltnp'",
					StartFailureReporter.FAILED, output);
		}
	}

	@ParameterizedTest
	@CsvSource({ "DOCKERMOD_TASKTIMOUT, true", "DOCKERMOD_TASK_TIMEOUT, false", "DOCKERMOD_TASKTIMEOUT, false",
			"DOCKERMOD_NODE_LABELS_ZONE, false", "DOCKERMOD_MEMBERS_ADDRESSES_0, false",
			"DOCKERMOD_PORT_8080_TCP, false", "DOCKERMOD_LAB, false" })
	void checkWhenAVariableIsAlmostASettingRefusesIt(String variable, boolean refused) {
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources()
			.replace(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, new SystemEnvironmentPropertySource(
					StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, Map.of(variable, "1s")));
		ConfigurationPropertySources.attach(environment);
		Throwable failure = catchThrowable(
				() -> new UnknownSettings().postProcessEnvironment(environment, new SpringApplication()));
		assertThat(failure != null).isEqualTo(refused);
	}

	@Slow
	@Test
	void mainWhenASettingIsWrongExitsWith78() throws IOException, InterruptedException {
		Path said = this.folder.resolve("said");
		Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
				DockerModApplication.class.getName(), "--dockermod.task-timout=1s")
			.redirectError(said.toFile())
			.redirectOutput(ProcessBuilder.Redirect.DISCARD)
			.start();
		try {
			assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
			assertThat(process.exitValue()).isEqualTo(78);
		}
		finally {
			process.destroyForcibly();
		}
		assertThat(Files.readAllLines(said).getLast()).startsWith("dockermod.task-timout is not a setting");
	}

	private void assertRefused(SpringApplication application, String setting, String value, String sentence,
			CapturedOutput output) throws IOException {
		Files.createFile(this.folder.resolve("empty"));
		String where = this.folder.toString();
		Throwable failure = start(application,
				"--" + setting + "=" + ((value != null) ? value.replace("WHERE", where) : ""));
		assertSaid(failure, setting + " " + sentence.replace("WHERE", where), StartFailureReporter.WRONG_SETTING,
				output);
	}

	private static void assertSaid(Throwable failure, String sentence, int status, CapturedOutput output) {
		assertThat(output.getErr().lines()).contains(sentence);
		assertThat(said(output)).doesNotContain("\tat ").doesNotContain("APPLICATION FAILED");
		assertThat(failure).isNotNull();
		assertThat(StartFailureReporter.exitStatus()).isEqualTo(status);
	}

	/** All but the messages of other threads, which other tests left behind. */
	private static String said(CapturedOutput output) {
		return MESSAGE.splitAsStream(output.getAll())
			.filter((message) -> message.contains("main] ") || !MESSAGE.matcher(message).lookingAt())
			.collect(Collectors.joining());
	}

	private static Throwable start(SpringApplication application, String... settings) {
		List<String> arguments = new ArrayList<>(
				List.of("--dockermod.docker.host=unix:///nonexistent", "--dockermod.socket=", "--server.port=0",
						"--dockermod.join=false", "--" + ENDPOINT + "=http://localhost/"));
		for (String setting : settings) {
			// a setting that is given twice has both values
			String name = setting.substring(0, setting.indexOf('=') + 1);
			arguments.removeIf((argument) -> argument.startsWith(name));
			arguments.add(setting);
		}
		Throwable failure = catchThrowable(() -> application.run(arguments.toArray(String[]::new)).close());
		assertThat(failure).as(Arrays.toString(settings)).isNotNull();
		return failure;
	}

	/** A whole node, which takes a second to be refused. */
	private static SpringApplication node() {
		return new SpringApplication(DockerModApplication.class);
	}

	private static Set<String> settings() throws IOException {
		Set<String> names = new TreeSet<>();
		new JsonMapper().readTree(Path.of("target/classes/META-INF/spring-configuration-metadata.json"))
			.path("properties")
			.forEach((property) -> names.add(property.path("name").asString("")));
		return names;
	}

}
