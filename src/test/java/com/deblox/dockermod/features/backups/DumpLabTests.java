package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.util.FileSystemUtils;

import static com.deblox.dockermod.lab.OverlayLab.docker;
import static com.deblox.dockermod.lab.OverlayLab.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * A database is saved while it runs, and comes back beside the original or in its place.
 */
class DumpLabTests extends LabTests {

	private static final String IDLE = "image: busybox, command: sleep 100000, stop_signal: KILL, healthcheck: {test: 'true', interval: 200ms}";

	@TempDir
	private Path folder;

	@BeforeAll
	static void needSandbox() {
		assumeTrue(Lab.hasLandlock());
	}

	@AfterEach
	void clean() {
		MoveLab.clear();
		for (String project : List.of("books", "try")) {
			Lab.NODES.forEach((node) -> await(30)
				.until(() -> node1.send("DELETE", "/cluster/projects/" + project + "/files?node=" + node)
					.status() == 204));
		}
		List.of("books/WORD", "try/WORD").forEach((secret) -> lab.docker("node1", "secret", "rm", secret));
	}

	@Test
	void busyPostgresIsSavedWithoutAFailedTransactionAndTriedBesideItself() throws IOException {
		checkBusyPostgres("dockermod.backup: postgres",
				"consistent copy of the database of books-db-1 in volumes/books-data",
				"volumes/books-data/backup_label", "postmaster.pid");
	}

	@Test
	@Tag("release-variants")
	void busyPostgresIsDumpedAndLoadedByTwoLabels() throws IOException {
		checkBusyPostgres(
				"{dockermod.backup.dump: pg_dump -U postgres bank, dockermod.backup.load: psql -U postgres -v ON_ERROR_STOP=1 bank}",
				"dump of books-db-1 in place of volumes/books-data", "dumps/books-db-1/000000002", "PG_VERSION");
	}

	private void checkBusyPostgres(String labels, String message, String saved, String unsaved) throws IOException {
		List<String> before = MoveLab.onDaemon("node1", "images --format {{.Repository}}:{{.Tag}}").lines().toList();
		MoveLab.onDaemon("node1", "load --quiet --input", lab.standIns("postgres"));
		try {

			deploy("""
					services:
					  db:
					    image: postgres:17-alpine
					    environment: {POSTGRES_PASSWORD: '${WORD:?}', POSTGRES_DB: bank}
					    ports: ['0.0.0.0:15432:5432']
					    volumes: ['data:/var/lib/postgresql/data', 'exports:/exports']
					    healthcheck: {test: pg_isready -h 127.0.0.1, interval: 500ms, start_period: 60s}
					    labels:
					      %s
					  web: {%s, volumes: ['./site.conf:/site.conf:ro'], environment: ['WORD=${WORD:?}']}
					volumes: {data: {name: books-data}, exports: {}}
					""".formatted(labels, IDLE), "--from-checkout");
			sh("books-db-1",
					"pgbench -U postgres -i -q bank; echo report >/exports/file; echo '# own' >>$PGDATA/pg_hba.conf");
			sql("books-db-1", "ALTER SYSTEM SET max_connections = 77");
			MoveLab.onDaemon("node1", "exec -d books-db-1 sh -c",
					"pgbench -U postgres -c 2 -R 50 -T 600 bank >/tmp/log 2>&1; echo ended >>/tmp/log");
			await(30).until(() -> !sql("books-db-1", "SELECT count(*) FROM pgbench_history").equals("0"));
			assertThat(dockermod(0, "backups", "create", "books", "-o", tar()).out()).contains(message);
			assertThat(Lab.execute(List.of("tar", "-tf", tar()))).contains(saved).doesNotContain(unsaved);

			assertThat(dockermod(0, "backups", "restore", tar(), "--as", "try").out()
				.contains("try-db-1 has loaded its dump")).isEqualTo(saved.startsWith("dumps"));
			assertThat(sql("try-db-1",
					"SELECT sum(delta) = (SELECT sum(abalance) FROM pgbench_accounts) FROM pgbench_history"))
				.isEqualTo("t");
			assertThat(sql("try-db-1", "SHOW max_connections")).isEqualTo("77");
			assertThat(sh("try-db-1", "echo $(cat /exports/file; tail -1 $PGDATA/pg_hba.conf)"))
				.isEqualTo("report # own");
			assertThat(sh("try-web-1", "nc -w 2 db 5432 </dev/null && echo $WORD $(cat /site.conf)"))
				.isEqualTo("the-word first");
			checkCopyIsIsolated();
			assertThat(sh("books-db-1", "cat /tmp/log")).doesNotContain("ended", "abort", "error");
			assertThat(dockermod(0, "projects").out()).containsPattern("books .* ago +-\n");
			done(lab.docker("node1", "compose", "-p", "try", "down", "--volumes"));
			assertThat(MoveLab.volumes("node1")).containsExactlyInAnyOrder("books-data", "books_exports",
					"books_dockermod-files");
		}
		finally {
			MoveLab.clear();
			MoveLab.onDaemon("node1", "images --format {{.Repository}}:{{.Tag}}")
				.lines()
				.filter((image) -> !before.contains(image) && !image.contains("<none>"))
				.forEach((image) -> MoveLab.onDaemon("node1", "rmi", image));
		}
	}

