package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

import static com.deblox.dockermod.lab.OverlayLab.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Deploys, saves and restores small projects through the first node. */
abstract class AbstractRestoreLabTests extends LabTests {

	private static final String IDLE = "command: sleep 100000, stop_signal: KILL, healthcheck: {test: 'true', interval: 200ms}";

	private static final String DUMPED = "labels: {dockermod.backup.dump: cat /d/rows, dockermod.backup.load: 'cat >>/d/rows', dockermod.backup.replaces: /d}";

	private final Set<String> projects = new HashSet<>();

	@TempDir
	protected Path folder;

	@BeforeAll
	static void needSandbox() {
		assumeTrue(Lab.hasLandlock());
	}

	@AfterEach
	void clean() {
		repair();
		MoveLab.clear();
		for (String project : this.projects) {
			Lab.NODES.forEach((node) -> await(30)
				.until(() -> node1.send("DELETE", "/cluster/projects/" + project + "/files?node=" + node)
					.status() == 204));
			OverlayLab.tried("rmi -f " + project + "-web");
			OverlayLab.tried("secret rm " + project + "/WORD");
		}
	}

	static String expand(String compose) {
		return compose.replace("IDLE", IDLE).replace("DUMPED", DUMPED);
	}

	/** Writes a project, whose built image has a version in a variable. */
	Path write(String project, int version, String compose) throws IOException {
		this.projects.add(project);
		Path path = MoveLab.project(this.folder, project, expand(compose));
		Files.writeString(path.resolve("Dockerfile"), "FROM busybox\nENV VERSION=" + version);
		return path;
	}

	static void deploy(int status, String home, Path project, String... options) {
		dockermod(status, Stream
			.concat(Stream.of("deploy", "--on", home, "--pull", "never", "--project-directory", project.toString()),
					Stream.of(options))
			.toArray(String[]::new));
	}

	void setSecret(String project, String value) throws IOException {
		dockermod(0, "secret", "set", "-p", project, "WORD", "--file",
				Files.writeString(this.folder.resolve("word"), value).toString());
	}

	String backUp(String project) {
		String tar = this.folder.resolve(project + ".tar").toString();
		dockermod(0, "backups", "create", project, "--live", "-o", tar);
		return tar;
	}

	static String formerOf(Dockermod restore) {
		return restore.out().replaceFirst("(?s).*restore --undo (\\S+)'.*", "$1");
	}

	static String sh(String container, String script) {
		return done(lab.docker("node1", "exec", container, "sh", "-c", script)).strip();
	}

	static Dockermod dockermod(int status, String... words) {
		Dockermod command = Dockermod.run(node1, words);
		assertThat(command.status()).as(command.toString()).isEqualTo(status);
		return command;
	}

}
