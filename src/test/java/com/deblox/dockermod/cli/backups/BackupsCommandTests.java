package com.deblox.dockermod.cli.backups;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;

import com.deblox.dockermod.base.archive.BackupChecksums;
import com.deblox.dockermod.base.docker.HostAddress;
import com.deblox.dockermod.base.settings.FolderSettings;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.DockerModCommand;
import com.deblox.dockermod.cli.FakeNode;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.SmallDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.util.function.ThrowingConsumer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The nightly run and its restores, with real restic and a fake node. Each start of
 * restic takes half a second for its key, which is too slow for the fast tests.
 */
@Tag("release-variants")
class BackupsCommandTests {

	private static final String STATE = """
			{"credentials": {"secrets": ["the-secret-of-the-cluster"], "tokens": ["one", "two"]},
			"limits": {"memory": "25%", "users": {"[ann.lee]": {"containers": "7"}}}}""";

	private final List<String> reports = new CopyOnWriteArrayList<>();

	private final FakeNode node = new FakeNode().json("/cluster/backups/nightly", nightly("c1"))
		.json("/cluster/backups/lease", "{\"acquired\": true}")
		.json("/cluster/backups/export", STATE)
		.json("/cluster/backups/result", "")
		.json("/cluster/backups/copy", "")
		.json("/cluster/ingress", "{}")
		.json("/networks", "[]")
		.json("/containers/json", "[]")
		.json("/cluster/nodes", "{}")
		.on("/cluster/backups/report", (exchange) -> {
			this.reports.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
			FakeNode.answer(exchange, 200, "");
		});

	@TempDir
	private Path folder;

	@AfterEach
	void close() {
		this.node.close();
	}

	@Test
	void lastGoodBackupStaysWhateverFailsAndOldOnesGo() throws IOException {
		setUp();
		for (String day : List.of("2020-01-01", "2020-06-01")) {
			restic("backup --stdin --stdin-filename shop.tar --time '" + day
					+ " 03:00:00' --tag dockermod,cluster=c1,kind=project,name=shop,result=complete <nightly.env");
		}
		restic("backup --stdin --stdin-filename shop.tar --tag dockermod,cluster=c1,kind=project,name=shop,died <nightly.env");
		restic("backup --stdin --stdin-filename shop.tar --tag foreign <nightly.env");
		serve(archive("{\"errors\": [\"node2 is lost\"]}"));
		assertThat(run(4, "backups run --keep-weeks 0")).containsPattern("shop +incomplete");
		serve(Arrays.copyOf(archive("{}"), 600));
		assertThat(run(4, "backups run --keep-weeks 0")).contains("broke off");
		assertThat(this.reports).filteredOn((report) -> !report.startsWith("{\"setup\""))
			.hasSize(2)
			.allMatch((report) -> report.contains("No complete backup was made of shop"));
		assertThat(this.node.requests).doesNotContain("POST /cluster/backups/result");
		assertThat(run(0, "backups -p shop --format {{.Time}}={{.Result}}"))
			.matches("2020-0[56]\\S+=complete\n\\S+=incomplete\n");
		assertThat(restic("snapshots")).contains("foreign").doesNotContain("died");
	}

	@Test
	void hourlyBackupNeverTakesThePlaceOfAWeeksNightlyOne() throws IOException {
		setUp();
		for (String run : List.of("03:00:00' --tag dockermod", "12:40:00' --tag dockermod-hourly")) {
			restic("backup --stdin --stdin-filename shop.tar --time '2020-06-03 " + run
					+ ",cluster=c1,kind=project,name=shop,result=complete <nightly.env");
		}
		serve(archive("{}"));
		this.node.json("/cluster/backups/preview", "{}");
		run(0, "backups run --hourly");
		run(0, "backups run --unless-done");
		assertThat(run(0, "backups -p shop --format {{.Time}}={{.Run}}"))
			.matches("2020\\S+=nightly\n(?!2020)\\S+=hourly\n\\S+=nightly\n");
	}

