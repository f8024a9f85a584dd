package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The servers of the official images are saved without a label and without a stop, and no
 * site is stopped by surprise.
 */
@Tag("release-variants")
class OfficialImagesLabTests extends AbstractRestoreLabTests {

	private static final String POSTGRES = "image: 'postgres:17-alpine', environment: {POSTGRES_PASSWORD: word}, "
			+ "healthcheck: {test: pg_isready -h 127.0.0.1, interval: 1s, start_period: 3m}";

	private static final String REDIS_CLI = "REDISCLI_AUTH='a b' $(command -v redis-cli || command -v valkey-cli) 2>/dev/null ";

	private final List<String> images = new ArrayList<>();

	@BeforeEach
	void forgetEarlierNights() {
		MoveLab.forgetLostProjects();
		disableBackups();
	}

	private static void disableBackups() {
		node1.send("POST", "/cluster/backups/nightly?expected=false");
		List.of(node1, node2, node3)
			.forEach((node) -> node.send("POST", "/cluster/backups/report", "{\"setup\": {\"disabled\": true}}"));
	}

	@AfterEach
	void endNights() {
		disableBackups();
		MoveLab.clear();
		this.images.forEach((image) -> OverlayLab.tried("rmi -f " + image));
	}

	@Test
	void postgresAndMariadbKeepRunning() throws IOException {
		load("postgres", "postgres:17-alpine");
		load("mariadb", "mariadb:11");
		deploy(0, "node1", project("""
				services:
				  db: {%s, volumes: ['db:/var/lib/postgresql/data']}
				  maria:
				    image: mariadb:11
				    command: --max-connections=77
				    environment: {MARIADB_ROOT_PASSWORD: word, MARIADB_DATABASE: bank}
				    volumes: ['maria:/var/lib/mysql']
				    healthcheck: {test: healthcheck.sh --connect --innodb_initialized, interval: 1s, start_period: 3m}
				volumes: {db: {}, maria: {}}
				""".formatted(POSTGRES)));
		sh("bank-db-1", "psql -U postgres -c 'CREATE TABLE t AS SELECT 4711'");
		sh("bank-maria-1", "mariadb -pword bank -e 'CREATE TABLE t AS SELECT 4712'");
		assertThat(backUpAndTry("db", "maria")).contains("copy of the database of bank-db-1",
				"copy of the database of bank-maria-1");
		assertThat(sh("try-db-1", "psql -U postgres -Atc 'TABLE t'")).isEqualTo("4711");
		assertThat(sh("try-maria-1", "mariadb -pword bank -Ne 'SELECT * FROM t' 2>/dev/null")).isEqualTo("4712");
	}

	@Test
	void mysqlIsDumpedAndLoaded() throws IOException {
		assumeConda();
		load("mysql", "mysql:9");
		deploy(0, "node1", project("""
				services:
				  db:
				    image: mysql:9
				    environment: {MYSQL_ROOT_PASSWORD: word, MYSQL_DATABASE: bank}
				    volumes: ['db:/var/lib/mysql']
				    healthcheck: {test: mysqladmin -h127.0.0.1 ping, interval: 1s, start_period: 3m, retries: 60}
				volumes: {db: {}}
				"""));
		sh("bank-db-1", "MYSQL_PWD=word mysql bank -e 'CREATE TABLE t AS SELECT 4711 n'");
		assertThat(backUpAndTry("db")).contains("dump of bank-db-1 in place of volumes/bank_db");
		assertThat(sh("try-db-1", "MYSQL_PWD=word mysql bank -Ne 'SELECT * FROM t'")).isEqualTo("4711");
	}

	@Test
	void redisKeepsItsKeysInBothModesOfPersistence() throws IOException {
		checkKeys("redis", "redis:8");
	}

	@Test
	void valkeyKeepsItsKeysInBothModesOfPersistence() throws IOException {
		assumeConda();
		checkKeys("valkey", "valkey/valkey:9");
	}

