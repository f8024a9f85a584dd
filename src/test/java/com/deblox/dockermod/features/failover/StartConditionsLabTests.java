package com.deblox.dockermod.features.failover;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.lab.FailoverLab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.deblox.dockermod.lab.OverlayLab.docker;
import static com.deblox.dockermod.lab.OverlayLab.done;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application that exits without its database survives a failover.
 */
@Tag("release-outages")
class StartConditionsLabTests extends LabTests {

	private static final String LOST = "node3";

	/** A database serves only while this file exists. */
	private static final Path OPEN = FailoverLab.SHARED.resolve("gate/open");

	private static final String SHOP = """
			x-service: &service
			  image: busybox
			  stop_signal: SIGKILL
			  labels: {com.docker.swarm.reschedule-policies: '["%s"]'}
			services:
			  app:
			    <<: *service
			    command: [sh, -c, 'wget -qO- http://db/passwd && sleep 100000']
			    environment: ['constraint:node==~node3']
			    depends_on: {db: {condition: service_healthy}}
			  db:
			    <<: *service
			    command: [sh, -c, 'until [ -e /gate/open ]; do usleep 200000; done; httpd -f -h /etc']
			    environment: ['constraint:node==~node3']
			    healthcheck: {test: 'wget -qO- http://127.0.0.1/passwd', interval: 1s, retries: 1000}
			    volumes: ['gate:/gate']
			networks: {default: {labels: {dockermod.placement: %s}}}
			volumes:
			  gate:
			    driver_opts: {type: none, o: bind, device: %s}
			""";

	@AfterEach
	void clean() {
		repair();
		FailoverLab.clear();
	}

	@Test
	void applicationWaitsForItsDatabaseAlsoWhenTheLostHostReturns(@TempDir Path folder) throws IOException {
		MoveLab.clear();
		Files.createDirectories(OPEN.getParent());
		Files.writeString(OPEN, "");
		Map<String, String> projects = Map.of("plain", SHOP.formatted("on-node-failure", "none", OPEN.getParent()),
				"spread", SHOP.formatted("on-node-failure-or-split", "spread", OPEN.getParent()));
		for (String name : projects.keySet()) {
			done(lab.compose(LOST, MoveLab.project(folder, name, projects.get(name)), "up", "-d"));
		}
		List<String> apps = List.of("plain-app-1", "spread-app-1");
		assertThat(MoveLab.containers(LOST)).containsAll(apps).contains("plain-db-1", "spread-db-1");
		Files.delete(OPEN);

		breaks("kill-host", LOST);
		FailoverLab.await(90)
			.untilAsserted(() -> assertThat(node1.send("GET", "/cluster/restarts").text())
				.contains("starts when plain-db-1 is healthy", "starts when spread-db-1 is healthy"));
		lab.run("start-host", LOST);
		awaitWhole();
		FailoverLab.await(30).untilAsserted(() -> assertThat(MoveLab.containers(LOST)).isEmpty());
		assertThat(apps).map((app) -> docker("inspect -f {{.State.Status}} " + app)).containsOnly("created");

		Files.writeString(OPEN, "");
		apps.forEach((app) -> FailoverLab.await(30)
			.untilAsserted(() -> assertThat(docker("logs " + app)).contains("root:")));
	}

}