	@Test
	void backupOfAReplacedHostNeverTakesThePlaceOfAWeeksTrueOne() throws IOException {
		setUp();
		String backup = "backup --stdin --stdin-filename shop.tar --time '2020-06-0%s 03:00:00' --tag dockermod,cluster=c1,kind=project,name=shop,result=complete,host=old <nightly.env";
		restic(backup.formatted(2));
		this.node.json("/cluster/backups/nightly",
				"""
						{"cluster": "c1", "clusterHosts": {"daemons": {"new": "d2"}, "members": ["d2"], "losses": [{"dockerInstance": "old",
						"daemon": "d1", "lost": 7, "gone": true, "replaced": [{"kind": "project", "name": "shop", "owner": "", "from": ""}]}]}}""");
		this.node.json("/cluster/backups", "{}");
		run(0, "backups run --hourly");
		restic(backup.formatted(4));
		restic(backup.formatted(5));
		serve(archive("{}"));
		run(0, "backups run");
		assertThat(run(0, "backups -p shop --format {{.Time}}={{.Result}}"))
			.matches("2020-06-0[12]\\S+=complete\n2020\\S+=replaced\n(?!2020)\\S+=complete\n");
		assertThat(restic("snapshots --json --tag result=replaced")).contains("2020-06-05")
			.doesNotContain("result=complete");
	}

	@Test
	void hostWithoutItsOwnNumberKeepsAsManyWeeksAsAnother() throws IOException {
		setUp();
		for (int month = 1; month < 10; month++) {
			restic("backup --stdin --stdin-filename shop.tar --time '2020-0" + month
					+ "-01 03:00:00' --tag dockermod,cluster=c1,kind=project,name=shop,result=complete <nightly.env");
		}
		serve(archive("{}"));
		run(0, "backups run --keep-weeks 52");
		run(0, "backups run");
		assertThat(run(0, "backups -p shop -q")).hasLineCount(11);
	}

	@Test
	void wrongNumberOfWeeksIsRefusedBeforeTheRunBegins() throws IOException {
		setUp();
		Files.writeString(this.folder.resolve("nightly.env"), "export BACKUP_KEEP_WEEKS='eight'\n",
				StandardOpenOption.APPEND);
		this.node.requests.clear();
		assertThat(run(2, "backups run")).contains("BACKUP_KEEP_WEEKS", "is eight");
		assertThat(this.node.requests).isEmpty();
	}

	@Test
	void damageOfTheStoredDataFailsTheNight() throws IOException {
		setUp();
		restic("backup --stdin --tag foreign <nightly.env; truncate -s -1 \"$RESTIC_REPOSITORY\"/data/*/*");
		serve(archive("{}"));
		assertThat(run(4, "backups run")).contains("The check of the repository has failed");
	}

	@Test
	void lastBackupWhoseTryWorkedOutlivesLaterOnes() throws IOException {
		setUp();
		List<String> tries = List.of("worked", "worked", "verified", "failed");
		for (int i = 0; i < tries.size(); i++) {
			restic("backup --stdin --stdin-filename shop.tar --time '202%d-06-01 03:00:00' --tag dockermod,cluster=c1,kind=project,name=shop,result=complete,upload=%d,try=%s <nightly.env"
				.formatted(i, i, tries.get(i)));
		}
		serve(archive("{\"format\": 1}"));
		run(0, "backups run --keep-weeks 0 --try");
		assertThat(run(0, "backups -p shop --format {{.Time}}={{.Trial}}")).matches("2021\\S+=worked\n\\S+=verified\n");
	}