	private void checkKeys(String name, String image) throws IOException {
		load(name, image);
		Path bank = project(
				"""
						x-server: &server
						  image: %1$s
						  healthcheck: {test: '%2$s-cli ping | grep -E "PONG|NOAUTH"', interval: 1s, start_period: 3m}
						services:
						  rdb: {<<: *server, volumes: ['rdb:/data'], command: [--requirepass, a b], read_only: true}
						  aof: {<<: *server, volumes: ['aof:/data', './redis.conf:/etc/redis.conf:ro'], command: /etc/redis.conf}
						  shell:
						    <<: *server
						    volumes: ['shell:/data']
						    environment: {WORD: a b}
						    command: [sh, -c, 'exec docker-entrypoint.sh %2$s-server --requirepass "$$WORD"']
						  cache: {<<: *server, volumes: ['cache:/data'], command: [--save, '', --requirepass, a b]}
						volumes: {rdb: {}, aof: {}, shell: {}, cache: {}}
						"""
					.formatted(image, name));
		Files.writeString(bank.resolve("redis.conf"), "requirepass \"a b\"\nappendonly yes\nsave \"\"\n");
		deploy(0, "node1", bank);
		List<String> services = List.of("rdb", "aof", "shell", "cache");
		services.forEach((service) -> assertThat(
				sh("bank-" + service + "-1", "echo note >/data/other; " + REDIS_CLI + "INCR visits"))
			.isEqualTo("1"));
		backUpAndTry(services.toArray(String[]::new));
		assertThat(services).map((service) -> sh("try-" + service + "-1", REDIS_CLI + "GET visits; cat /data/other"))
			.containsExactly("1\nnote", "1\nnote", "1\nnote", "note");
		assertThat(sh("bank-cache-1", "ls /data")).isEqualTo("other");
	}

	@Test
	void nightStopsOnlyTheServersWhoseMethodCannotWork() throws IOException {
		load("postgres", "postgres:17-alpine");
		deploy(0, "node1",
				project("""
						services:
						  fine: {%s, volumes: ['fine:/var/lib/postgresql/data']}
						  minimal: {%1$s, volumes: ['minimal:/var/lib/postgresql/data'], command: -c wal_level=minimal -c max_wal_senders=0}
						  late: {%1$s, volumes: ['late:/var/lib/postgresql/data']}
						volumes: {fine: {}, minimal: {}, late: {}}
						"""
					.formatted(POSTGRES)));
		List<String> services = List.of("fine", "minimal", "late");
		services
			.forEach((service) -> sh("bank-" + service + "-1", "psql -U postgres -c 'CREATE TABLE t AS SELECT 4711'"));
		// only the copy itself notices a file that the server cannot read
		sh("bank-late-1", "touch $PGDATA/unreadable && chmod 600 $PGDATA/unreadable");
		assertThat(dockermod(1, "backups", "create", "bank", "-o", tar()).err())
			.contains("bank-minimal-1 cannot be saved while it runs");
		assertThat(backups(0, "setup " + this.folder + "/repository")).contains("is saved: bank-minimal-1.");
		Map<String, String> before = Map.of("fine", startOf("fine"), "late", startOf("late"));
		assertThat(backups(0, "run"))
			.contains("bank-minimal-1 cannot be saved while it runs", "bank is repeated with a stop",
					"bank-late-1 cannot be saved while it runs")
			.containsPattern("bank +complete");
		assertThat(startOf("fine")).isEqualTo(before.get("fine"));
		assertThat(startOf("late")).isNotEqualTo(before.get("late"));
		MoveLab.withRepository(this.folder, "dockermod backups restore bank --at latest --as try");
		assertThat(services).map((service) -> sh("try-" + service + "-1", "psql -U postgres -Atc 'TABLE t'"))
			.containsOnly("4711");
	}

	@Test
	void hourLeavesAServerWhoseMethodCannotWorkToTheNight() throws IOException {
		load("postgres", "postgres:17-alpine");
		deploy(0, "node1",
				project("""
						services:
						  fine: {%s, volumes: ['fine:/var/lib/postgresql/data']}
						  minimal: {%1$s, volumes: ['minimal:/var/lib/postgresql/data'], command: -c wal_level=minimal -c max_wal_senders=0}
						  late: {%1$s, volumes: ['late:/var/lib/postgresql/data']}
						volumes: {fine: {}, minimal: {}, late: {}}
						"""
					.formatted(POSTGRES)));
		List<String> services = List.of("fine", "minimal", "late");
		services.forEach((service) -> sh("bank-" + service + "-1",
				"psql -U postgres -c \"CREATE TABLE t AS SELECT 'night' v\""));
		backups(0, "setup " + this.folder + "/repository");
		backups(0, "run");
		services.forEach((service) -> await(60).ignoreExceptions()
			.until(() -> !sh("bank-" + service + "-1", "psql -U postgres -c \"UPDATE t SET v = 'noon'\"").isEmpty()));
		List<String> starts = services.stream().map(OfficialImagesLabTests::startOf).toList();
		sh("bank-late-1", "touch $PGDATA/unreadable && chmod 600 $PGDATA/unreadable");
		assertThat(backups(4, "run --hourly")).containsPattern("bank +incomplete");
		assertThat(backups(0, "run --hourly"))
			.contains("bank-minimal-1 cannot be saved while it runs", "bank-late-1 cannot be saved while it runs",
					"bank_late, bank_minimal is saved only at night, because its copy needs a stop")
			.containsPattern("bank +partial");
		assertThat(services).map(OfficialImagesLabTests::startOf).isEqualTo(starts);
		MoveLab.withRepository(this.folder, "dockermod backups restore bank --at latest --as try");
		assertThat(services).map((service) -> sh("try-" + service + "-1", "psql -U postgres -Atc 'TABLE t'"))
			.containsExactly("noon", "night", "night");
	}

