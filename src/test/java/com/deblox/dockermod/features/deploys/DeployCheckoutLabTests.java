package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.deblox.dockermod.features.deploys.DeployLab.docker;
import static org.assertj.core.api.Assertions.assertThat;

/** A deploy from a checkout runs that checkout, with its own data. */
class DeployCheckoutLabTests extends LabTests {

	private static final String IDLE = "command: sleep 1000, stop_signal: KILL, healthcheck: {test: 'true', interval: 300ms}";

	private static final String DOCKERFILE = "FROM busybox\nCOPY version /\nRUN cat /proc/sys/kernel/random/uuid >/built\n";

	private final Path folder;

	private final DeployLab shop;

	DeployCheckoutLabTests(@TempDir Path folder) {
		this.folder = folder;
		this.shop = new DeployLab(folder.resolve("shop"), node1);
	}

	@AfterEach
	void clean() {
		repair();
		List.of("shop", "staging")
			.forEach((name) -> Dockermod.run(node1, "projects", "purge", name, "--volumes", "--yes"));
		lab.engines().forEach(LabDaemon::clear);
	}

	@Test
	void deployWhenAPathLeavesTheProjectIsRefusedAndItsRemedyKeepsTheDataApart() throws IOException {
		this.shop.write("deploy/compose.yaml",
				"services: {web: {build: .., volumes: ['../data:/data'], " + IDLE + "}}");
		this.shop.write("compose.prod.yaml", "services: {web: {environment: [MODE=live]}}");
		checkOut("1");
		Path file = this.shop.folder().resolve("deploy/compose.yaml");
		Dockermod refused = Dockermod.run(node1, "deploy", "-f", file.toString(), "-p", "shop", "--from-checkout",
				"--force");
		assertThat(refused.status()).as(refused.toString()).isOne();
		assertThat(refused.err()).contains("The path ../data leaves the project's folder", "'include'");
		assertThat(DeployLab.names()).isEmpty();

		this.shop.write("compose.yaml", "include: [{path: [deploy/compose.yaml, compose.prod.yaml]}]");
		this.shop.deploy("--from-checkout");
		this.shop.deploy("--from-checkout", "-p", "staging");
		docker("exec", "shop-web-1", "sh", "-c", "echo $MODE >/data/file");
		docker("exec", "staging-web-1", "sh", "-c", "echo staging >/data/file");
		assertThat(docker("exec", "shop-web-1", "cat", "/data/file")).isEqualTo("live");
	}

	@Test
	@Tag("release-variants")
	void deployWhenAProjectHasThatPathAlreadyKeepsItsDataAndTwoAreAProblem() throws IOException {
		String service = "services: {web: {image: busybox, volumes: ['%s:/data'], " + IDLE + "}}";
		this.shop.write("compose.yaml", service.formatted(lab.folder().resolve("node1/compose/data")));
		this.shop.deploy("--from-checkout");
		this.shop.deploy("--from-checkout", "-p", "staging");
		docker("exec", "shop-web-1", "sh", "-c", "echo old >/data/file");
		assertThat(node1.send("GET", "/cluster/problems").json().toString()).doesNotContain("shared-folder");

		this.shop.write("compose.yaml", service.formatted("../data"));
		assertThat(this.shop.deploy("--from-checkout", "--accept", "shared-folder")).contains("Its data stays there");
		await(20).untilAsserted(() -> assertThat(node2.send("GET", "/cluster/problems").json().toString())
			.contains("shared-folder", "where staging has data"));
		this.shop.run("projects", "remove", "shop");
		this.shop.deploy("--from-checkout");
		assertThat(docker("exec", "shop-web-1", "cat", "/data/file")).isEqualTo("old");
	}

	@Test
	@Tag("release-variants")
	void deployWhenAnotherBuildTakesItsTagRunsItsOwnImage() throws IOException {
		this.shop.write("compose.yaml",
				"services: {web: {build: ., image: shop-app, " + IDLE + "}, worker: {image: shop-app, "
						+ "environment: ['constraint:node==node3'], " + IDLE
						+ "}, task: {image: shop-app, profiles: [t], command: cat /version}}\n"
						+ "networks: {default: {labels: {dockermod.placement: spread}}}");
		this.shop.write("../preview/Dockerfile", DOCKERFILE);
		this.shop.write("../preview/version", "preview");
		this.shop.write("../bin/docker", """
				#!/bin/sh
				PATH=${PATH#*:}
				docker "$@" || exit
				case "$*" in *' build') docker build -q -t shop-app '%s' ;; esac
				""".formatted(this.folder.resolve("preview")));
		assertThat(this.folder.resolve("bin/docker").toFile().setExecutable(true)).isTrue();
		for (String version : List.of("1", "2")) {
			checkOut(version);
			Dockermod deploy = Dockermod.run(node2,
					Map.of("PATH", this.folder.resolve("bin") + ":" + System.getenv("PATH")),
					this.shop.words("--from-checkout", "--on", "node1"));
			assertThat(deploy.status()).as(deploy.toString()).isZero();
			assertThat(docker("run", "--rm", "shop-app", "cat", "/version")).isEqualTo("preview");
			assertThat(List.of(version("web"), version("worker"), this.shop.run("run", "-p", "shop", "task").strip()))
				.containsOnly(version);
		}
		this.shop.run("rollback", "shop");
		assertThat(List.of(version("web"), version("worker"))).containsOnly("1");
		docker("rmi", "-f", "shop-app");
	}

