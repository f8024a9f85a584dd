package com.deblox.dockermod.cli.projects;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.cli.output.LinePrinter;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RunProgressTests {

	@Test
	void terminalEndsWithOneLineForEachService() {
		List<String> screen = new ArrayList<>();
		for (String line : print(true)) {
			Matcher up = Pattern.compile("\\e\\[(\\d+)A").matcher(line);
			screen.subList(screen.size() - (up.find() ? Integer.parseInt(up.group(1)) : 0), screen.size()).clear();
			screen.add(line.replaceAll("\\e\\[[?\\d]*[A-Za-z]", ""));
		}
		assertThat(screen).containsExactly("A warning", "web      Healthy (1), Waiting (1)", "tunnel   Started");
	}

	@Test
	void logHasOnlyTheStepsThatHaveEnded() {
		assertThat(print(false)).containsExactly("Container shop-web-1  Healthy", "Container tunnel  Started",
				"A warning", "Container shop-web-1  Stopped the old one");
	}

	private static List<String> print(boolean isTerminal) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		List.of("Container shop-web-1  Healthy", "Container shop-web-2  Waiting", "Container tunnel  Started",
				"A warning", "Container shop-web-1  Stopping the old one", "Container shop-web-1  Stopped the old one")
			.forEach(new RunProgress("shop", new LinePrinter(out), isTerminal)::print);
		return out.toString(StandardCharsets.UTF_8).lines().toList();
	}

}
