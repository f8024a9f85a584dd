package com.deblox.dockermod.base.archive;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.lab.Lab;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/** Joins archives of the real tar, and unpacks the result with it. */
@EnabledOnOs(OS.LINUX)
@Slow
class JoinedBackupTests {

	private static final String NIGHT = """
			{"format": 5, "time": "2030-01-01T03:00:00.5Z", "folders": ["/srv/shop"], "notes": ["A log grew."],
			"volumes": [{"Name": "db"}, {"Name": "files", "Labels": {"a": "b"}}, {"Name": "files2"}],
			"leftOut": [{"path": "/srv/shop/up/films"}, {"path": "/srv/shop/old"}],
			"mounts": [{"container": "web-1", "source": "files", "copy": "volumes/files"},
			{"container": "web-1", "source": "/srv/shop/up", "copy": "folders/srv/shop/up"}]}""";

	private static final String HOUR = """
			{"format": 5, "time": "2030-01-01T14:40:00Z", "folders": ["/srv/shop"], "volumes": [{"Name": "db"}],
			"leftOut": [{"path": "/srv/shop/up"}],
			"mounts": [{"container": "web-2", "source": "files", "reason": "the request leaves it"},
			{"container": "web-2", "source": "/srv/shop/up", "reason": "the request leaves it"}]}""";

	private static final String DUMP = """
			"dumps": [{"container": "web-1", "replaces": ["volumes/files"%s]}], "notes\"""";

	@TempDir
	private Path folder;

	@Test
	void joinedArchiveHasTheHourAndOnlyTheDeferredDataOfTheNight() throws IOException {
		byte[] night = archive(NIGHT,
				"""
						mkdir -p volumes/{db,files,files2} folders/srv/shop/up
						echo night | tee volumes/db/{rows,gone} volumes/files2/a folders/srv/shop/{conf,up/ä$(printf %0120d 1)}
						seq 500000 >volumes/files/big; truncate -s 9M volumes/files/sparse; : >volumes/files/empty
						ln volumes/files/{big,same}; ln -s big volumes/files/link; touch volumes/files/{1..9000}-with-a-longer-name
						cp -a volumes/files ../files; cp -a folders/srv/shop/up ../up""");
		BackupManifest joined = join(hour("files", "/srv/shop/up"), night);
		assertThat(shell(this.folder,
				"""
						mkdir out; tar -xf joined.tar -C out; diff -r files out/volumes/files; diff -r up out/folders/srv/shop/up
						cd out; ls volumes volumes/db; cat volumes/db/rows folders/srv/shop/conf; stat -c %h volumes/files/same""")
			.split("\\s+", -1)).containsSequence("volumes:", "db", "files", "volumes/db:", "rows", "hour", "hour", "2");
		assertThat(joined.errors()).isEmpty();
		assertThat(joined.deferred()).isEmpty();
		assertThat(joined.volumes()).extracting(SavedVolume::name).containsExactly("db", "files");
		assertThat(joined.volumes().getLast().labels()).hasToString("{\"a\":\"b\"}");
		assertThat(joined.folders()).containsExactly("/srv/shop");
		assertThat(joined.leftOut()).containsExactly("/srv/shop/up/films");
		assertThat(joined.mounts()).extracting((one) -> one.copy() + one.reason())
			.containsExactly("volumes/files", "folders/srv/shop/up");
		assertThat(joined.notes()).containsExactly(
				"The data of files, /srv/shop/up is from 2030-01-01T03:00:00Z, because its copy needs a stop. All other data is from 2030-01-01T14:40:00Z.",
				"At 2030-01-01T03:00:00Z: A log grew.");
	}

	@Test
	void folderOfItsOwnAndCopyOfOtherStorageAreListed() throws IOException {
		BackupManifest joined = join(hour("nfs", "/data", "/data/in"),
				archive(NIGHT.replace("{\"Name\": \"files2\"}", "{\"Name\": \"nfs.copy\", \"CopyOf\": \"nfs\"}"),
						"mkdir -p volumes/nfs.copy folders/data/in"));
		assertThat(joined.errors()).isEmpty();
		assertThat(joined.folders()).containsExactly("/srv/shop", "/data");
		assertThat(joined.writtenFolders()).containsExactly("/data");
		assertThat(joined.volumes().getLast().copyOf()).isEqualTo("nfs");
	}

	@Test
	void dataThatTheNightLacksIsAnError() throws IOException {
		byte[] hour = hour("files", "cache", "/srv/shop/up");
		BackupManifest joined = join(hour,
				archive(NIGHT.replace("\"copy\": \"folders", "\"x\": \""), "mkdir -p volumes/files folders/srv/shop"));
		assertThat(joined.errors()).singleElement()
			.asString()
			.contains("lacks cache, /srv/shop/up,", "03:00:00Z does not have");
		assertThat(joined.leftOut()).containsExactly("/srv/shop/up");
		assertThat(join(hour, null).errors()).singleElement().asString().contains("lacks files, cache,", "no night");
	}

