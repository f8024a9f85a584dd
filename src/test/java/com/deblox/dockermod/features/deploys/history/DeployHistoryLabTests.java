package com.deblox.dockermod.features.deploys.history;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.features.updates.Releases;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** A deploy says what it will do and has done, and a rollback finds its data. */
@Tag("release-variants")
class DeployHistoryLabTests extends LabTests {

	private static final String SITE = """
			services:
			  web:
			    WEB
			    environment: {V: '%s'}
			""";

	@TempDir
	Path folder;

	private DeployLab shop;

	@BeforeEach
	void setUp() {
		this.shop = new DeployLab(this.folder.resolve("shop"), node1);
	}

	@AfterEach
	void clean() {
		this.shop.clean();
	}

	private LabNode as(String user) throws IOException {
		return new LabNode("node2", node2.uri(), Person.of(node1, this.folder, user, "user").token());
	}

	private String deploy(String file, String... options) throws IOException {
		this.shop.write("compose.yaml", file);
		return this.shop.deploy(options);
	}

	@Test
	void historyHasChangesFailuresAndLogsForItsOwnerAlone() throws IOException {
		this.shop = new DeployLab(this.shop.folder(), as("alice"));
		deploy(SITE.formatted("one"));
		String commit = Lab.execute(List.of("sh", "-ec",
				"cd $0; git init -q -b main; git -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m a; git rev-parse --short HEAD",
				this.shop.folder().toString()))
			.strip();
		deploy(SITE.formatted("two"));
		this.shop.write("compose.yaml", SITE.formatted("bad"));
		assertThat(this.shop.tryDeploy().status()).isEqualTo(1);
		assertThat(this.shop.run("rollback", "shop", "--list")).containsPattern("3 .*alice .*failed +web +" + commit);
		assertThat(this.shop.run("rollback", "shop", "--show=3")).contains("web: variable V", "Rolling back",
				"starting bad", "is rolled back");
		assertThat(this.shop.node().send("GET", "/cluster/problems").text()).contains("deploy-failed", "starting bad");
		LabNode robert = as("robert");
		assertThat(robert.send("GET", "/cluster/problems").text()).doesNotContain("shop");
		assertThat(Dockermod.run(robert, "logs", "--replaced", "shop").out()).isEmpty();

		deploy(SITE.formatted("two"));
		assertThat(node3.send("GET", "/cluster/problems").text()).doesNotContain("deploy-failed");
		assertThat(this.shop.run("logs", "--replaced", "shop")).isEqualTo("shop-web-1 | starting one\n");
		this.shop.run("update", "shop-web-1", "--keep-image", "-e", "V=edited");
		assertThat(this.shop.deploy("--dry-run")).containsPattern("web +recreate .*undoes an update");
		this.shop.run("rollback", "shop");
		assertThat(DeployLab.docker("logs", "shop-web-1")).isEqualTo("starting two");
	}

	@Test
	void rollbackSkipsAnInitServiceAndMountsTheAnonymousVolumeOfADroppedService() throws IOException {
		String file = "volumes: {schema: }\n" + SITE + """
				    depends_on: {migrate: {condition: service_completed_successfully}}
				  migrate: {image: busybox, volumes: [schema:/s], command: [sh, -c, '[ ! -e /s/2 ] && touch /s/%1$s']}
				""";
		deploy(file.formatted("1") + "  db:\n    WEB\n    volumes: [/data]\n");
		DeployLab.docker("exec", "shop-db-1", "touch", "/data/rows");
		String volume = DeployLab.docker("inspect", "-f", "{{(index .Mounts 0).Name}}", "shop-db-1");
		assertThat(deploy(file.formatted("2"))).contains(volume);
		assertThat(Dockermod.run(node1, "rollback", "shop").out()).contains("--skip migrate");
		assertThat(Dockermod.run(node1, "rollback", "shop", "--skip=web").err()).contains("is no init service");
		this.shop.run("rollback", "shop", "--skip=migrate");
		assertThat(DeployLab.docker("exec", "shop-db-1", "ls", "/data")).isEqualTo("rows");
		this.shop.run("rollback", "shop", "--skip=migrate");
		DeployLab.docker("volume", "rm", volume);
		assertThat(Dockermod.run(node1, "rollback", "shop", "--dry-run").err()).contains("an empty /data", volume);
	}

	@Test
	void rollbackReturnsToAnAnonymousVolumeAndKeepsAServiceWhoseTagHasMoved() throws IOException {
		String file = "volumes: {data: }\n" + SITE.formatted("1") + "    volumes: ['%s/data']\n"
				+ "  db: {image: shop-rows, command: sleep 1000, stop_signal: SIGKILL, healthcheck: {test: 'true', interval: 500ms}}\n";
		DeployLab.docker("tag", "busybox", "shop-rows");
		try {
			deploy(file.formatted(""), "--pull=never");
			DeployLab.docker("exec", "shop-web-1", "touch", "/data/rows");
			assertThat(deploy(file.formatted("data:"), "--pull=never", "--accept=empty-storage"))
				.contains("would get the volume shop_data");
			DeployLab.docker("commit", "shop-db-1", "shop-rows");
			assertThat(Dockermod.run(node1, "rollback", "shop").toString()).contains("Back to deploy 1",
					"had its data at /data in the volume shop_data");
			assertThat(this.shop.run("rollback", "shop", "--force")).containsPattern("db +keep");
			assertThat(DeployLab.docker("exec", "shop-web-1", "ls", "/data")).isEqualTo("rows");
		}
		finally {
			this.shop.clean();
			lab.docker("node1", "rmi", "shop-rows");
		}
	}

