package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.deblox.dockermod.lab.OverlayLab.docker;
import static com.deblox.dockermod.lab.OverlayLab.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * One word saves a database as people configure its image, and a label leaves mounts out.
 */
@Tag("release-variants")
class DatabaseLabTests extends LabTests {

	private static final String IDLE = "image: busybox, command: sleep 100000, stop_signal: KILL, healthcheck: {test: 'true', interval: 200ms}";

	private static final String PASSWORD = "a $b#c";

	private final List<String> images = new ArrayList<>();

	@TempDir
	private Path folder;

	@BeforeAll
	static void needSandbox() {
		assumeTrue(Lab.hasLandlock());
	}

	@AfterEach
	void clean() {
		MoveLab.clear();
		for (String project : List.of("bank", "try")) {
			Lab.NODES.forEach((node) -> await(30)
				.until(() -> node1.send("DELETE", "/cluster/projects/" + project + "/files?node=" + node)
					.status() == 204));
		}
		this.images.forEach((image) -> MoveLab.onDaemon("node1", "rmi", image));
	}

	@Test
	void postgis18KeepsItsRolesTemplatesSettingsAndNeighbours() throws IOException {
		assumeConda();
		load("postgis", "postgis/postgis:18-3.6");
		deploy("""
				services:
				  db:
				    image: postgis/postgis:18-3.6
				    environment:
				      POSTGRES_USER: my-app
				      POSTGRES_PASSWORD_FILE: /password
				      POSTGRES_INITDB_ARGS: --auth-local=scram-sha-256
				      POSTGRES_INITDB_WALDIR: /wal
				    volumes: [data:/var/lib/postgresql, certs:/var/lib/postgresql/certs, wal:/wal, FILES]
				    healthcheck: {test: pg_isready -h 127.0.0.1, interval: 1s, start_period: 3m}
				    labels: {dockermod.backup: postgres}
				volumes: {data: {}, certs: {}, wal: {}}
				""",
				"CREATE ROLE reader; CREATE TABLE places AS SELECT ST_Point(1, 2) p; GRANT SELECT ON places TO reader;");
		String psql = "PGPASSWORD=$(cat /password) psql -U my-app -qAt ";
		sh("bank-db-1", psql
				+ "-c 'ALTER SYSTEM SET max_connections = 77' -c 'UPDATE places SET p = ST_Point(3, 4)'; echo key >/var/lib/postgresql/certs/key");
		backUpAndTry();
		assertThat(sh("try-db-1", psql
				+ "-c 'SET ROLE reader' -c 'SELECT ST_AsText(p) FROM places' -c 'SHOW max_connections' "
				+ "-c 'SELECT count(*) FROM pg_database WHERE datistemplate'; cat /var/lib/postgresql/certs/key")
			.lines()).containsExactly("POINT(3 4)", "77", "3", "key");
		assertThat(sh("bank-db-1", psql + "-c 'TABLE pg_replication_slots'")).isEmpty();
		sh("bank-db-1", "ln -s /password $PGDATA/server.key");
		assertThat(dockermod(4, "backups", "create", "bank", "-o", tar() + ".2").err())
			.contains("server.key: use a dump");
	}

	@Test
	void mariadbStaysHealthyWithTheCheckOfItsImage() throws IOException {
		load("mariadb", "mariadb:11");
		checkServer("mariadb", "mariadb:11", "healthcheck.sh --connect --innodb_initialized", "DO 0");
		sh("try-db-1", "healthcheck.sh --connect --innodb_initialized");
		assertThat(sh("bank-db-1", "ls /tmp")).doesNotContain("dockermod");
	}

	@Test
	void mariadbWithLittleMemoryLeftIsSavedAndSurvives() throws IOException {
		load("mariadb", "mariadb:11");
		deploy("""
				services:
				  db:
				    image: mariadb:11
				    mem_limit: 256m
				    memswap_limit: 256m
				    environment: {MYSQL_ROOT_PASSWORD_FILE: /password, MYSQL_DATABASE: bank}
				    volumes: [data:/var/lib/mysql, FILES]
				    healthcheck: {test: healthcheck.sh --connect --innodb_initialized, interval: 3s, start_period: 3m}
				    labels: {dockermod.backup: mariadb}
				volumes: {data: {}}
				""", "DO 0;");
		sql("mariadb", "bank", "CREATE TABLE t AS SELECT seq, repeat('x', 1000) v FROM seq_1_to_160000");
		backUpAndTry();
		assertThat(List.of("bank", "try")).map((project) -> sql("mariadb", project, "SELECT count(*) FROM t"))
			.containsOnly("160000");
		assertThat(MoveLab.onDaemon("node1", "inspect -f {{.HostConfig.Memory}},{{.State.OOMKilled}} bank-db-1"))
			.isEqualTo("268435456,false");
	}

