package com.deblox.dockermod.features.problems;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/** Logs fill no disk, and the remedies work on one without a free byte. */
@Tag("release-variants")
class SmallDiskLabTests extends LabTests {

	private static final String POSTGRES = "postgres:17-alpine";

	private static final String DATABASE = """
			services:
			  db:
			    image: postgres:17-alpine
			    restart: unless-stopped
			    environment: {POSTGRES_PASSWORD: test}
			    volumes: ['data:/var/lib/postgresql/data']
			    healthcheck: {test: pg_isready -h 127.0.0.1, interval: 1s, start_period: 3m}
			""";

	private final DeployLab shop;

	private final Path folder;

	SmallDiskLabTests(@TempDir Path folder) {
		this.folder = folder;
		this.shop = new DeployLab(folder.resolve("shop"), node1);
	}

	@AfterEach
	void clean() {
		this.shop.clean();
		MoveLab.clear();
		lab.docker("node1", "rmi", POSTGRES);
	}

	@Test
	void logGetsALimitThatReplacesNoContainer() throws IOException {
		MoveLab.onDaemon("node1", "load --quiet --input", lab.standIns("postgres"));
		this.shop.write("compose.yaml", DATABASE + """
				  chatty: {image: busybox, stop_signal: KILL, command: sleep 1000, logging: {driver: json-file}}
				  own: {image: busybox, stop_signal: KILL, command: sleep 1000, logging: {options: {max-size: 1g}}}
				volumes: {data: {}}
				""");
		MoveLab.run("node1", "earlier", "--network none", MoveLab.IDLE);
		this.shop.deploy("--on", "node1");
		assertThat(optionsOf("shop-db-1")).isEqualTo("map[max-file:5 max-size:10m]");
		assertThat(optionsOf("shop-own-1")).isEqualTo("map[max-size:1g]");
		assertThat(Dockermod.run(node1, "doctor").out())
			.containsPattern("no limit for their\\s+logs:\\s+earlier\\.?\n");

		DeployLab.docker("exec", "shop-chatty-1", "sh", "-c", "yes $(seq -s- 300) | head -c 80000000 >/proc/1/fd/1");
		String log = DeployLab.docker("inspect", "-f", "{{.LogPath}}", "shop-chatty-1");
		assertThat(Long.parseLong(bash("cat $0* | wc -c", log).strip())).isBetween(30_000_000L, 51_000_000L);

		List<String> before = DeployLab.containers();
		this.shop.deploy();
		assertThat(lab.compose("node1", this.shop.folder(), "up", "--dry-run", "-d").output())
			.doesNotContain("Recreate");
		assertThat(DeployLab.containers()).isEqualTo(before);
		// that daemon has the driver syslog
		this.shop.run("move", "shop", "node2");
		assertThat(optionsOf("shop-chatty-1")).isEqualTo("map[max-file:5 max-size:10m]");
		assertThat(optionsOf("shop-db-1")).contains("syslog-address").doesNotContain("max-size");
	}

	@Test
	void limitOfTheDaemonStays() {
		// the lab prefers the programs in this folder
		String programs = lab.folder().resolve("node1/programs").toString();
		assumeFalse(Files.exists(Path.of(programs)));
		DeployLab.docker("create", "--name", "before", "-e", "constraint:node==node1", "busybox");
		try {
			bash("""
					mkdir $0; printf '#!/bin/sh\\nexec %s --log-opt max-size=77m "$@"' $(readlink /proc/$1/exe) >$0/dockerd
					chmod +x $0/dockerd""",
					programs, String.valueOf(lab.enginePid("node1")));
			breaks("restart-engine", "node1");
			awaitWhole();
			DeployLab.docker("create", "--name", "after", "-e", "constraint:node==node1", "busybox");
			assertThat(optionsOf("before")).isEqualTo("map[max-file:5 max-size:10m]");
			assertThat(optionsOf("after")).isEqualTo("map[max-size:77m]");
			assertThat(MoveLab.containers("node1")).containsExactlyInAnyOrder("before", "after");
		}
		finally {
			bash("rm -rf $0", programs);
			lab.run("restart-engine", "node1");
			awaitWhole();
		}
	}

