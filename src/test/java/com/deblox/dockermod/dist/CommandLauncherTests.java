package com.deblox.dockermod.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.linux.ProgramRun;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The package's {@code /usr/bin/dockermod}, with a Java that prints its arguments. */
class CommandLauncherTests {

	private static final String SOCKET = "unix:///run/dockermod/docker.sock";

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			--node SOCKET authority                | --node SOCKET certificates cluster-ca
			--node SOCKET unregister host-b        | --node SOCKET nodes unregister host-b
			--node SOCKET nodes unregister host-b  | --node SOCKET nodes unregister host-b
			--node ssh://host-a unregister host-b  | --node ssh://host-a unregister host-b
			authority                              | authority
			""")
	void launcherTranslatesOnlyWhatTheLatestReleaseSendsOverSsh(String given, String passed, @TempDir Path home)
			throws IOException {
		Files.createSymbolicLink(Files.createDirectories(home.resolve("runtime/bin")).resolve("java"),
				Path.of("/bin/echo"));
		String script = Files.readString(Path.of("src/main/deb/dockermod"))
			.replace("home=/usr/lib/dockermod", "home='" + home + "'");
		List<String> words = new ArrayList<>(List.of("sh", "-c", script, "dockermod"));
		words.addAll(List.of(given.replace("SOCKET", SOCKET).split(" ", -1)));
		assertThat(ProgramRun.of(new ProcessBuilder(words), "", Duration.ofSeconds(30)).text().strip())
			.endsWith("dockermod.jar " + passed.replace("SOCKET", SOCKET));
	}

}