	@Test
	void hardLinkToDataOfTheHourIsAnError() throws IOException {
		assertThat(join(hour("files"),
				archive(NIGHT, "mkdir -p volumes/{db,files}; echo >volumes/db/a; ln volumes/{db,files}/a"))
			.errors()).singleElement().asString().contains("files of files that are hard links");
	}

	@Test
	void databaseThatHadADumpAtNightGetsThatDump() throws IOException {
		String files = "mkdir -p volumes/files dumps/web-1; echo rows >dumps/web-1/1";
		BackupManifest joined = join(hour("files"), archive(NIGHT.replace("\"notes\"", DUMP.formatted("")), files));
		assertThat(joined.errors()).isEmpty();
		assertThat(joined.dumps()).extracting(SavedDump::container).containsExactly("web-1");
		assertThat(shell(this.folder, "tar -xOf joined.tar dumps/web-1")).contains("rows");
		assertThat(join(hour("files"), archive(NIGHT.replace("\"notes\"", DUMP.formatted(", \"volumes/db\"")), files))
			.errors()).singleElement().asString().contains("a part of the database of web-1");
	}

	@Test
	void dumpOfTheHourIsNotLoadedOnTheFilesOfTheNight() throws IOException {
		BackupManifest hour = BackupManifest.of(JsonMapper.shared().readTree(HOUR));
		hour.addDump(new SavedDump("web-2", "load", List.of("volumes/files"), List.of(), ""));
		hour.addDump(new SavedDump("db-1", "load", List.of("volumes/db"), List.of(), ""));
		hour.defer(List.of("files"));
		assertThat(
				join(archive(hour.json().toString(), "mkdir -p volumes/db"), archive(NIGHT, "mkdir -p volumes/files"))
					.dumps())
			.extracting(SavedDump::container)
			.containsExactly("db-1");
	}

	@Test
	void damageOfEitherArchiveEndsTheJoin() throws IOException {
		byte[] hour = hour("files");
		byte[] night = archive(NIGHT, "mkdir -p volumes/files; echo monday >volumes/files/a");
		assertThatIOException().isThrownBy(() -> join(hour, replace(night, "monday", "sunday")))
			.withMessageContaining("damaged");
		assertThatIOException().isThrownBy(() -> join(replace(hour, "hour\n", "tour\n"), night))
			.withMessageContaining("damaged");
		assertThatIOException().isThrownBy(() -> join(hour, Arrays.copyOf(night, 2048)));
	}

	private static byte[] replace(byte[] archive, String text, String other) {
		return new String(archive, StandardCharsets.ISO_8859_1).replace(text, other)
			.getBytes(StandardCharsets.ISO_8859_1);
	}

	private BackupManifest join(byte[] hour, byte @Nullable [] night) throws IOException {
		Path file = this.folder.resolve("joined.tar");
		try (InputStream joined = new JoinedBackup(new ByteArrayInputStream(hour),
				() -> Optional.ofNullable(night).map(ByteArrayInputStream::new))) {
			Files.write(file, joined.readAllBytes());
		}
		try (InputStream stored = Files.newInputStream(file)) {
			BackupManifest manifest = new BackupManifest(
					Objects.requireNonNull(new CheckedBackup(stored).readManifest()));
			assertThat(manifest.hasChecksums()).isTrue();
			return manifest;
		}
	}

	private byte[] hour(String... deferred) throws IOException {
		BackupManifest manifest = BackupManifest.of(JsonMapper.shared().readTree(HOUR));
		manifest.defer(List.of(deferred));
		return archive(manifest.json().toString(),
				"mkdir -p volumes/db folders/srv/shop; echo hour | tee volumes/db/rows folders/srv/shop/conf");
	}

	private byte[] archive(String manifest, String files) throws IOException {
		Path root = Files.createTempDirectory(this.folder, "data");
		shell(root, files + "\necho {} >manifest.json\nshopt -s nullglob\n"
				+ "tar -cf ../part.tar --format=posix --sparse --sort=name dump[s] volume[s]/* folder[s]/* manifest.json");
		BackupTrailer end = new BackupTrailer();
		BackupChecksums checksums = new BackupChecksums();
		ByteArrayOutputStream archive = new ByteArrayOutputStream();
		try (InputStream part = Files.newInputStream(this.folder.resolve("part.tar"))) {
			while (end.readFrom(part).length > 0) {
				archive.writeBytes(checksums.pass(end.takeOlder()));
			}
		}
		archive.writeBytes(checksums.pass(end.parts().data()));
		archive.writeBytes(checksums.end((ObjectNode) JsonMapper.shared().readTree(manifest)));
		return archive.toByteArray();
	}

	private String shell(Path place, String script) throws IOException {
		Path file = Files.writeString(this.folder.resolve("script"), "cd " + place + "\n" + script);
		return Lab.execute(List.of("bash", "-e", file.toString()));
	}

}
