package com.deblox.dockermod.features.backups.save;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.archive.BackupChecksums;
import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.archive.PieceFiles;
import com.deblox.dockermod.base.archive.StableHeaders;
import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.base.docker.TarStream;
import com.deblox.dockermod.base.linux.ProgramRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Equal data gives equal bytes, which restic stores once. */
@EnabledOnOs(OS.LINUX)
class StableArchiveTests {

	@TempDir
	private Path folder;

	@Test
	void filesAreEqualAfterAReadAChownAndARewriteInAnotherOrder() throws IOException {
		String night = "rm -rf v; mkdir v; for name in %s; do echo $name >v/$name; done; touch -md @1000.5 v v/*; chown -R $EUID v; copy backup {} '' v";
		assertThat(filesOf(run(night.formatted("{a..z}")))).isEqualTo(filesOf(run(night.formatted("{z..a}"))));
	}

	@Test
	void sparseFileLosesTheProcessIdAndKeepsItsContent() throws IOException {
		byte[] files = filesOf(run("mkdir v; truncate -s 5M v/holes; echo end >>v/holes; copy backup {} '' v"));
		assertThat(files).asString(StandardCharsets.ISO_8859_1).doesNotContainPattern("GNUSparseFile\\.0*[1-9]");
		Files.write(this.folder.resolve("out.tar"), files);
		run("mkdir out; tar -C out -xf out.tar; diff -r v out/v");
	}

	@Test
	void savedImageLosesItsTimesAndKeepsThoseInItsLayers() throws IOException {
		run("mkdir -p image/blobs; seq 50000 >file; tar -cf image/blobs/layer file; echo {} >image/index.json");
		byte[] first = savedAt(1000);
		assertThat(savedAt(2000)).isEqualTo(first);
		Files.write(this.folder.resolve("out.tar"), first);
		run("mkdir out; tar -C out -xf out.tar; diff -r image out/image");
	}

	@Test
	void piecesAndBlobsHaveAFixedTime() throws IOException {
		byte[] piece = Objects
			.requireNonNull(new PieceFiles(new ByteArrayInputStream(new byte[1]), "dumps/db", null).next());
		assertThat(TarHeaders.modified(TarHeaders.parse(piece))).isEqualTo(TarHeaders.FIXED_TIME);
		try (InputStream blobs = TarStream.ofBlobs("snapshots/", List.of("0".repeat(64)), (id) -> new byte[1])) {
			assertThat(TarHeaders.modified(TarHeaders.parse(blobs.readAllBytes()))).isEqualTo(TarHeaders.FIXED_TIME);
		}
	}

	@Test
	void copyOfSqliteHasTheTimeOfItsDatabase() throws IOException {
		assumeTrue(run("command -v sqlite3 || true").length > 0, "The test needs sqlite3");
		byte[] first = run("sqlite3 app.db 'CREATE TABLE t (a)'; touch -d @1000 app.db; copy sqlite app.db");
		assertThat(TarHeaders.modified(TarHeaders.parse(first))).isEqualTo(1000);
		assertThat(run("rm -r lists; copy sqlite app.db")).isEqualTo(first);
	}

	private byte[] savedAt(int time) throws IOException {
		try (InputStream tar = StableHeaders
			.withFixedTimes(new ByteArrayInputStream(run("tar -c --mtime=@" + time + " image")))) {
			return tar.readAllBytes();
		}
	}

	private static byte[] filesOf(byte[] part) throws IOException {
		BackupTrailer end = new BackupTrailer();
		assertThat(end.readFrom(new ByteArrayInputStream(part))).isEqualTo(part);
		assertThat(end.parts().data()).isNotEmpty();
		return new BackupChecksums().pass(end.parts().data());
	}

	private byte[] run(String script) throws IOException {
		ProgramRun run = ProgramRun
			.of(new ProcessBuilder("bash", "-ec", "copy() { TMPDIR=$PWD/lists bash \"$0\" \"$@\"; }; " + script,
					Path.of("src/main/resources/copy.sh").toAbsolutePath().toString())
				.directory(this.folder.toFile()), "", Duration.ofMinutes(2));
		assertThat(run.succeeded()).as(run.errors()).isTrue();
		return run.output();
	}

}