	/**
	 * The third host has the image store of containerd, and the first the classic one.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "node3", "node1" })
	void remediesWorkOnADiskWithoutAFreeByte(String host) throws IOException {
		String disk = lab.folder().resolve(host).toString();
		String image = this.folder.resolve("disk").toString();
		String archive = lab.standIns("postgres");
		breaks("kill-host", host);
		try {
			bash("""
					truncate -s 3G $1; mkfs.ext4 -q -N 30000 $1; mkdir $1.in; mount -o loop $1 $1.in
					tar -C $0 -c --one-file-system --warning=no-file-ignored . | tar -C $1.in -x
					mount --bind $1.in $0; umount $1.in""", disk, image);
			lab.run("start-host", host);
			awaitWhole();
			// as from a registry, because the classic store needs room to export an image
			Stream.of(host, "node2").forEach((one) -> MoveLab.onDaemon(one, "load --quiet --input", archive));
			this.shop.write("compose.yaml", DATABASE + "volumes: {data: {}}");
			this.shop.deploy("--on", host);
			sql("CREATE TABLE rows AS SELECT generate_series(1, 3) n");
			prune(host, disk);
			emptyALog(host, disk);
			backUp(host, disk);

			fill(disk, "0");
			this.shop.run("move", "shop", "node2");
			assertThat(MoveLab.hostOf("shop-db-1")).isEqualTo("node2");
			assertThat(sql("TABLE rows").lines()).containsExactly("1", "2", "3");

			fill(disk, "0");
			this.shop.run("move", "--clean", "shop");
			assertThat(MoveLab.oldVolumes(host)).isEmpty();
		}
		finally {
			bash("rm -rf $0/filler $0/inodes", disk);
			this.shop.clean();
			lab.run("kill-host", host);
			bash("! mountpoint -q $0 || umount --lazy $0", disk);
			repair();
		}
	}

	private void prune(String host, String disk) throws IOException {
		MoveLab.onDaemon(host, "create --name keeps-its-image busybox");
		MoveLab.onDaemon(host, "run --name unused busybox dd if=/dev/urandom of=/file bs=1M count=30");
		MoveLab.onDaemon(host, "commit unused unused");
		MoveLab.onDaemon(host, "rm unused");

		this.shop.write("image/Dockerfile", "FROM busybox\nRUN dd if=/dev/urandom of=/cached bs=1M count=20");
		MoveLab.onDaemon(host, "build --network none", this.shop.folder().resolve("image").toString());

		fill(disk, "0");
		await(60).untilAsserted(() -> assertThat(node2.send("GET", "/cluster/problems").text())
			.contains("docker image prune --all --filter node=" + host));
		DeployLab.docker("image", "prune", "-f", "--all", "--filter", "node=" + host);
		assertThat(MoveLab.onDaemon(host, "images")).doesNotContain("unused");
		fill(disk, "0");
		assertThat(Docker
			.other(lab.socket("node2"), "sh", "-c",
					"DOCKER_BUILDKIT=0 docker builder prune -f --all --filter node=" + host)
			.output()).containsPattern("Total reclaimed space: [0-9.]+MB");

		MoveLab.onDaemon(host, "run --name files busybox touch /file");
		MoveLab.onDaemon(host, "commit files files");
		MoveLab.onDaemon(host, "rm files");
		takeAllInodes(disk);
		await(60)
			.untilAsserted(() -> assertThat(node2.send("GET", "/cluster/problems").text()).contains("du --inodes"));
		DeployLab.docker("image", "prune", "-f", "--all", "--filter", "node=" + host);
		assertThat(MoveLab.onDaemon(host, "images")).doesNotContain("files");
		bash("rm -r $0/inodes", disk);
	}

	/** Follows the advice for a log without a limit. */
	private static void emptyALog(String host, String disk) {
		MoveLab.onDaemon(host,
				"run -d --name chatty --network none --stop-signal KILL --log-driver json-file busybox sh -c",
				"yes $(seq -s- 300) | head -c 30000000; touch /done; sleep 1000");
		MoveLab.onDaemon(host, "exec chatty sh -c", "until test -e /done; do sleep 1; done");
		fill(disk, "0");
		Pattern advice = Pattern.compile("'(truncate -s 0 [^']+)'");
		bash(advice.matcher(await(120).until(() -> node2.send("GET", "/cluster/problems").text(), advice.asPredicate()))
			.results()
			.findFirst()
			.orElseThrow()
			.group(1));
		assertThat(Path.of(disk).toFile().getFreeSpace()).isGreaterThan(20_000_000);
		DeployLab.docker("rm", "-f", "chatty");
	}

	private void backUp(String host, String disk) {
		fill(disk, "0");
		String inspect = "inspect -f {{.State.Status}}/{{.State.StartedAt}} shop-db-1";
		String started = MoveLab.onDaemon(host, inspect);
		assertThat(backUp().toString()).as(() -> bash("stat -f $0", disk))
			.contains("might not start again on this full disk");
		// PostgreSQL opens no new session without a free block
		assertThat(MoveLab.onDaemon(host, inspect)).startsWith("running").isEqualTo(started);
		// a database leaves the blocks that ext4 keeps for root, and a log does not
		fill(disk, "65534");
		assertThat(backUp()).matches((backup) -> backup.status() == 0);
	}

	private Dockermod backUp() {
		return Dockermod.run(node2, "backups", "create", "shop", "--no-images", "-o",
				this.folder.resolve(UUID.randomUUID() + ".tar").toString());
	}

	/** Lets the reserve grow again, and then gives a user all the rest of a disk. */
	private static void fill(String disk, String user) {
		awaitReserve(disk);
		bash("""
				cd $0; as="setpriv --reuid $1 --regid $1 --clear-groups"; sync -f .
				for size in 256 32 4 1; do
				  while $as fallocate -o $(stat -c %s filler) -l ${size}M filler 2>/dev/null; do :; done
				done
				! $as dd if=/dev/zero of=filler bs=1k oflag=append conv=notrunc 2>/dev/null""", disk, user);
	}

	private static void takeAllInodes(String disk) {
		awaitReserve(disk);
		bash("mkdir $0/inodes; cd $0/inodes; ! seq 40000 | xargs touch 2>/dev/null", disk);
	}

	private static void awaitReserve(String disk) {
		bash("rm -f $0/filler; install -m 666 /dev/null $0/filler", disk);
		await(90).until(() -> Files.exists(Path.of(disk, "reserve/1023")));
		await(60)
			.untilAsserted(() -> assertThat(node2.send("GET", "/cluster/problems").text()).doesNotContain("disk-full"));
	}

	private static String bash(String script, String... words) {
		return Lab.execute(Stream.concat(Stream.of("bash", "-ec", script), Stream.of(words)).toList());
	}

	private static String sql(String statement) {
		return DeployLab.docker("exec", "shop-db-1", "psql", "-U", "postgres", "-Atc", statement);
	}

	private static String optionsOf(String container) {
		return DeployLab.docker("inspect", "-f", "{{.HostConfig.LogConfig.Config}}", container);
	}

}