	@Test
	void planOfAUserFitsRightsAndLimits() throws IOException {
		this.shop = new DeployLab(this.shop.folder(), as("greedy"));
		long limit = this.shop.node()
			.send("GET", "/cluster/limits")
			.json()
			.findParents("name")
			.stream()
			.filter((row) -> row.path("name").asString().equals("memory"))
			.findAny()
			.orElseThrow()
			.path("limit")
			.asLong();
		String file = SITE + "    mem_limit: " + limit / 3 + "\n    cpus: 0.2\n    %s\n";
		for (Map.Entry<String, String> refused : Map
			.of("volumes: [./data:/data]", "only administrators", "privileged: true", "privileged", "pid: host", "pid",
					"volumes: [gone:/x]\nvolumes: {gone: {external: true}}", "declares gone as external",
					"\n  other: {image: absent, pull_policy: never}", "neither builds nor pulls", "scale: 4",
					"The limit 'memory'")
			.entrySet()) {
			this.shop.write("compose.yaml", file.formatted("1", refused.getKey()));
			Dockermod dry = this.shop.tryDeploy("--dry-run");
			assertThat(dry.status()).as(dry.toString()).isEqualTo(1);
			assertThat(dry.err()).contains(refused.getValue());
		}
		deploy(file.formatted("1", "scale: 2"));
		assertThat(deploy(file.formatted("2", "scale: 2"))).contains("start-first", "One replica at a time");
		deploy(file.formatted("2", "scale: 3"));
		assertThat(deploy(file.formatted("3", "scale: 3"))).contains("stop-first", "One replica at a time");
	}

	@Test
	void deployPullsOnceOnOneHostAndNamesAWithdrawnImage() throws IOException {
		Releases app = new Releases(lab, "shop");
		String file = "services: {a: &a {image: '" + app.image() + "', %s}, b: *a}";
		try {
			app.publish("1", Releases.SERVER);
			assertThat(deploy(file.formatted("deploy: {mode: global}"))).containsOnlyOnce("Pulling")
				.containsOnlyOnce("mode: global")
				.doesNotContain("Download");
			assertThat(lab.engines()).filteredOn((engine) -> engine.get("/images/json").text().contains(app.image()))
				.hasSize(1);
			app.publish("2", Releases.SERVER);
			assertThat(deploy(file.formatted("pull_policy: missing"))).doesNotContain("Pulling");
			assertThat(deploy(file.formatted("")))
				.containsPattern("a +recreate .* image changes to another version of \\S+ \\(\\w{12}")
				.doesNotContain("withdrawn");
			assertThat(this.shop.run("rollback", "shop")).contains("still means another image");
			assertThat(this.shop.run("projects", "apply", "shop", "--dry-run")).contains("a rollback has withdrawn");
		}
		finally {
			this.shop.clean();
			Releases.clear(lab);
		}
	}

	@Test
	void hostsThatHaveNotPulledRunTheNewImageAndADatabaseKeepsItsOwn() throws IOException {
		Releases app = new Releases(lab, "shop");
		Releases db = new Releases(lab, "rows");
		String file = """
				services:
				  web: {image: '%s', scale: 3}
				  db: {image: '%s'}
				networks: {default: {labels: {dockermod.placement: spread}}}
				""".formatted(app.image(), db.image());
		try {
			for (String version : List.of("1", "2")) {
				app.publish(version, Releases.SERVER);
				db.publish(version, Releases.SERVER, "/data");
				deploy(file);
				assertThat(versions()).containsExactly("1", version, version, version);
			}
			assertThat(this.shop.deploy()).contains("is not pulled for db").doesNotContain("recreate");
			this.shop.deploy("--pull=always");
			assertThat(versions()).containsOnly("2");
			this.shop.run("rollback", "shop", "--to=1");
			assertThat(versions()).containsOnly("1");
		}
		finally {
			this.shop.clean();
			Releases.clear(lab);
		}
	}

	private static List<String> versions() {
		return DeployLab.names()
			.stream()
			.map((name) -> DeployLab.docker("inspect", "-f", "{{.Config.Labels.version}}", name))
			.toList();
	}

	@Test
	void historyMarksTheNameOfAClientAndUncommittedChanges() throws IOException {
		this.shop.write("compose.yaml", SITE.formatted("one"));
		Lab.execute(List.of("sh", "-ec",
				"cd $0; git init -q -b main; git add .; git -c user.name=a -c user.email=a@example.com commit -qm a",
				this.shop.folder().toString()));
		Dockermod.run(node1, Map.of("DOCKERMOD_AUTHOR", "Ann Lee"), this.shop.words());
		this.shop.write("compose.yaml", SITE.formatted("two"));
		Dockermod.run(node2, Map.of("SUDO_USER", "bob"), this.shop.words());
		Dockermod.run(node3, Map.of("DOCKERMOD_AUTHOR", "eve"), "rollback", "shop");
		assertThat(this.shop.run("history", "-p", "shop", "--format", "{{.By}} {{.Commit}}")
			.replaceAll("[0-9a-f]{12}", "commit")
			.lines()).containsExactly("administrator (eve, unverified) commit",
					"administrator (bob, unverified) commit-dirty", "administrator (Ann Lee, unverified) commit");
	}

}
