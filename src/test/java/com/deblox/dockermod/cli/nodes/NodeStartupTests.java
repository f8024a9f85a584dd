package com.deblox.dockermod.cli.nodes;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.DockerModCommand;
import com.deblox.dockermod.cli.FakeNode;
import com.deblox.dockermod.cli.host.ClusterFolder;
import com.deblox.dockermod.cli.host.ClusterSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class NodeStartupTests {

	private final FakeNode node = new FakeNode();

	@TempDir
	private Path folder;

	@AfterEach
	void close() {
		this.node.close();
	}

	@Test
	void awaitWhenNodeServesReturnsNodes() {
		this.node.json("/cluster/nodes", "{\"nodes\": [" + self() + "]}");
		assertThat(startup().await(false).path("nodes").size()).isEqualTo(1);
		assertThat(this.node.headers.getFirst().get("Authorization")).containsExactly("Bearer the token");
	}

	@Test
	void awaitWhenNodeMetOthersReturnsNodes() {
		this.node.json("/cluster/nodes",
				"{\"nodes\": [{\"address\": \"192.168.1.10:8080\", \"state\": \"up\"}, " + self() + "]}");
		assertThat(startup().await(true).path("nodes").size()).isEqualTo(2);
	}

	@Test
	void awaitWhenNoMemberAcceptsNodeThrowsException() {
		this.node.json("/cluster/nodes", "{\"nodes\": [" + self() + "]}");
		assertThatExceptionOfType(CommandException.class).isThrownBy(() -> startup().await(true))
			.withMessageContaining("The node serves at 127.0.0.1:")
			.withMessageContaining("192.168.1.10:5701 did not accept it within 0 s")
			.withMessageContaining("dockermod doctor");
	}

	@Test
	void awaitWhenNodeDoesNotServeThrowsException() {
		NodeStartup startup = startup();
		this.node.close();
		assertThatExceptionOfType(CommandException.class).isThrownBy(() -> startup.await(true))
			.withMessageContaining("The node does not serve at http://127.0.0.1:")
			.withMessageContaining("journalctl -u dockermod");
	}

	private String self() {
		return "{\"address\": \"" + URI.create(this.node.url()).getAuthority() + "\", \"state\": \"up\"}";
	}

	private NodeStartup startup() {
		ClusterFolder folder = new ClusterFolder(this.folder);
		URI uri = URI.create(this.node.url());
		ClusterSettings settings = new ClusterSettings("deblox", "127.0.0.1", "127.0.0.1", uri.getPort(), 5701,
				List.of("192.168.1.10:5701"), false);
		folder.write(settings, "the secret", "the token");
		DockerModCommand top = new DockerModCommand(
				new CliEnvironment(Map.of(), InputStream.nullInputStream(), new ByteArrayOutputStream(),
						new ByteArrayOutputStream(), false, Path.of("/nonexistent"), Clock.systemUTC()));
		return new NodeStartup(top, folder, settings, Duration.ZERO);
	}

}