	@Test
	void secondHostNeedsThePasswordAndANewHostGetsTheFilesOfTheCluster() throws IOException {
		String password = setUp().replaceFirst("(?s).*\nPassword: (\\S+).*", "$1");
		assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(this.folder.resolve("nightly.env"))))
			.isEqualTo("rw-------");
		serve(archive("{}"));
		run(0, "backups run");
		assertThat(this.node.requests).containsOnlyOnce("POST /cluster/backups/result");
		Files.delete(this.folder.resolve("nightly.env"));
		assertThat(run(1, "backups setup " + repository())).contains("--password-file");
		String access = repository() + " --password-file "
				+ Files.writeString(this.folder.resolve("password"), password + "\n");
		run(0, "backups setup " + access);
		assertThat(run(0, "backups run --unless-done")).contains("has just saved everything");
		this.node.json("/cluster/backups/nightly", nightly(""));
		assertThat(run(1, "backups run")).contains("another cluster");

		String address = HostAddress.outward(HostAddress.ofThisHost()).getFirst().address();
		assertThat(run(4, "cluster restore " + access + " --interface " + address))
			.contains("Then repeat this command");
		assertThat(this.folder.resolve("secret")).hasContent("the-secret-of-the-cluster");
		assertThat(this.folder.resolve("token")).hasContent("one\ntwo");
		assertThat(FolderSettings.whole(this.folder).getProperty("dockermod.limits.users[ann.lee].containers"))
			.isEqualTo("7");
	}

	@Test
	void backupThatWouldFillTheDiskFailsAndFreesItsRoom() throws IOException {
		Lab.execute(List.of("mount", "-t", "tmpfs", "-o", "size=280m", "tmpfs",
				Files.createDirectory(repository()).toString()));
		try (SmallDisk disk = new SmallDisk(repository())) {
			setUp();
			byte[] noise = new byte[150 << 20];
			new Random(1).nextBytes(noise);
			serve(noise);
			assertThat(run(4, "backups run")).contains("would fill the disk", "certificates are saved");
			assertThat(this.node.requests)
				.anyMatch((request) -> request.startsWith("POST /cluster/backups/result?error="));
			assertThat(disk.path().toFile().getUsableSpace()).isGreaterThan(256 << 20);
		}
	}

	/** The disk counts as tight below 384 MiB, and as full below 256 MiB. */
	@Test
	void fullDiskCostsTheOldestHoursFirstAndThenTheNewBackup() throws IOException {
		Lab.execute(List.of("mount", "-t", "tmpfs", "-o", "size=560m", "tmpfs",
				Files.createDirectory(repository()).toString()));
		this.node.json("/cluster/backups/preview", "{}");
		try (SmallDisk disk = new SmallDisk(repository())) {
			setUp();
			for (int hour = 0; hour < 2; hour++) {
				serveNoise(60, hour);
				assertThat(run(0, "backups run --hourly")).doesNotContain("nearly full");
			}
			List<String> hours = idsOfShop();
			serveNoise(60, 2);
			assertThat(run(0, "backups run --hourly")).contains("nearly full");
			assertThat(idsOfShop()).hasSize(2).startsWith(hours.getLast());

			// it fits only after a further hour has gone
			serveNoise(235, 3);
			assertThat(run(0, "backups run --hourly")).contains("1 of 1 backups are complete");
			assertThat(this.node.requests).anyMatch((one) -> one.startsWith("POST /cluster/backups/result?error="));

			hours = idsOfShop();
			serveNoise(235, 4);
			assertThat(run(4, "backups run --hourly")).contains("would fill the disk");
			assertThat(idsOfShop()).hasSize(1).isEqualTo(hours);
			assertThat(this.reports.getLast()).contains("No complete backup was made of shop");
			assertThat(disk.path().toFile().getUsableSpace()).isGreaterThan(256 << 20);
			restic("check");
		}
	}

	private List<String> idsOfShop() {
		return run(0, "backups -p shop --format {{.ID}}").lines().toList();
	}

	private void serveNoise(int mebibytes, int seed) throws IOException {
		byte[] manifest = archive("{\"format\": 5}");
		serve((out) -> {
			Random random = new Random(seed);
			byte[] noise = new byte[1 << 20];
			for (int i = 0; i < mebibytes; i++) {
				random.nextBytes(noise);
				out.write(noise);
			}
			out.write(manifest);
		});
	}

	private String setUp() {
		return run(0, "backups setup " + repository());
	}

	private Path repository() {
		return this.folder.resolve("it's-here");
	}

	private static byte[] archive(String manifest) throws IOException {
		return new BackupChecksums().end((ObjectNode) CliJson.read(manifest));
	}

	private void serve(byte[] archive) {
		serve((out) -> out.write(archive));
	}

	private void serve(ThrowingConsumer<OutputStream> archive) {
		this.node.on("/cluster/backups", (exchange) -> {
			if (exchange.getRequestMethod().equals("GET")) {
				FakeNode.answer(exchange, 200, "{\"subjects\": [{\"kind\": \"project\", \"name\": \"shop\"}]}");
			}
			else {
				exchange.sendResponseHeaders(200, 0);
				archive.accept(exchange.getResponseBody());
			}
		});
	}

	private String restic(String words) {
		return Lab.execute(
				List.of("sh", "-ec", "cd $0; . ./nightly.env; restic --no-cache " + words, this.folder.toString()));
	}

	private String run(int status, String words) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		int ended = new DockerModCommand(new CliEnvironment(
				Map.of("DOCKERMOD_NODE", this.node.url(), "PATH", System.getenv("PATH"), "HOME",
						this.folder.toString()),
				InputStream.nullInputStream(), out, out, false, Path.of("/nonexistent"), Clock.systemUTC()))
			.run((words + " --directory " + this.folder).split(" ", -1));
		assertThat(ended).as("%s: %s", words, out).isEqualTo(status);
		return out.toString(StandardCharsets.UTF_8);
	}

	private static String nightly(String cluster) {
		return """
				{"cluster": "%s", "clusterHosts": {"daemons": {}, "members": [], "losses": []}}""".formatted(cluster);
	}

}