	@Test
	void dumpThatExhaustsTheMemoryDiesInPlaceOfItsLargerServer() throws IOException {
		deploy("""
				services:
				  db:
				    image: busybox
				    command: sh -c 'dd if=/dev/zero bs=40M | sleep 100000'
				    stop_signal: KILL
				    healthcheck: {test: pidof dd, interval: 1s}
				    mem_limit: 64m
				    memswap_limit: 64m
				    labels: {dockermod.backup.dump: dd if=/dev/zero bs=30M count=1, dockermod.backup.load: cat}
				""", "");
		assertThat(dockermod(4, "backups", "create", "bank", "-o", tar()).err()).contains("exit code 137",
				"memory limit");
		sh("bank-db-1", "pidof dd");
	}

	@Test
	void mysqlIsLoadedAfterItsTemporaryServerHasEnded() throws IOException {
		assumeConda();
		load("mysql", "mysql:9");
		checkServer("mysql", "mysql:9", "mysqladmin ping", "SET PERSIST max_connections = 77");
		assertThat(sql("mysql", "try", "SELECT @@max_connections, @@event_scheduler")).isEqualTo("77\tON");
	}

	private void checkServer(String word, String image, String health, String statement) throws IOException {
		deploy("""
				services:
				  db:
				    image: %s
				    environment: {MYSQL_ROOT_PASSWORD_FILE: /password, MYSQL_DATABASE: bank, MYSQL_USER: my-app, MYSQL_PASSWORD: first}
				    volumes: [data:/var/lib/mysql, FILES]
				    healthcheck: {test: %s, interval: 1s, start_period: 3m, retries: 60}
				    labels: {dockermod.backup: %s}
				volumes: {data: {}}
				"""
			.formatted(image, health, word),
				"CREATE TABLE dropped (a INT); CREATE TABLE t (a INT, b INT); INSERT INTO t VALUES (0, 0); DO sleep(3);");
		await(180).until(
				() -> lab
					.docker("node1", "exec", "bank-db-1", "mysql".equals(word) ? "mysqladmin" : "mariadb-admin",
							"-h127.0.0.1", "ping")
					.exit() == 0);
		sql(word, "bank",
				"DROP TABLE dropped; CREATE TABLE big (b LONGBLOB) ENGINE MyISAM; INSERT INTO big VALUES (repeat(x'00', 9000000)); ALTER USER 'my-app' IDENTIFIED BY 'second'; UPDATE t SET a = 1, b = 1; "
						+ statement);
		MoveLab.onDaemon("node1", "exec -d bank-db-1 sh -c",
				"yes 'BEGIN; UPDATE t SET a = a + 1; DO sleep(0.1); UPDATE t SET b = b + 1; COMMIT;' | " + word
						+ " -umy-app -psecond bank; touch /ended");
		backUpAndTry();
		assertThat(sh("try-db-1",
				"MYSQL_PWD=second " + word
						+ " -umy-app bank -Ne 'SHOW TABLES; SELECT length(b) FROM big; SELECT a = b AND a > 0 FROM t'")
			.lines()).containsExactly("big", "t", "9000000", "1");
		sh("bank-db-1", "test ! -e /ended");
		dockermod(0, "backups", "create", "try", "-o", tar() + ".2");
	}

	@Test
	void sqliteKeepsItsJournalsRowsAndItsAttachmentsInAnImageWithoutTheTool() throws IOException {
		deploy("services: {app: {%s, volumes: ['data:/data'], labels: {dockermod.backup: 'sqlite:/data/app.db'}}}\nvolumes: {data: {}}"
			.formatted(IDLE), "");
		assertThat(dockermod(4, "backups", "create", "bank", "-o", tar() + ".2").err())
			.contains("app.db does not exist");
		Path data = Files.createDirectory(this.folder.resolve("data"));
		Lab.execute(List.of("sqlite3", data + "/app.db", ".dbconfig no_ckpt_on_close on",
				"PRAGMA journal_mode = wal; CREATE TABLE t AS SELECT 'row'"));
		MoveLab.onDaemon("node1", "cp", data.toString(), "bank-app-1:/");
		sh("bank-app-1", "cd /data && test -s app.db-wal && echo photo >photo && chown -R 70:71 . && chmod 640 *");
		backUpAndTry();
		assertThat(sh("try-app-1", "cd /data; stat -c '%n %u:%g %a' *").lines()).containsExactly("app.db 70:71 640",
				"photo 70:71 640");
		assertThat(sh("bank-app-1", "find /data ! -user 70")).isEmpty();
		MoveLab.onDaemon("node1", "cp try-app-1:/data/app.db", this.folder.toString());
		assertThat(Lab.execute(List.of("sqlite3", this.folder + "/app.db", "SELECT * FROM t")).strip())
			.isEqualTo("row");
	}

