package com.deblox.dockermod.cluster.peer;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The node that has a container is lost during a stream through another node. Each docker
 * command must exit with an error, and none with success.
 */
@Tag("release-outages")
class BrokenStreamsLabTests extends LabTests {

	@TempDir
	private Path folder;

	@ParameterizedTest
	@CsvSource({ "kill, start", "kill-engine, start-engine", "cut, heal" })
	void streamWhenOwnerIsLostEndsWithError(String failure, String remedy) throws Exception {
		outage(failure, remedy, new StreamsOfLostHost(this.folder));
	}

	@Test
	void pullWhenOneNodeIsLostEndsWithErrorThatNamesIt() throws Exception {
		String image = lab.registry() + "/slow:1";
		Lab.execute(List.of("sh", "-c", "cd " + this.folder + " && head -c 16000000 /dev/urandom >random "
				+ "&& printf 'FROM busybox\\nCOPY random /\\n' >Dockerfile && export DOCKER_HOST="
				+ lab.engine("node1").uri().replace("http://", "tcp://") + " DOCKER_BUILDKIT=0 && docker build -t "
				+ image + " . && docker push " + image + " && docker rmi " + image));
		// a node whose ping takes two seconds is left out of a pull
		breaks("slow", "node3", "400ms", "0%");
		Path output = this.folder.resolve("pull");
		Process pull = Docker.start(lab.socket("node1"), output, "pull", image);
		try {
			await(60).until(() -> Files.readString(output).contains("ull"));
			lab.run("kill", "node3");
			await(StreamsOfLostHost.ENDS_SECONDS).until(() -> !pull.isAlive());
		}
		finally {
			pull.destroyForcibly();
		}
		assertThat(pull.exitValue()).as(Files.readString(output)).isNotZero();
		assertThat(output).content().contains("node3");
		lab.run("slow", "node3", "0ms", "0%");
		lab.repair();
		awaitWhole();
		lab.docker("node1", "rmi", image);
	}

}
