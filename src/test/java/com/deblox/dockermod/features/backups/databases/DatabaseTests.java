package com.deblox.dockermod.features.backups.databases;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.features.backups.save.LeftMounts;
import com.deblox.dockermod.features.backups.save.RelocatedTar;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.moves.MoveSelection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests the labels that name a database or a mount to leave out, and the way of a copy
 * into the archive.
 */
@EnabledOnOs(OS.LINUX)
class DatabaseTests {

	@TempDir
	private Path folder;

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			postgres                      | /data/18
			mariadb:/data/                | /data
			sqlite:/data/a.db, /data/b.db | /data/a.db /data/b.db
			""")
	void labelNamesThePaths(String label, String paths) {
		assertThat(String.join(" ", Database.parse(label, container("", "/srv/db:/data")).paths())).isEqualTo(paths);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			postgresql            | write postgres, mariadb
			sqlite                | name the database's path
			mariadb:/data,/data/b | name the database's path
			mysql                 | /var/lib/mysql lies in no writable
			sqlite:/data/../a.db  | /a.db lies in no writable
			sqlite:/data/own.db   | /data/own.db lies in no writable
			""")
	void wrongLabelIsRefused(String label, String error) {
		assertThatThrownBy(() -> Database.parse(label, container("", "/srv/db:/data", "/srv/own.db:/data/own.db")))
			.hasMessageContaining(error);
	}

	@Test
	void leftMountNeverTakesTheDataOfAnotherMountAlong() {
		List<String> errors = new ArrayList<>();
		LeftMounts left = LeftMounts.of(
				new MoveSelection(new MoveOrder("project", "p", null, null, null, List.of(), false),
						List.of(container("/all, /db, /cache/, /typo", "/srv:/all", "/srv/db:/db",
								"/srv/db/cache:/cache"), container("", "/srv/db:/data")),
						List.of(), List.of()),
				new NodeName("a"), (one) -> one.label(Labels.BACKUP_LEAVE), Map.of(), errors::add);
		assertThat(left.rest().order().leave()).containsExactly("/srv/db/cache");
		assertThat(left.rest().containers().stream().flatMap(ContainerDetails::mounts))
			.extracting(MountPoint::destination)
			.containsExactly("/data");
		assertThat(errors).singleElement().asString().contains("names /typo");
	}

	@Test
	void copyKeepsLongNamesAndModes() throws Exception {
		String name = "n".repeat(200);
		relocate("mkdir -p in/empty; echo rows >in/" + name + "; chmod 4640 in/n*; tar -C in -c .");
		assertThat(run("tar -xpf out.tar; cd volumes/v/db; ls; cat n*; stat -c %a n*").lines()).containsExactly("empty",
				name, "rows", "640");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			ln -s /etc link; tar -c link                        | has link, which is no file
			touch a; tar -cP --transform=s,a,../a, a            | has ../a, which is no file
			seq 9000 >a; tar -cf a.tar a; head -c 2048 a.tar    | is cut off
			seq 9000                                            | is no tar archive
			mkdir a; tar -c a                                   | has no files
			""")
	void copyWithAnythingButWholeFilesOfItsTreeFails(String script, String error) {
		assertThatThrownBy(() -> relocate(script)).hasMessageContaining(error);
	}

	@ParameterizedTest
	@ValueSource(strings = { "wal", "delete" })
	void sqliteIsCopiedAtOneMomentWhileItIsWritten(String journal) throws Exception {
		assumeTrue(!run("command -v sqlite3 || true").isEmpty(), "The test needs sqlite3");
		relocate(
				"""
						sqlite3 app.db 'PRAGMA journal_mode = %s; CREATE TABLE a AS SELECT 0 n; CREATE TABLE big AS SELECT zeroblob(5e6);
						  CREATE TABLE b AS SELECT 0 n' >&2
						((EUID)) || chown 70:71 app.db
						while [[ ! -e done ]]; do echo 'BEGIN; UPDATE a SET n = n + 1; UPDATE b SET n = n + 1; COMMIT;'; sleep 0.01; done |
						  sqlite3 -bail -cmd '.timeout 60000' -cmd 'PRAGMA synchronous = off' app.db &
						trap 'touch done' EXIT
						until (($(sqlite3 app.db '.timeout 60000' 'SELECT n FROM a'))); do :; done
						TMPDIR=$PWD/lists bash "$0" sqlite app.db
						touch done
						wait $!
						"""
					.formatted(journal));
		assertThat(run(
				"tar -xf out.tar; sqlite3 volumes/v/db 'PRAGMA integrity_check; SELECT a.n = b.n AND a.n > 0 FROM a, b'")
			.lines()).containsExactly("ok", "1");
		assertThat(run("stat -c %u:%g:%a volumes/v/db")).isEqualTo(run("stat -c %u:%g:%a app.db"));
	}

	@ParameterizedTest
	@CsvSource({ "word, has its data in /config/", "'', has its data in /config/", "other, root cannot sign in" })
	void mariadbSignsInWithRootsPasswordOrWithoutOne(String password, String result) throws Exception {
		Files.writeString(this.folder.resolve("save"),
				"MYSQL_ROOT_PASSWORD=word; mariadb() { [ \"${MYSQL_PWD-}\" = '" + password
						+ "' ] && { [ \"$3\" = 'DO 0' ] || echo /config/; }; }\n"
						+ new Database(Database.Kind.MARIADB, List.of("/no/data")).saveCommand());
		assertThat(run("! sh -e save")).contains(result);
	}

	@Test
	void copyThatIsCutOffEndsBetweenTwoFiles() throws Exception {
		assertThatThrownBy(() -> relocate("seq 90000 >a; tar -cf a.tar a; head -c 2048 a.tar"))
			.isInstanceOf(IOException.class);
		assertThat(run("touch next; tar -c next >>out.tar; tar -tf out.tar").lines()).containsExactly("volumes/v/db/a",
				"next");
	}

	@Test
	void databaseBehindALinkIsRefused() throws Exception {
		assertThat(run("mkdir -p v/real/db; ln -s real v/link; bash $0 direct v/real/db; ! bash $0 direct v/link/db"))
			.contains("v/link/db leads through a symbolic link");
	}

	private void relocate(String script) throws Exception {
		run("exec >in.tar; " + script);
		try (InputStream in = Files.newInputStream(this.folder.resolve("in.tar"));
				OutputStream out = Files.newOutputStream(this.folder.resolve("out.tar"))) {
			RelocatedTar tar = new RelocatedTar(in, "volumes/v/db", "The copy");
			for (byte[] piece = tar.next(); piece != null; piece = tar.next()) {
				out.write(piece);
			}
		}
	}

	private String run(String script) throws IOException {
		ProgramRun run = ProgramRun.of(new ProcessBuilder("bash", "-ec", script,
				Path.of("src/main/resources/copy.sh").toAbsolutePath().toString())
			.directory(this.folder.toFile()), "", Duration.ofMinutes(2));
		assertThat(run.succeeded()).as(run.errors()).isTrue();
		return new String(run.output(), StandardCharsets.UTF_8) + run.errors();
	}

	private static ContainerDetails container(String leave, String... binds) {
		ObjectNode json = JsonNodeFactory.instance.objectNode().put("Name", "/db");
		json.putObject("Config").putArray("Env").add("PGDATA=/data/18");
		json.withObject("/Config/Labels").put(Labels.BACKUP_LEAVE, leave);
		for (String bind : binds) {
			String[] parts = bind.split(":", 2);
			json.withArrayProperty("Mounts")
				.addObject()
				.put("Type", "bind")
				.put("Source", parts[0])
				.put("Destination", parts[1])
				.put("RW", true);
		}
		return new ContainerDetails(json);
	}

}