	@Test
	@Tag("release-variants")
	void deployWhenItGetsSigtermEndsItsBuild() throws Exception {
		this.shop.write("compose.yaml", "services: {web: {build: ., " + IDLE + "}}");
		this.shop.write("Dockerfile", "FROM busybox\nRUN echo $((6 * 7))-begun; sleep 987\n");
		Path out = this.folder.resolve("out");
		Process deploy = Dockermod.start(node1, out, this.folder.resolve("err"),
				this.shop.words("--from-checkout", "--on", "node2"));
		try {
			await(90).until(() -> Files.readString(out).contains("42-begun"));
			List<ProcessHandle> build = deploy.descendants().toList();
			deploy.toHandle().destroy();
			assertThat(build).isNotEmpty();
			await(30).until(() -> build.stream().noneMatch(ProcessHandle::isAlive));
			await(30).until(() -> ProcessHandle.allProcesses()
				.noneMatch((step) -> step.info().commandLine().orElse("").endsWith("sleep 987")));
		}
		finally {
			deploy.destroyForcibly();
		}
	}

	@Test
	@Tag("release-variants")
	void deployWhenAskedToPullReplacesAHotfixOrFails() throws IOException {
		String image = lab.registry() + "/shop:" + UUID.randomUUID();
		this.shop.write("compose.yaml", "services: {web: {build: ., image: '" + image + "', " + IDLE + "}}");
		checkOut("hotfix");
		this.shop.deploy("--from-checkout", "--pull", "always");
		Dockermod failed = this.shop.tryDeploy("--from-checkout", "--no-build", "--pull", "always");
		assertThat(failed.status()).isOne();
		assertThat(failed.err()).contains("cannot pull", "pull_policy: never");

		checkOut("pipeline");
		MoveLab.onDaemon("node2", "build -q -t", image, this.shop.folder().toString());
		MoveLab.onDaemon("node2", "push", image);
		MoveLab.onDaemon("node2", "rmi", image);
		checkOut("hotfix 2");
		this.shop.deploy("--from-checkout");
		assertThat(this.shop.deploy("--from-checkout", "--no-build")).contains("because it was built in the cluster");
		this.shop.deploy("--from-checkout", "--no-build", "--pull", "always");
		assertThat(version("web")).isEqualTo("pipeline");
	}

	@Test
	@Tag("release-variants")
	void deployThroughAnyNodeKeepsABuiltDatabase() throws IOException {
		String home = "node3";
		this.shop.write("compose.yaml",
				"services: {db: {build: ., volumes: ['data:/data'], " + IDLE + "}}\nvolumes: {data: }");
		checkOut(UUID.randomUUID().toString());
		assertThat(new DeployLab(this.shop.folder(), node2).deploy("--from-checkout", "--on", home))
			.contains("Builds: db on " + home);
		List<String> before = DeployLab.containers();
		for (LabNode node : List.of(node1, node3)) {
			new DeployLab(this.shop.folder(), node).deploy("--from-checkout");
			assertThat(DeployLab.containers()).isEqualTo(before);
		}
		assertThat(this.shop.deploy("--from-checkout", "--dry-run"))
			.contains("db: It keeps data, and restarts if its build");
		assertThat(this.shop.deploy("--from-checkout", "--build-on", "node2")).contains("Builds: db on node2",
				"restarts only because its build");
		assertThat(docker("images", "-q", "dockermod-build")).isEmpty();
	}

	@Test
	@Tag("release-outages")
	void jobRunsWhenTheHostThatHasBuiltItIsLost() throws IOException {
		this.shop.write("compose.yaml", "services: {web: {image: busybox, " + IDLE + "}, "
				+ "job: {build: ., command: cat /version, labels: {dockermod.schedule: '0 3 1 1 *'}}}\nx-dockermod: {build-on: node3}");
		String version = UUID.randomUUID().toString();
		checkOut(version);
		assertThat(this.shop.deploy("--from-checkout")).contains("Builds: job on node3");
		breaks("kill-host", "node3");
		await(90).untilAsserted(
				() -> assertThat(Dockermod.run(node1, "run", "-p", "shop", "job").toString()).contains(version));
	}