	@Test
	void labelLeavesMountsOutOfABackupOfAll() throws IOException {
		deploy("""
				services:
				  app: {%s, volumes: ['/:/host:ro', './media:/media', 'cache:/cache', 'both:/both:ro'],
				    labels: {dockermod.backup.leave: '/host, /media, /cache, /both'}}
				  web: {%1$s, volumes: ['both:/both:ro']}
				volumes: {cache: {}, both: {}}
				""".formatted(IDLE), "");
		sh("bank-app-1", "touch /media/film");
		done(Person.of(node1, this.folder, "ann", "user")
			.docker(node1, "run", "-d", "-v", "/films", "-l", "dockermod.backup.leave=/films", "busybox", "sleep",
					"1000"));
		assertThat(dockermod(0, "backups", "create", "--all", "-o", this.folder + "/all").out())
			.containsPattern("bank +complete")
			.doesNotContain("volume");
		dockermod(0, "backups", "create", "bank", "-o", tar());
		assertThat(Lab.execute(List.of("tar", "-tf", tar()))).contains("compose.yaml", "bank_both")
			.doesNotContain("film", "bank_cache");
		dockermod(0, "projects", "remove", "bank");
		docker("volume rm bank_both");
		dockermod(0, "backups", "restore", tar(), "--start");
		assertThat(sh("bank-app-1", "ls /media")).isEqualTo("film");
	}

	@Test
	void projectThatWasLostWithItsHostIsMissedUntilItIsForgotten() {
		docker("run -d -v /data -l com.docker.compose.project=bank -e constraint:node==node3 busybox sleep 1000");
		dockermod(0, "backups", "create", "bank", "--live", "-o", tar());
		assertThat(dockermod(1, "backups", "create", "--forget", "bank").err()).contains("No lost project");
		MoveLab.onDaemon("node1", "volume create loose");
		lab.run("kill-host", "node3");
		try {
			await(90).until(
					() -> node1.send("GET", "/cluster/nodes/node3").json().path("state").asString("").equals("lost"));
			dockermod(0, "nodes", "unregister", "node3");
			await(30).untilAsserted(() -> assertThat(
					dockermod(4, "backups", "create", "--all", "--dry-run", "-o", this.folder.toString()).err())
				.contains("bank was lost with its host"));
			dockermod(0, "backups", "create", "--forget", "bank");
			dockermod(0, "backups", "create", "--all", "--dry-run", "-o", this.folder.toString());
		}
		finally {
			lab.run("start-host", "node3");
			await(60).until(() -> node1.send("POST", "/cluster/nodes/node3/register").status() < 300);
		}
	}

	private static void assumeConda() {
		assumeTrue(!Lab.execute(List.of("sh", "-c", "command -v micromamba || true")).isBlank(),
				"The stand-in needs micromamba");
	}

	private void load(String standIn, String image) {
		MoveLab.onDaemon("node1", "load --quiet --input", lab.standIns(standIn));
		this.images.add(image);
	}

	private void deploy(String compose, String init) throws IOException {
		Path bank = MoveLab.project(this.folder, "bank", compose.replace("FILES",
				"./password:/password:ro, ./init.sql:/docker-entrypoint-initdb.d/init.sql:ro"));
		Files.writeString(bank.resolve("password"), PASSWORD + "\n");
		Files.writeString(bank.resolve("init.sql"), init);
		dockermod(0, "deploy", "--pull", "never", "--project-directory", bank.toString());
	}

	private void backUpAndTry() {
		dockermod(0, "backups", "create", "bank", "-o", tar());
		dockermod(0, "backups", "restore", tar(), "--as", "try");
	}

	private String tar() {
		return this.folder.resolve("bank.tar").toString();
	}

	private static String sql(String client, String project, String query) {
		return MoveLab.onDaemon("node1", "exec -e", "MYSQL_PWD=" + PASSWORD, project + "-db-1", client, "bank", "-Ne",
				query);
	}

	private static String sh(String container, String script) {
		return MoveLab.onDaemon("node1", "exec " + container + " sh -ec", script);
	}

	private static Dockermod dockermod(int status, String... words) {
		Dockermod command = Dockermod.run(node1, words);
		assertThat(command.status()).as(command.toString()).isEqualTo(status);
		return command;
	}

}
