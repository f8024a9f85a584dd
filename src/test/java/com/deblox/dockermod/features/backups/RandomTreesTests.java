package com.deblox.dockermod.features.backups;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.CheckedBackup;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.features.backups.save.MergedBackup;
import com.deblox.dockermod.features.helpers.OddFiles;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Random trees are equal after a backup and a restore, and after the copy of a move.
 * {@code DOCKERMOD_SEED} repeats the series that a failure names.
 */
@EnabledOnOs(OS.LINUX)
class RandomTreesTests {

	private static final List<String> TREES = List.of("volumes/data", "folders/srv/shop");

	private static final String COMMANDS = """
			at() { (mkdir -p "$1"; cd "$1"; TMPDIR=../$1.lists bash "$SCRIPT" "${@:2}"); }
			trees=(volumes/data folders/srv/shop)
			""";

	@TempDir
	Path folder;

	static LongStream seeds() {
		String seed = System.getenv("DOCKERMOD_SEED");
		return (seed != null) ? LongStream.of(Long.parseLong(seed)) : LongStream.of(1, 20);
	}

	@Slow(sample = 1)
	@ParameterizedTest(name = "DOCKERMOD_SEED={0}")
	@MethodSource("seeds")
	void treesAreEqualAfterABackupAndAfterAMove(long seed) throws Exception {
		assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "The test needs python3");
		for (String tree : TREES) {
			OddFiles.makeRandom(Files.createDirectories(this.folder.resolve("source/" + tree)),
					seed + TREES.indexOf(tree));
		}
		assertThat(run("at source backup {} '' \"${trees[@]}\" >part.tar; at source faults")).as("seed %d", seed)
			.isEmpty();
		try (InputStream part = Files.newInputStream(this.folder.resolve("part.tar"));
				InputStream merged = new MergedBackup(
						List.of(() -> new EngineResponse(new NodeName("a"), 200, Map.of(), part, () -> {
						})), null, BackupManifest.empty(), List.of(), (failure) -> {
						}, null)) {
			CheckedBackup checked = new CheckedBackup(merged);
			Files.copy(checked, this.folder.resolve("backup.tar"));
			assertThat(Objects.requireNonNull(checked.readManifest()).at("/checksums/files").asInt())
				.isEqualTo(describe("source").size());
		}
		run("""
				at unpacked restore folders <backup.tar
				mkdir restored; ln -s ../unpacked restored/backup
				at restored lacking "${trees[@]}"; at restored fill "${trees[@]}"
				at moved list "${trees[@]}" | at source compare final 0 "${trees[@]}"
				at source send final | at moved receive final "${trees[@]}"
				at moved list "${trees[@]}" | at source verify "${trees[@]}"
				""");
		List<String> source = describe("source");
		for (String copy : List.of("unpacked", "restored", "moved")) {
			assertThat(describe(copy)).as("%s, seed %d", copy, seed).isEqualTo(source);
		}
	}

	private List<String> describe(String root) {
		return TREES.stream()
			.flatMap((tree) -> OddFiles.describe(this.folder.resolve(root).resolve(tree)).stream())
			.toList();
	}

	private String run(String script) throws Exception {
		Path output = this.folder.resolve("output");
		ProcessBuilder bash = new ProcessBuilder("bash", "-euo", "pipefail", "-c", COMMANDS + script)
			.directory(this.folder.toFile())
			.redirectErrorStream(true)
			.redirectOutput(output.toFile());
		bash.environment().put("SCRIPT", Path.of("src/main/resources/copy.sh").toAbsolutePath().toString());
		Process process = bash.start();
		assertThat(process.waitFor(Duration.ofMinutes(2))).isTrue();
		String text = Files.readString(output, StandardCharsets.ISO_8859_1);
		assertThat(process.exitValue()).as(text).isZero();
		return text;
	}

}