	@Test
	@Tag("release-variants")
	void deployWhenItWouldRemoveAllServicesObjects() throws IOException {
		this.shop.write("compose.yaml", "services: {shop: {image: busybox, " + IDLE + "}}");
		this.shop.deploy("--from-checkout");
		this.shop.write("compose.yaml", "services: {blog: {image: busybox, " + IDLE + "}}");
		assertThat(this.shop.tryDeploy("--from-checkout").err())
			.contains("would remove all services of the project shop (shop)");
		assertThat(DeployLab.names()).containsExactly("shop-shop-1");
		this.shop.deploy("--from-checkout", "--force");
		assertThat(DeployLab.names()).containsExactly("shop-blog-1");
	}

	@Test
	@Tag("release-variants")
	void buildSecretReachesTheBuildAndIsNotStored() throws IOException {
		String file = "services: {web: {build: {context: ., secrets: [npm]}, " + IDLE
				+ "}%s}\nsecrets: {npm: {environment: NPM_TOKEN}, key: {environment: KEY}}";
		this.shop.write("compose.yaml", file.formatted("""
				, task: {build: {dockerfile: task.Dockerfile, secrets: [key]}, command: cat /length, profiles: [t]},
				  broken: {build: {dockerfile_inline: 'FROM busybox'}, use_api_socket: true, profiles: [t]}"""));
		this.shop.write("task.Dockerfile",
				"FROM busybox\nRUN --mount=type=secret,id=key wc -c </run/secrets/key >/length\n");
		this.shop.write("Dockerfile",
				"FROM busybox\nRUN --mount=type=secret,id=npm cat /run/secrets/npm | wc -c >/version\n");
		Path key = Files.writeString(this.folder.resolve("key"), "stored");
		this.shop.run("secret", "set", "-p", "shop", "KEY", "--file", key.toString());
		Dockermod deploy = Dockermod.run(node1, Map.of("NPM_TOKEN", "private-token"),
				this.shop.words("--from-checkout"));
		assertThat(deploy.status()).as(deploy.toString()).isZero();
		assertThat(deploy.out()).contains("'dockermod run broken' will fail").doesNotContain("'dockermod run task'");
		assertThat(this.shop.run("run", "-p", "shop", "task").strip()).isEqualTo("6");
		assertThat(version("web")).isEqualTo("13");
		assertThat(node1.send("GET", "/cluster/projects/shop/files").json().toString()).contains("NPM_TOKEN")
			.doesNotContain("private-token");
	}

	/** {@code DOCKERMOD_DEPLOYS} changes their number. */
	@Test
	@Tag("release-load")
	void deployFiftyTimesLeavesFiveImagesAndABoundedCache() throws IOException {
		breaks("restart", "node1", "--dockermod.compose.build-cache=4MB");
		awaitWhole();
		this.shop.write("compose.yaml",
				"services: {web: {build: {context: ., labels: [fifty=1], tags: ['shop-web:${COMMIT}']}, " + IDLE
						+ "}}");
		this.shop.write("Dockerfile", """
				FROM busybox AS build
				COPY version /
				RUN head -c 1000000 /dev/urandom >/large
				FROM busybox
				COPY --from=build /version /
				""");
		int count = Integer.parseInt(System.getenv().getOrDefault("DOCKERMOD_DEPLOYS", "50"));
		for (int commit = 1; commit <= count; commit++) {
			this.shop.write("version", UUID.randomUUID().toString());
			this.shop.write(".env", "COMMIT=" + commit);
			this.shop.deploy("--from-checkout");
		}
		Lab.NODES.forEach((host) -> await(30).untilAsserted(
				() -> assertThat(MoveLab.onDaemon(host, "images -q --filter label=fifty").lines().distinct()).as(host)
					.hasSizeLessThanOrEqualTo(5)));
		assertThat(lab.engine("node1")
			.get("/v1.44/system/df?type=build-cache")
			.json()
			.path("BuildCache")
			.valueStream()
			.filter((record) -> !record.path("Shared").asBoolean(false))
			.mapToLong((record) -> record.path("Size").asLong(0))
			.sum()).isBetween(1_000_000L, 4L << 20);
		this.shop.run("projects", "purge", "shop", "--yes");
		assertThat(docker("images", "-q", "--filter", "label=fifty")).isEmpty();
	}

	private void checkOut(String version) throws IOException {
		this.shop.write("Dockerfile", DOCKERFILE);
		this.shop.write("version", version);
	}

	private static String version(String service) {
		return docker("exec", "shop-" + service + "-1", "cat", "/version");
	}

}