	private void checkCopyIsIsolated() {
		String own = sh("try-web-1", "hostname -i");
		for (String address : List.of(own.replaceFirst("\\d+$", "1") + " 15432",
				sh("books-db-1", "hostname -i") + " 5432", URI.create(node1.uri()).getHost() + " 15432")) {
			assertThat(sh("try-web-1", "nc -w 1 " + address + " </dev/null 2>/dev/null; echo $?")).as(address)
				.isEqualTo("1");
		}
	}

	@Test
	@Tag("release-variants")
	void failedDumpIsAProblemUntilABackupOfAllIsComplete() throws IOException {
		deployBooks();
		MoveLab.onDaemon("node2", "volume create loose");
		String all = this.folder.resolve("all").toString();
		Dockermod failed = dockermod(4, "backups", "create", "--all", "-o", all);
		assertThat(failed.err()).contains("The dump of books-db-1 ended with exit code 1", "/data/rows");
		assertThat(failed.out()).containsPattern("books +incomplete").containsPattern("loose on node2 +complete");
		await(30).until(() -> node3.send("GET", "/cluster/problems").text().contains("books has a failed backup"));
		sh("books-db-1", "echo rows >/data/rows; echo cache >/data/cache; echo kept >/conf/file");
		dockermod(0, "backups", "create", "books", "-o", tar());
		assertThat(node3.send("GET", "/cluster/problems").text()).doesNotContain("failed backup");

		assertThat(dockermod(1, "backups", "restore", tar(), "--start").err()).contains("Nothing was restored");
		MoveLab.clear();
		await(30).until(() -> node1.send("GET", "/cluster/containers").json().path("containers").isEmpty());
		FileSystemUtils.deleteRecursively(this.folder.resolve("books"));
		dockermod(0, "backups", "restore", tar(), "--start");
		assertThat(sh("books-db-1", "echo $(ls /data; cat /data/rows /conf/file)")).isEqualTo("rows rows kept");
		assertThat(sh("books-web-1", "cat /first")).as("what web saw at its start").isEqualTo("rows");
	}

