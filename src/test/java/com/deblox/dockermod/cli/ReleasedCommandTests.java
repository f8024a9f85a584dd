package com.deblox.dockermod.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.GZIPInputStream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.cli.connection.KnownServers;
import com.deblox.dockermod.cli.connection.Login;
import com.deblox.dockermod.cli.connection.LoginFile;
import com.deblox.dockermod.cli.host.ClusterSettings;
import com.deblox.dockermod.cli.nodes.Invitation;
import com.deblox.dockermod.released.Inventory;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** The command keeps the released flags, and reads the files of released commands. */
class ReleasedCommandTests {

	@Slow
	@Test
	void commandsAndFlagsExist(@TempDir Path home) throws IOException {
		Released.assertListed("commands",
				Inventory.commands("dockermod", new DockerModCommand(environment(home)).commandLine()));
	}

	@Test
	void invitationKeepsItsFormat() throws IOException {
		Released.assertFormat("invitation", Invitation::parse, Invitation::text);
	}

	@Test
	void serversOfAContextKeepTheirFormat() throws IOException {
		Released.assertFormat("context-servers", KnownServers::parse, KnownServers::text);
	}

	@Test
	void loginFileKeepsItsPlaceAndFormat(@TempDir Path home) throws IOException {
		LoginFile file = new LoginFile(environment(home));
		AtomicReference<List<Login>> all = new AtomicReference<>(List.of());
		Released.assertFile("login", Files.createDirectory(home.resolve(".dockermod")).resolve("login.json"),
				() -> all.updateAndGet((former) -> file.all()).getFirst(),
				(latest) -> file.store(Objects.requireNonNull(all.get())));
	}

	@Test
	void clusterFileKeepsItsSettings(@TempDir Path folder) throws IOException {
		for (Sample sample : Released.samples("cluster-yaml")) {
			ClusterSettings settings = sample
				.read((text) -> ClusterSettings.read(Files.writeString(folder.resolve("cluster.yaml"), text)));
			String today = settings.yaml(Path.of("/secret"), Path.of("/token"), Path.of("/members"));
			sample.pin("written", () -> today);
			assertThat(today.lines()).as(sample.origin())
				.containsSubsequence(sample.written().lines().filter((line) -> !line.startsWith("#")).toList());
		}
	}

	@Test
	void backupCountsAsWhole() throws IOException {
		for (Path file : Released.files("backup.tar.gz")) {
			try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
				BackupTrailer end = new BackupTrailer();
				while (end.readFrom(in).length > 0) {
					end.takeOlder();
				}
				assertThat(end.parts().manifest()).as("%s", file).isNotNull();
			}
		}
	}

	private static CliEnvironment environment(Path home) {
		return new CliEnvironment(Map.of("HOME", home.toString()), InputStream.nullInputStream(),
				OutputStream.nullOutputStream(), OutputStream.nullOutputStream(), false, home.resolve("docker.sock"),
				Released.CLOCK);
	}

}