	@Test
	void deployObjectsToASiteThatEachNightWouldStop() throws IOException {
		String site = "services: {web: {image: busybox, IDLE, volumes: [/uploads], labels: {dockermod.domain: bank.internal, dockermod.port: 80%s}}}";
		assertThat(preview(site.formatted(""))).doesNotContain("nightly backup");
		backups(0, "setup " + this.folder + "/repository");
		assertThat(preview(site.formatted(""))).contains("would stop the site", "'dockermod.backup: live'",
				"stopped-site");
		assertThat(preview(site.formatted(", dockermod.backup: live"))).doesNotContain("nightly backup");
		backups(0, "setup " + this.folder + "/repository --live");
		assertThat(preview(site.formatted(""))).doesNotContain("nightly backup");
	}

	@Test
	void deployObjectsAfterItsPullIfOnlyTheImageDeclaresTheVolume() throws IOException {
		String image = lab.registry() + "/with-uploads";
		this.images.add(image);
		OverlayLab.done(Docker.run(lab.engineSocket("node1"), "FROM busybox\nVOLUME /uploads", "build", "-q", "-t",
				image, "-"));
		MoveLab.onDaemon("node1", "push --quiet " + image);
		MoveLab.onDaemon("node1", "rmi " + image);
		backups(0, "setup " + this.folder + "/repository");
		Path bank = project("services: {web: {image: '" + image
				+ "', IDLE, labels: {dockermod.domain: bank.internal, dockermod.port: 80}}}");
		// the lab can lack an ingress host
		assertThat(dockermod(1, "deploy", "--accept", "broken-site", "--project-directory", bank.toString()).toString())
			.contains("A pulled image", "--accept stopped-site");
		assertThat(MoveLab.containers("node1")).doesNotContain("bank-web-1");
	}

	private String preview(String compose) throws IOException {
		return Dockermod.run(node1, "deploy", "--dry-run", "--project-directory", project(compose).toString())
			.toString();
	}

	private static void assumeConda() {
		assumeTrue(!Lab.execute(List.of("sh", "-c", "command -v micromamba || true")).isBlank(),
				"The stand-in needs micromamba");
	}

	private void load(String standIn, String image) {
		MoveLab.onDaemon("node1", "load --quiet --input", lab.standIns(standIn));
		this.images.add(image);
	}

	private Path project(String compose) throws IOException {
		// the files of the copy are removed after the test, too
		write("try", 1, "");
		return write("bank", 1, compose);
	}

	/** Returns the output of a backup that may stop containers, and stops none. */
	private String backUpAndTry(String... services) {
		List<String> starts = List.of(services).stream().map(OfficialImagesLabTests::startOf).toList();
		Dockermod backup = dockermod(0, "backups", "create", "bank", "--stop", "-o", tar());
		assertThat(backup.err()).doesNotContain("needs a stop");
		assertThat(List.of(services)).map(OfficialImagesLabTests::startOf).isEqualTo(starts);
		dockermod(0, "backups", "restore", tar(), "--as", "try");
		return backup.out();
	}

	private static String startOf(String service) {
		return MoveLab.onDaemon("node1", "inspect -f {{.State.StartedAt}} bank-" + service + "-1");
	}

	private String tar() {
		return this.folder.resolve("bank.tar").toString();
	}

	private String backups(int status, String words) {
		CommandResult result = CommandResult.with(
				Map.of("DOCKERMOD_NODE", node1.uri(), "DOCKERMOD_TOKEN", node1.token(), "PATH", System.getenv("PATH"),
						"HOME", this.folder.toString(), "RESTIC_PASSWORD", "test"),
				Clock.systemUTC(), ("backups " + words + " --directory " + this.folder).split(" ", -1));
		assertThat(result.status()).as("%s: %s", words, result).isEqualTo(status);
		return result.out() + result.err();
	}

}