	@Test
	@Tag("release-variants")
	void copyKeepsItsFoldersApartAndAFailedLoadRestoresNothing() throws IOException {
		deployBooks();
		sh("books-db-1", "echo rows >/data/rows; echo kept >/conf/file");
		dockermod(0, "backups", "create", "books", "-o", tar());
		assertThat(dockermod(1, "backups", "restore", tar(), "--as", "books").err()).contains("another name");
		docker("network create taken_default");
		assertThat(dockermod(1, "backups", "restore", tar(), "--as", "taken").err())
			.contains("network taken_default exists");
		dockermod(0, "backups", "restore", tar(), "node3", "--as", "try");
		assertThat(MoveLab.onDaemon("node3", "exec try-db-1 sh -c",
				"echo $(cat /data/rows /conf/file); echo own >/conf/file"))
			.isEqualTo("rows kept");
		assertThat(this.folder.resolve("books/conf/file")).hasContent("kept");
		assertThat(dockermod(1, "backups", "restore", tar(), "--as", "try").err())
			.contains("there is a copy try already");
		assertThat(dockermod(0, "backups", "create", "--all", "--dry-run", "-o", this.folder.toString()).out())
			.contains("1 of 1");
		done(lab.docker("node1", "compose", "-p", "try", "down", "--volumes"));
		await(30).until(
				() -> !(node2.send("GET", "/volumes").text() + node2.send("GET", "/networks").text()).contains("try_"));

		sh("books-db-1", "echo damaged >/data/rows");
		Files.delete(Path.of(tar()));
		dockermod(0, "backups", "create", "books", "-o", tar());
		assertThat(dockermod(1, "backups", "restore", tar(), "node2", "--as", "try").err()).contains("is not restored",
				"exit code 1");
		assertThat(MoveLab.containers("node2")).isEmpty();
		assertThat(MoveLab.volumes("node2")).isEmpty();

		Path compose = this.folder.resolve("books/compose.yaml");
		String saved = Files.readString(compose);
		Files.writeString(compose, saved.replace("100000", "200000"));
		dockermod(0, "deploy", "--pull", "never", "--project-directory", this.folder.resolve("books").toString());
		done(lab.docker("node1", "compose", "-p", "books", "down", "--volumes"));
		Files.writeString(compose, saved);
		assertThat(dockermod(1, "backups", "restore", tar(), "node1", "--start").err()).contains("is not restored",
				"exit code 1");
		assertThat(
				dockermod(0, "backups", "restore", tar(), "node1", "--start", "--load", "db=gunzip >/data/rows").err())
			.contains("differ from the backup in compose.yaml", ".before-restore");
		assertThat(sh("books-db-1", "cat /data/rows")).isEqualTo("damaged");
	}

	@Test
	@Tag("release-variants")
	void dumpReplacesTheFolderThatALabelNamesAndNeverLoadsOverFiles() throws IOException {
		String compose = """
				services:
				  db: {%s, volumes: ['./conf:/d'], labels: {dockermod.backup.dump: cat /d/rows, dockermod.backup.load: 'cat >/d/rows'%s}}
				""";
		String wrong = compose.formatted(IDLE, ", dockermod.backup.replaces: /e");
		Path books = MoveLab.project(this.folder, "books", wrong);
		assertThat(dockermod(1, "deploy", "--pull", "never", "--project-directory", books.toString()).err())
			.contains("in one of [/d]", "--accept incomplete-backup");
		deploy(wrong, "--accept", "incomplete-backup");
		assertThat(dockermod(4, "backups", "create", "books", "--stop", "-o", tar() + ".1").err())
			.contains("in one of [/d]");
		MoveLab.project(this.folder, "books", compose.formatted(IDLE, ", dockermod.backup.replaces: /d"));
		dockermod(0, "deploy", "--pull", "never", "--project-directory", books.toString());
		sh("books-db-1", "mkfifo /d/rows");
		MoveLab.onDaemon("node1", "exec -d books-db-1 sleep 1000");
		CompletableFuture<Dockermod> first = CompletableFuture.supplyAsync(
				() -> Dockermod.run(node1, "backups", "create", "books", "-o", tar()), Thread::startVirtualThread);
		await(60).until(() -> sh("books-db-1", "ps").contains("cat /d/rows"));
		assertThat(dockermod(4, "backups", "create", "books", "-o", tar() + ".2").err())
			.contains("An earlier dump still runs");
		assertThat(dockermod(0, "problems").out()).containsPattern("backup-failed +books .*An earlier dump");
		sh("books-db-1", "echo rows >/d/rows");
		assertThat(first).succeedsWithin(Duration.ofMinutes(2)).matches((backup) -> backup.status() == 0);

		dockermod(0, "projects", "remove", "books");
		await(30).until(() -> node1.send("GET", "/cluster/containers").json().path("containers").isEmpty());
		assertThat(dockermod(1, "backups", "restore", tar(), "--start").err()).contains("conf on node1 has files");
		FileSystemUtils.deleteRecursively(books.resolve("conf"));
		dockermod(0, "backups", "restore", tar(), "--start");
		assertThat(books.resolve("conf/rows")).hasContent("rows");
	}

