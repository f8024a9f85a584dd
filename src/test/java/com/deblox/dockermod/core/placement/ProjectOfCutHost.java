package com.deblox.dockermod.core.placement;

import java.io.IOException;
import java.nio.file.Path;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OutageCheck;

import static com.deblox.dockermod.lab.LabTests.await;
import static com.deblox.dockermod.lab.LabTests.idsOfEngines;
import static com.deblox.dockermod.lab.LabTests.lab;
import static com.deblox.dockermod.lab.LabTests.node1;
import static com.deblox.dockermod.lab.OverlayLab.done;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A compose project whose host is cut off does not start with an empty volume elsewhere.
 */
public final class ProjectOfCutHost implements OutageCheck {

	private final Path project;

	public ProjectOfCutHost(Path folder) throws IOException {
		this.project = MoveLab.project(folder, "island",
				"""
						services:
						  cache: {image: busybox, command: sleep 3600, stop_signal: SIGKILL}
						  web: {image: busybox, command: sleep 3600, stop_signal: SIGKILL, volumes: ["./conf:/conf:ro", "data:/data"]}
						volumes: {data: {}}
						""");
	}

	@Override
	public void before() {
		done(lab.compose("node3", this.project, "up", "-d"));
		done(lab.compose("node3", this.project, "exec", "-T", "web", "sh", "-c", "echo kept > /data/file"));
		await(10).until(() -> node1.listedIds().equals(idsOfEngines()));
	}

	@Override
	public void during() {
		await(30).until(() -> node1.stateOf("node3").equals("lost"));
		Docker refused = lab.compose("node1", this.project, "up", "-d");
		assertThat(refused.exit()).as(refused.output()).isNotZero();
		assertThat(refused.output()).contains("node3, lost since");
		Docker volume = lab.docker("node1", "volume", "create", "island_data");
		assertThat(volume.exit()).isNotZero();
		assertThat(volume.output()).contains("node3, lost since").contains("unregister the node to free the name");
		assertThat(lab.docker("node1", "run", "-d", "--stop-signal", "SIGKILL", "busybox", "sleep", "3600").exit())
			.as("everything else works")
			.isZero();
	}

	@Override
	public void after() {
		assertThat(lab.engine("node1").get("/volumes/island_data").status()).isEqualTo(404);
		done(lab.compose("node1", this.project, "down", "-t", "0"));
		done(lab.compose("node1", this.project, "up", "-d"));
		assertThat(done(lab.compose("node2", this.project, "exec", "-T", "web", "cat", "/data/file"))).contains("kept");
	}

	@Override
	public void clean() {
		lab.engines().forEach(LabDaemon::clear);
	}

}
