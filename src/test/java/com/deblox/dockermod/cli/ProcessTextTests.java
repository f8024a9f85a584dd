package com.deblox.dockermod.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.linux.ProgramRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

@EnabledOnOs(OS.LINUX)
class ProcessTextTests {

	@Slow(sample = 1)
	@ParameterizedTest
	@ValueSource(strings = { "LANG=", "LC_ALL=C", "LANG=xx_XX.UTF-8", "LANG=C.UTF-8" })
	void argumentsAndVariablesArriveAsTyped(String locale) throws IOException {
		assertThat(echo(locale, "M\\303\\274ller")).isEqualTo("[Müller, , @a] Müller Müller\n");
	}

	@Test
	void argumentsWhenOneIsNoUtf8NamesTheLocale() throws IOException {
		assertThat(echo("LANG=", "M\\374ller")).contains("The argument 1 is no text", "LC_ALL");
	}

	private static String echo(String locale, String bytes) throws IOException {
		return ProgramRun
			.of(new ProcessBuilder("sh", "-c",
					"text=$(printf \"$0\"); exec env -i NAME=\"$text\" \"$@\" \"$text\" '' @a", bytes, locale,
					System.getProperty("java.home") + "/bin/java", "-cp", System.getProperty("java.class.path"),
					Echo.class.getName())
				.redirectErrorStream(true), "", Duration.ofMinutes(1))
			.text();
	}

	/** Prints its arguments, a variable, and that variable as another program gets it. */
	static final class Echo {

		private Echo() {
		}

		static void main(String[] args) throws IOException, InterruptedException {
			CliEnvironment own = CliEnvironment.ofProcess();
			own.out()
				.write((List.of(ProcessText.arguments(args)) + " " + own.variable("NAME") + " ")
					.getBytes(StandardCharsets.UTF_8));
			ProcessBuilder child = new ProcessBuilder("printenv", "NAME").inheritIO();
			ProcessText.setVariables(child, own.env());
			child.start().waitFor();
		}

	}

}
