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
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

@EnabledOnOs(OS.LINUX)
class ProcessTextTests {

	private static final String UMLAUT = "M\\303\\274ller";

	@Test
	void argumentsAndVariablesArriveAsTyped() throws IOException {
		assertThat(echo("LANG=C.UTF-8", UMLAUT, UMLAUT)).isEqualTo("Müller\n[Müller, , @a] Müller");
	}

	@Slow(sample = 1)
	@ParameterizedTest
	@CsvSource({ "LC_ALL=C, " + UMLAUT, "LANG=xx_XX.UTF-8, " + UMLAUT, "LANG=C.UTF-8, M\\374ller" })
	void argumentsWhenOneIsDamagedNamesTheLocale(String locale, String bytes) throws IOException {
		assertThat(echo(locale, bytes, "a")).contains("The argument 1 is no text", "LC_ALL");
	}

	@Test
	void variableWhenItIsDamagedIsRefusedButReachesOtherPrograms() throws IOException {
		assertThat(echo("LC_ALL=C", "a", UMLAUT)).startsWith("Müller\n")
			.contains("The variable NAME is no text", "LC_ALL");
	}

	private static String echo(String locale, String argument, String variable) throws IOException {
		return ProgramRun.of(new ProcessBuilder("sh", "-c",
				"text=$(printf \"$0\") name=$(printf \"$1\"); shift; exec env -i NAME=\"$name\" \"$@\" \"$text\" '' @a",
				argument, variable, locale, System.getProperty("java.home") + "/bin/java", "-cp",
				System.getProperty("java.class.path"), Echo.class.getName())
			.redirectErrorStream(true), "", Duration.ofMinutes(1)).text();
	}

	/** Prints a variable as another program gets it, the arguments, and the variable. */
	static final class Echo {

		private Echo() {
		}

		static void main(String[] args) throws IOException, InterruptedException {
			CliEnvironment own = CliEnvironment.ofProcess();
			ProcessBuilder child = new ProcessBuilder("printenv", "NAME").inheritIO();
			ProcessText.setVariables(child, own.env());
			child.start().waitFor();
			own.out()
				.write((List.of(ProcessText.arguments(args)) + " " + own.variable("NAME"))
					.getBytes(StandardCharsets.UTF_8));
		}

	}

}
