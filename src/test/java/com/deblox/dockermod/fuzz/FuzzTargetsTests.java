package com.deblox.dockermod.fuzz;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.util.StringUtils;

import com.deblox.dockermod.Slow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

/**
 * Runs each {@link FuzzTarget} on its samples, on the inputs that {@code script/fuzz} has
 * found, and on mutations of both. {@code DOCKERMOD_SEED} selects other mutations.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FuzzTargetsTests {

	private static final Path SOURCES = Path.of("src/test/java");

	private static final Path FINDINGS = Path.of("src/test/resources/fuzz");

	private final long seed = Long.parseLong(System.getenv().getOrDefault("DOCKERMOD_SEED", "1"));

	static List<String> targets() throws IOException {
		return filesIn(SOURCES).stream()
			.filter((file) -> file.getFileName().toString().matches("\\w+FuzzTarget\\.java"))
			.map((file) -> SOURCES.relativize(file).toString().replace(".java", "").replace(File.separatorChar, '.'))
			.toList();
	}

	@Slow(sample = 1)
	@ParameterizedTest
	@MethodSource("targets")
	void propertyHoldsForKeptInputsAndTheirMutations(String name) throws Exception {
		FuzzTarget target = FuzzTarget.create(name);
		List<byte[]> findings = new ArrayList<>();
		for (Path file : filesIn(FINDINGS.resolve(target.getClass().getSimpleName()))) {
			findings.add(Files.readAllBytes(file));
		}
		target.parts().forEach((part) -> checkWithMutations(part, findings));
	}

	private void checkWithMutations(FuzzTarget target, List<byte[]> findings) {
		List<byte[]> inputs = new ArrayList<>(target.samples());
		inputs.addAll(findings);
		inputs.forEach((input) -> check(target, input));
		inputs.removeIf((input) -> input.length > FuzzTarget.LONGEST_MUTATED);
		Mutator mutator = new Mutator(inputs, target.tokens(), this.seed);
		int accepted = 0;
		for (int i = 0; i < target.mutations(); i++) {
			accepted += check(target, mutator.next()) ? 1 : 0;
		}
		assertThat(accepted).as("the mutations that %s accepts", target.getClass().getSimpleName())
			.isGreaterThan(target.mutations() / 50);
	}

	@Test
	void eachFindingBelongsToATarget() throws IOException {
		List<String> names = targets().stream().map(StringUtils::unqualify).toList();
		assertThat(filesIn(FINDINGS))
			.allMatch((file) -> names.contains(FINDINGS.relativize(file).getName(0).toString()));
	}

	@Test
	void eachPartBelongsToATarget() throws Exception {
		List<String> parts = new ArrayList<>();
		for (String name : targets()) {
			FuzzTarget.create(name).parts().forEach((part) -> parts.add(part.getClass().getSimpleName() + ".java"));
		}
		assertThat(filesIn(SOURCES).stream()
			.map((file) -> file.getFileName().toString())
			.filter((name) -> name.endsWith("FuzzPart.java"))).isNotEmpty().isSubsetOf(parts);
	}

	private static boolean check(FuzzTarget target, byte[] input) {
		try {
			return target.check(input);
		}
		catch (Exception | AssertionError | StackOverflowError ex) {
			return fail("%s fails for the %d bytes \"%s\": %s".formatted(target.getClass().getSimpleName(),
					input.length, escape(input), ex), ex);
		}
	}

	private static String escape(byte[] input) {
		StringBuilder text = new StringBuilder();
		for (byte each : Arrays.copyOf(input, Math.min(input.length, FuzzTarget.LONGEST_MUTATED))) {
			text.append((each >= ' ' && each <= '~' && each != '\\') ? Character.toString(each)
					: "\\x%02x".formatted(each));
		}
		return text.toString();
	}

	private static List<Path> filesIn(Path folder) throws IOException {
		if (!Files.isDirectory(folder)) {
			return List.of();
		}
		try (Stream<Path> files = Files.walk(folder)) {
			return files.filter(Files::isRegularFile).sorted().toList();
		}
	}

}
