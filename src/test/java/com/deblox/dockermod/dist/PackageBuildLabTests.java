package com.deblox.dockermod.dist;

import java.io.IOException;
import java.nio.file.Path;

import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs {@code script/package} on a host that has Docker, and no JDK. The images are
 * stand-ins, because the host cannot download any.
 */
@Tag("release-image")
class PackageBuildLabTests extends LabTests {

	private static final String BUILD = """
			docker build -q -t eclipse-temurin:25-jdk - <<END
			FROM debian:13-slim
			RUN mkdir -p /opt/java && cp -a "$3" /opt/java/openjdk
			ENV PATH=/opt/java/openjdk/bin:/usr/bin
			END
			git clone -q --branch main "$2" "$1/my clone"
			cd "$1/my clone"
			echo '[ "$PWD" = /dockermod ] && echo "$JAVA_HOME"' >script/jdk
			timeout 1800 script/package "$(dpkg --print-architecture)" 2>&1
			script/dockermod nodes
			dpkg-deb --extract target/dockermod_*.deb installed
			installed/usr/lib/dockermod/runtime/bin/java -jar installed/usr/lib/dockermod/dockermod.jar version
			""";

	@Test
	void packageAndCommandRun(@TempDir Path folder) throws IOException {
		lab.run("base-image", "node1");
		try (ImageSources sources = new ImageSources(folder, lab.engineSocket("node1"), lab.node("node1").address())) {
			assertThat(lab.run("shell", "node1", "env", "-u", "DOCKER_HOST", "bash", "-ec", BUILD, "bash",
					folder.toString(), sources.url(), System.getProperty("java.home")))
				.contains("Next, install it on your servers")
				.contains(Lab.NODES);
		}
	}

	@AfterEach
	void removeImages() {
		MoveLab.onDaemon("node1", "rmi -f eclipse-temurin:25-jdk node:26-trixie-slim debian:13-slim dockermod-base");
		MoveLab.onDaemon("node1", "builder prune -af");
	}

}
