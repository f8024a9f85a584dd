package com.deblox.dockermod.app.systemd;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.DockerModApplication;
import com.deblox.dockermod.Slow;
import com.deblox.dockermod.cluster.membership.TestMembers;
import org.apache.catalina.connector.Connector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A whole node under a service manager with a watchdog. Its Docker engine is missing,
 * which is no reason to restart it.
 */
@ExtendWith(OutputCaptureExtension.class)
@Slow
class ServiceTests {

	@TempDir
	private Path folder;

	private NotifyReceiver receiver;

	private ConfigurableApplicationContext node;

	@BeforeEach
	void start() throws Throwable {
		String path = this.folder.resolve("notify").toString();
		this.receiver = new NotifyReceiver(path);
		this.node = SpringApplication.run(DockerModApplication.class, "--server.port=0", TestMembers.ANY_PORT,
				"--dockermod.cluster-address=service" + ProcessHandle.current().pid(), "--dockermod.node.name=served",
				"--dockermod.socket=" + this.folder.resolve("docker.sock"),
				"--dockermod.security.token=a-token-that-is-long",
				"--dockermod.docker.host=unix:///nonexistent/docker.sock", "--NOTIFY_SOCKET=" + path,
				// beats each 300 ms, and 600 ms for each
				"--WATCHDOG_USEC=1800000");
	}

	@AfterEach
	void stop() {
		this.node.close();
		this.receiver.close();
	}

	@Test
	void startWhenSystemdWatchesReportsTheWholeLife(CapturedOutput output) {
		// on a busy machine, the first self-tests take longer than their limit
		await().until(() -> heard().stream().anyMatch((words) -> words.startsWith("READY=1\nWATCHDOG=1")));
		await().untilAsserted(() -> assertThat(heard())
			.anyMatch((words) -> words.endsWith("STATUS=Serving as served; 1 node, 1 without a Docker engine (served); "
					+ "this host's Docker engine does not answer")));
		assertThat(connectors()).hasSize(2)
			.allSatisfy((connector) -> assertThatCallersAreMissedWhereTheyAreNotTaken(connector, output));
		assertThat(heard()).filteredOn((words) -> words.contains("READY")).hasSize(1);
		this.node.close();
		await().pollDelay(Duration.ZERO)
			.untilAsserted(() -> assertThat(heard().getLast()).startsWith("STOPPING=1\nSTATUS=Stopping"));
	}

	private void assertThatCallersAreMissedWhereTheyAreNotTaken(Connector connector, CapturedOutput output) {
		connector.pause();
		await().until(() -> isFailing(output));
		int before = heard().size();
		connector.resume();
		await().until(() -> !isFailing(output));
		await().until(() -> heard().size() > before);
	}

	private static boolean isFailing(CapturedOutput output) {
		String log = output.getAll();
		return log.lastIndexOf("This node does not answer itself") > log.lastIndexOf("This node answers itself again");
	}

	private List<String> heard() {
		return this.receiver.heard();
	}

	private List<Connector> connectors() {
		TomcatWebServer server = (TomcatWebServer) Objects
			.requireNonNull(((WebServerApplicationContext) this.node).getWebServer());
		return Arrays.asList(server.getTomcat().getService().findConnectors());
	}

}
