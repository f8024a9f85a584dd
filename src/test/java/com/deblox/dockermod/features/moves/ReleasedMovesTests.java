package com.deblox.dockermod.features.moves;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

/** The released journals and messages of moves, and a released backup. */
class ReleasedMovesTests {

	@Test
	void journalKeepsItsNameAndLabelInEachPhase() throws IOException {
		Released.assertLabels("move-journal",
				(row) -> Objects.requireNonNull(MoveJournal.read(new ContainerSummary(row))), (entry, row) -> {
					FakeEngine daemon = new FakeEngine("node1");
					daemon.answers(200, "{\"Id\":\"c0ffee\"}");
					entry.journal()
						.write(new MoveHost(new NodeName("node1"), new EngineClient(daemon, Requests.ORIGIN), () -> {
						}), entry.phase());
					EngineRequest create = daemon.asked.stream()
						.filter((request) -> request.path().segments().contains("create"))
						.findFirst()
						.orElseThrow();
					row.putArray("Names").add("/" + create.path().parameter("name"));
					row.set("Labels", JsonMapper.shared().readTree(create.body()).path("Labels"));
				});
	}

	@Test
	void messagesKeepTheirFields() throws IOException {
		Released.assertRecord("move-question", DiskSurvey.Question.class);
		Released.assertRecord("move-survey", DiskSurvey.class);
	}

	@Test
	void orderHasExactlyTheReleasedFields() throws IOException {
		for (Sample sample : Released.samples("move-order")) {
			MoveOrder order = sample.read((text) -> MoveOrder.read(JsonMapper.shared().readTree(text)));
			// Released nodes refuse an order with an unknown field.
			assertThat(order.toJson()).as(sample.origin()).isEqualTo(sample.json().required("written"));
		}
	}

	@Test
	void backupOpensAndKeepsItsLayout(@TempDir Path root) throws Exception {
		for (Path backup : Released.files("backup.tar.gz")) {
			Path folder = Files.createTempDirectory(root, "restored");
			String printed = run(folder, "gzip -dc \"$1\" | copy restore", backup.toAbsolutePath().toString());
			HelperContainer helper = mock();
			InputStream upload = InputStream.nullInputStream();
			when(helper.feed(upload, List.of(), "restore")).thenReturn(printed);
			ObjectNode manifest = (ObjectNode) HostRestore.unpack(helper, upload, false);
			assertThat(folder.resolve(HostVolumes.tree("shop_data")).resolve("table")).hasContent("rows");

			MoveSelection selection = new MoveSelection(
					new MoveOrder("project", "shop", null, null, null, List.of(), false), List.of(),
					manifest.path("volumes").valueStream().map(VolumeDetails::new).toList(), List.of());
			MovedFolder bound = new MovedFolder("/srv/shop", false);
			JsonNode today = new BackupPlan(selection, List.of(bound), List.of(), DiskSurvey.EMPTY, List.of())
				.manifest(new NodeName("node1"));
			manifest.remove("time");
			assertThat(today.properties()).containsAll(manifest.properties());
			Files.createDirectories(folder.resolve(bound.tree()));
			assertThat(run(folder, "copy backup final \"$@\" | tar -t", today.toString(), "",
					HostVolumes.tree("shop_data"), bound.tree()))
				.isEqualTo(run(folder, "tar -tzf \"$1\"", backup.toAbsolutePath().toString()));
		}
	}

	private static String run(Path folder, String script, String... arguments) throws Exception {
		// Only root could give the files their owners.
		String functions = "tar() { command tar \"$@\" $([[ $* != *--extract* ]] || echo --no-same-owner); }; copy() (. \"$0\"); ";
		ProcessBuilder bash = new ProcessBuilder("bash", "-o", "pipefail", "-c", functions + script,
				Path.of("src/main/resources/copy.sh").toAbsolutePath().toString());
		bash.command().addAll(List.of(arguments));
		Path output = folder.resolve("output");
		Process process = bash.directory(folder.toFile())
			.redirectErrorStream(true)
			.redirectOutput(output.toFile())
			.start();
		assertThat(process.waitFor(Duration.ofMinutes(2))).isTrue();
		assertThat(process.exitValue()).as(Files.readString(output)).isZero();
		return Files.readString(output);
	}

}