	@Test
	@Tag("release-variants")
	void backupRefusesACopyDuringItsRestoreAndSavesALaterProjectOfThatName() throws IOException {
		deploy("""
				services:
				  db: {%s, volumes: [/d], labels: {dockermod.backup.dump: echo rows, dockermod.backup.load: 'cat >/d/rows; until rm /go; do sleep 0.2; done'}}
				"""
			.formatted(IDLE));
		dockermod(0, "backups", "create", "books", "-o", tar());
		CompletableFuture<Dockermod> restore = CompletableFuture.supplyAsync(
				() -> Dockermod.run(node1, "backups", "restore", tar(), "--as", "try"), Thread::startVirtualThread);
		await(120).until(() -> lab.docker("node1", "exec", "try-db-1", "cat", "/d/rows").exit() == 0);
		assertThat(dockermod(1, "backups", "create", "try", "-o", tar() + ".2").err()).contains("The restore of try");
		sh("try-db-1", "touch /go");
		assertThat(restore).succeedsWithin(Duration.ofMinutes(2)).matches((command) -> command.status() == 0);
		done(lab.docker("node1", "compose", "-p", "try", "down"));
		done(lab.compose("node1", MoveLab.project(this.folder, "try", "services: {web: {%s}}".formatted(IDLE)), "up",
				"-d"));
		assertThat(dockermod(0, "backups", "create", "--all", "--dry-run", "-o", this.folder.toString()).out())
			.containsPattern("project +try +complete");
	}

	@Test
	@Tag("release-variants")
	void labelOfAnImageRunsNothingAndThatOfAUserHasItsContainersRights() {
		done(Docker.run(lab.engineSocket("node1"),
				"FROM busybox\nLABEL dockermod.backup.dump='touch /ran' dockermod.backup.load=cat", "build", "-q", "-t",
				"dumping", "-"));
		try {
			docker("run -d --name db -v rows:/data -e constraint:node==node1 dumping sleep 1000");
			assertThat(dockermod(1, "backups", "create", "db", "-o", tar()).err()).contains("db runs");
			done(Person.of(node1, this.folder, "ann", "user")
				.docker(node1, "run", "-d", "--name", "anns", "-u", "70", "-l",
						"dockermod.backup.dump=[\"id\", \"-u\"]", "-l", "dockermod.backup.load=cat", "busybox", "sleep",
						"1000"));
			docker("run -d --name folder -v " + this.folder + "/data:/data busybox sleep 1000");
			assertThat(dockermod(4, "backups", "create", "--all", "--dry-run", "-o", this.folder.toString()).out())
				.containsPattern("container +anns on node. +complete")
				.containsPattern("container +folder on node. +failed");
			dockermod(0, "backups", "create", "anns", "-o", tar());
			assertThat(Lab.execute(List.of("tar", "-xOf", tar(), "dumps/anns")).strip()).isEqualTo("70");
		}
		finally {
			removeContainers();
			OverlayLab.tried("rmi -f dumping");
		}
	}

	/** The database has an anonymous volume, and a folder that is no part of its dump. */
	private void deployBooks() throws IOException {
		deploy("""
				services:
				  db:
				    image: busybox
				    command: httpd -f -h /data
				    stop_signal: KILL
				    healthcheck: {test: 'true', interval: 200ms}
				    volumes: [/data, './conf:/conf']
				    labels:
				      dockermod.backup.replaces: /data
				      dockermod.backup.dump: cat /data/rows | gzip
				      dockermod.backup.load: gunzip | grep rows >/data/rows
				  web:
				    image: busybox
				    command: sh -c 'wget -qO /first db/rows; sleep 100000'
				    stop_signal: KILL
				    healthcheck: {test: 'pidof sleep', interval: 200ms, start_period: 30s}
				""");
	}

	private void deploy(String compose, String... options) throws IOException {
		Path books = MoveLab.project(this.folder, "books", compose);
		Files.createDirectory(books.resolve("conf"));
		Files.writeString(books.resolve("site.conf"), "first");
		done(lab.docker("node1", "secret", "create", "books/WORD",
				Files.writeString(this.folder.resolve("word"), "the-word").toString()));
		dockermod(0,
				Stream
					.concat(Stream.of("deploy", "--pull", "never", "--project-directory", books.toString()),
							Stream.of(options))
					.toArray(String[]::new));
	}

	private String tar() {
		return this.folder.resolve("books.tar").toString();
	}

	private static String sql(String container, String query) {
		return MoveLab.onDaemon("node1", "exec " + container + " psql -U postgres -d bank -Atc", query);
	}

	private static String sh(String container, String script) {
		return MoveLab.onDaemon("node1", "exec " + container + " sh -c", script);
	}

	private static Dockermod dockermod(int status, String... words) {
		Dockermod command = Dockermod.run(node1, words);
		assertThat(command.status()).as(command.toString()).isEqualTo(status);
		return command;
	}

}
