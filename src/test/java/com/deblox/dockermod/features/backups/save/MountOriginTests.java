package com.deblox.dockermod.features.backups.save;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.linux.ProgramRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the commands of {@code copy.sh} that say where data lies. */
@EnabledOnOs(OS.LINUX)
class MountOriginTests {

	@TempDir
	private Path folder;

	@Test
	void onlyFilesCountAsDataAndAMissingTreeHasNoOrigin() throws IOException {
		run("mkdir -p 'my uploads/2030' spool/new spool/lost+found; touch 'my uploads/2030/photo' spool/lost+found/1 file");
		Map<String, MountOrigin> origins = MountOrigin.parse(List.of("uploads", "gone", "spool", "file"),
				run("bash $0 origins 'my uploads' gone spool file"));
		assertThat(origins).containsOnlyKeys("uploads", "spool", "file");
		assertThat(origins).extractingByKeys("uploads", "spool", "file")
			.map(MountOrigin::hasFiles)
			.containsExactly(true, false, true);
	}

	@Test
	void fileSystemDiffersBehindAMountAndHasNoDeviceNumber() throws IOException {
		List<String> trees = List.of("proc/sys/kernel", "etc");
		Map<String, MountOrigin> origins = MountOrigin.parse(trees, run("cd /; bash $0 origins proc/sys/kernel etc"));
		assertThat(origins).extractingByKeys("proc/sys/kernel")
			.map(MountOrigin::fileSystem)
			.containsExactly("9fa0:/sys/kernel");
		assertThat(origins.values()).map(MountOrigin::device)
			.doesNotHaveDuplicates()
			.allMatch((one) -> one.matches("\\d+:\\d+"));
	}

	@Test
	void deviceIsKnownOnlyForAMountOfALivingProcess() throws IOException {
		assertThat(run("bash $0 devices $$ /proc $$ /proc/self 0 /proc").split("\0", -1))
			.containsExactly(run("printf %s $(stat -c %Hd:%Ld /proc)"), "", "", "");
	}

	@Test
	void recordThatIsCutOffIsNoOrigin() {
		assertThat(MountOrigin.parse(List.of("a", "b"), "files 0.000000000 8:1 58465342:/a b\0none 5.1 8:1 5846"))
			.isEqualTo(Map.of("a", new MountOrigin(true, "", "8:1", "58465342:/a b")));
	}

	private String run(String script) throws IOException {
		ProgramRun run = ProgramRun.of(new ProcessBuilder("bash", "-ec", script,
				Path.of("src/main/resources/copy.sh").toAbsolutePath().toString())
			.directory(this.folder.toFile()), "", Duration.ofMinutes(1));
		assertThat(run.succeeded()).as(run.errors()).isTrue();
		assertThat(run.errors()).isEmpty();
		return new String(run.output(), StandardCharsets.UTF_8);
	}

}
