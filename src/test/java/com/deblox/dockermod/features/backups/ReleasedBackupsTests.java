package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.GZIPInputStream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.CheckedBackup;
import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.features.backups.images.ImageFiles;
import com.deblox.dockermod.features.backups.journal.DataSwap;
import com.deblox.dockermod.features.backups.journal.RestoreJournal;
import com.deblox.dockermod.features.backups.plan.DataMount;
import com.deblox.dockermod.features.backups.plan.RestoreRequest;
import com.deblox.dockermod.features.backups.records.BackupRecord;
import com.deblox.dockermod.features.backups.save.BackupPlan;
import com.deblox.dockermod.features.backups.unpacked.UnpackedArchive;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.moves.FolderSelector;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.moves.MoveSelection;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

/** The released backups. */
@EnabledOnOs(OS.LINUX)
class ReleasedBackupsTests {

	@Slow
	@Test
	void backupOpensAndKeepsItsLayout(@TempDir Path root) throws Exception {
		for (Path backup : Released.files("backup.tar.gz")) {
			Path folder = Files.createTempDirectory(root, "restored");
			String printed = run(folder, "gzip -dc \"$1\" | copy restore", backup.toAbsolutePath().toString());
			HelperContainer helper = mock();
			InputStream upload = InputStream.nullInputStream();
			when(helper.feed(any(), eq(List.of()), eq("restore"))).thenReturn(printed);
			ObjectNode manifest = new UnpackedArchive(helper).unpack(upload, false).json();
			assertThat(folder.resolve(HostVolumes.tree("shop_data")).resolve("table")).hasContent("rows");

			MoveSelection selection = new MoveSelection(
					new MoveOrder("project", "shop", null, null, null, List.of(), false), List.of(),
					manifest.path("volumes").valueStream().map(VolumeDetails::new).toList(), List.of());
			MovedFolder bound = new MovedFolder("/srv/shop", false);
			JsonNode today = new BackupPlan(selection, List.of(bound), FolderSelector.ofBackup(selection, null),
					DiskSurvey.EMPTY, List.of(), List.of(), List.of(), List.of(), List.of(), List.of())
				.manifest(new NodeName("node1"))
				.json();
			// the release reads each format up to the one that is written today
			manifest.put("format", 5).remove("time");
			assertThat(today.properties()).containsAll(manifest.properties());
			Files.createDirectories(folder.resolve(bound.tree()));
			assertThat(run(folder, "copy backup \"$@\" | tar -t", today.toString(), "", HostVolumes.tree("shop_data"),
					bound.tree()))
				.isEqualTo(run(folder, "tar -tzf \"$1\"", backup.toAbsolutePath().toString()));
			Released.pin("backup.tar.gz", (file) -> run(folder, "copy backup \"${@:2}\" | gzip >\"$1\"",
					file.toString(), today.toString(), "", HostVolumes.tree("shop_data"), bound.tree()));
		}
	}

	@Test
	void backupOfAProjectOpensWithItsDumpSettingsAndImage(@TempDir Path root) throws Exception {
		for (Path backup : Released.files("project-backup.tar.gz")) {
			BackupManifest manifest;
			try (InputStream archive = new GZIPInputStream(Files.newInputStream(backup))) {
				manifest = new BackupManifest(Objects.requireNonNull(new CheckedBackup(archive).readManifest()));
			}
			assertThat(manifest.hasKnownFormat()).isTrue();
			RestoreRequest saved = RestoreRequest.of(manifest, mock(), new NodeName("node1"));
			assertThat(saved.project()).isEqualTo(
					new SavedProject("shop", "ann", new ProjectLayout("/srv/shop", List.of("compose.yaml"), List.of()),
							Map.of("compose.yaml", "the-text")));
			assertThat(saved.mounts()).containsExactly(
					new DataMount("node1", "shop-db-1", "db", "/data", "shop_data", HostVolumes.tree("shop_data")));
			assertThat(manifest.secretVersions()).containsExactly("the-version");
			String image = saved.containers().getFirst().imageId();
			assertThat(manifest.images()).containsExactly(image);
			SavedDump dump = saved.dumps().getFirst();
			assertThat(dump)
				.isEqualTo(new SavedDump("shop-db-1", "psql", List.of("volumes/shop_data/18"), List.of(), "/data/18"));

			Path folder = Files.createTempDirectory(root, "restored");
			run(folder, "gzip -dc \"$1\" | copy restore", backup.toAbsolutePath().toString());
			assertThat(run(folder, "for tree; do copy dump \"$tree\"; echo; done", dump.tree(), dump.settingsTree(),
					ImageFiles.tree(image))
				.lines()).containsExactly("the rows", "the settings", "the image");
			Released.pin("project-backup.tar.gz", (file) -> Files.write(file, Files.readAllBytes(backup)));
		}
	}

	@Test
	void planOfAHostKeepsItsFormat() throws IOException {
		Released.assertRecord("backup-summary", BackupPlan.Summary.class);
	}

	@Test
	void journalOfARestoreKeepsItsFormat() throws IOException {
		Released.assertRecord("restore-journal", RestoreJournal.class);
		Released.assertRecord("restore-swap", DataSwap.class);
	}

	@Test
	void dumpsAndRecordsKeepTheirFormats() throws IOException {
		Released.assertRecord("backup-dump", SavedDump.class);
		Released.assertRecord("backup-record", BackupRecord.class);
	}

	@Test
	void dumpAndItsSettingsKeepTheirPlacesInTheArchive() {
		SavedDump dump = new SavedDump("shop-db-1", "psql", List.of(), List.of(), "/data");
		assertThat(dump.tree()).isEqualTo("dumps/shop-db-1");
		assertThat(dump.settingsTree()).isEqualTo("dumps/_shop-db-1");
	}

	@Test
	void backupPassesTheCheckOfARestore() throws IOException {
		for (Path backup : Released.files("backup.tar.gz")) {
			try (InputStream archive = new GZIPInputStream(Files.newInputStream(backup))) {
				assertThat(new CheckedBackup(archive).readManifest()).as("%s", backup).isNotNull();
			}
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
