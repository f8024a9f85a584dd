package com.deblox.dockermod.features.deploys.checks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.deblox.dockermod.features.deploys.DeployLab.docker;
import static org.assertj.core.api.Assertions.assertThat;

/** No deploy and no prune parts a service from its data, and each remedy keeps it. */
class StorageLabTests extends LabTests {

	private static final String SERVICE = """
			  %s: {image: busybox, command: sleep 1000, stop_signal: SIGKILL, network_mode: none,
			    healthcheck: {test: 'true', interval: 300ms}, volumes: [%s]}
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

	@Test
	void renamedVolumeOfAUserIsRefusedUntilItHasItsOldName() throws IOException {
		this.shop = new DeployLab(this.shop.folder(),
				new LabNode("node2", node2.uri(), Person.of(node1, this.folder, "alice", "user").token()));
		start("data:/data", "data: {}");
		write("db", "rows:/data", "rows: {}");
		assertThat(refusal()).contains("in the volume shop_data", "would get the volume shop_rows",
				"'name: shop_data'");
		write("store", "rows:/data", "rows: {}");
		assertThat(refusal()).contains("the new service store would get the volume shop_rows");
		this.shop.run("projects", "remove", "shop");
		assertThat(refusal()).contains("'name: shop_data'");
		write("store", "rows:/data", "rows: {name: shop_data}");
		this.shop.deploy();
		assertThat(rows("store")).isEqualTo("rows");
	}

	@Test
	void dataOutlivesPrunesAndARemovalUntilAPurge() throws IOException {
		docker("volume", "create", "outer");
		start("/data, named:/named, outer:/outer", "named: {}, outer: {external: true}");
		List<String> volumes = volumes();
		docker("stop", "shop-db-1");
		docker("run", "--name=once", "--network=none", "--volume=/left", "--label=com.docker.compose.project=shop",
				"--label=com.docker.compose.oneoff=True", "busybox", "true");
		prune();
		assertThat(DeployLab.names()).containsExactly("shop-db-1");
		this.shop.run("projects", "remove", "shop");
		prune();
		assertThat(volumes()).hasSize(3).isEqualTo(volumes);
		this.shop.deploy();
		assertThat(rows("db")).isEqualTo("rows");

		this.shop.run("projects", "purge", "--yes", "shop");
		prune();
		assertThat(volumes()).isEmpty();
		write("db", "/data, named:/named", "named: {}");
		this.shop.deploy();
		assertThat(rows("db")).isEmpty();
	}

	@Test
	@Tag("release-variants")
	void eachOtherStorageIsRefusedAndOrdinaryChangesPass() throws IOException {
		start("data:/data", "data: {}");
		docker("volume", "create", "outer");
		for (List<String> change : List.of(List.of("data:/data", "data: {name: other}"),
				List.of("data:/data", "data: {name: outer, external: true}"), List.of("data:/moved", "data: {}"),
				List.of("{type: volume, source: data, target: /data, volume: {subpath: part}}", "data: {}"),
				List.of("data:/data, more:/data/more", "data: {}, more: {}"), List.of("./data:/data", ""),
				List.of("", ""))) {
			write("db", change.getFirst(), change.getLast());
			assertThat(refusal()).as(change.toString()).contains("had its data at /data", "'name: shop_data'");
		}
		this.shop.write("site.conf", "");
		this.shop.write("compose.yaml",
				"volumes: {data: {}, more: {}}\nservices:\n"
						+ SERVICE.formatted("db", "data:/data, ./site.conf:/data/site.conf")
						+ SERVICE.formatted("cache", "more:/data"));
		this.shop.deploy();
		write("db", "data:/data:ro", "data: {}");
		this.shop.deploy();
		write("db", "data:/data", "data: {}");
		this.shop.deploy();
		assertThat(lab.compose("node1", this.shop.folder(), "down", "--volumes").exit()).isZero();
		assertThat(refusal()).contains("would start with an empty /data", "restore a backup");
	}

	@Test
	@Tag("release-variants")
	void hiddenAnonymousVolumeIsRefusedUntilTheFileNamesIt() throws IOException {
		start("/data", "");
		String volume = volumes().getFirst();
		write("db", "data:/data", "data: {}");
		assertThat(refusal()).contains("'external: true' and 'name: " + volume + "'");
		write("db", "data:/data", "data: {external: true, name: '" + volume + "'}");
		this.shop.deploy();
		assertThat(rows("db")).isEqualTo("rows");
		this.shop.run("projects", "remove", "shop");
		this.shop.run("rollback", "shop");
		assertThat(rows("db")).isEqualTo("rows");
	}

	@Test
	@Tag("release-variants")
	void otherFolderIsRefusedUntilTheDataHasMovedThere() throws IOException {
		start("./old:/data", "");
		write("db", "data:/data", "data: {}");
		assertThat(refusal()).contains("mount " + this.shop.folder().resolve("old") + " there");
		write("db", "./new:/data", "");
		assertThat(refusal()).contains("would start on an empty folder");
		Files.createDirectory(this.shop.folder().resolve("new"));
		assertThat(refusal()).contains("stop the service and move the folder");
		docker("stop", "shop-db-1");
		Files.delete(this.shop.folder().resolve("new"));
		Files.move(this.shop.folder().resolve("old"), this.shop.folder().resolve("new"));
		this.shop.deploy();
		assertThat(rows("db")).isEqualTo("rows");
		assertThat(Dockermod.run(node1, "rollback", "shop").err()).contains("would start on an empty folder");
	}

	@Test
	@Tag("release-variants")
	void folderOfAUserStaysItsVolume() throws IOException {
		this.shop = new DeployLab(this.shop.folder(),
				new LabNode("node2", node2.uri(), Person.of(node1, this.folder, "alice", "user").token()));
		docker("run", "--name=base", "--network=none", "busybox", "true");
		docker("commit", "--change=VOLUME /data", "base", "declares");
		try {
			String file = "services:\n" + SERVICE.formatted("db", "./data:/data").replace("busybox", "declares");
			this.shop.write("compose.yaml", file);
			this.shop.deploy("--pull=never");
			docker("exec", "shop-db-1", "touch", "/data/rows");
			this.shop.deploy("--pull=never", "--force-recreate");
			this.shop.run("projects", "remove", "shop");
			prune();
			this.shop.deploy("--pull=never");
			assertThat(rows("db")).isEqualTo("rows");
		}
		finally {
			this.shop.clean();
			lab.docker("node1", "rmi", "--force", "declares");
		}
	}

	private void start(String mounts, String volumes) throws IOException {
		write("db", mounts, volumes);
		this.shop.deploy();
		docker("exec", "shop-db-1", "touch", "/data/rows");
	}

	/** A user also has a service that stays, so that the other one can get a new name. */
	private void write(String service, String mounts, String volumes) throws IOException {
		this.shop.write("compose.yaml", "volumes: {" + volumes + "}\nservices:\n" + SERVICE.formatted(service, mounts)
				+ (this.shop.node().equals(node1) ? "" : SERVICE.formatted("web", "")));
	}

	private String refusal() {
		Dockermod deploy = this.shop.tryDeploy();
		assertThat(deploy.status()).as(deploy.toString()).isEqualTo(1);
		return deploy.err();
	}

	private static String rows(String service) {
		return docker("exec", "shop-" + service + "-1", "ls", "/data");
	}

	private static List<String> volumes() {
		return docker("volume", "ls", "--quiet").lines().sorted().toList();
	}

	private static void prune() {
		docker("system", "prune", "--force", "--volumes");
		docker("volume", "prune", "--force", "--all");
	}

}
