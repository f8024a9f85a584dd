package com.deblox.dockermod.docs;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The pages' commands, run as they are printed: on a host of the cluster, or in a clone
 * of the repository whose cluster is up.
 */
class DocsLabTests extends LabTests {

	private static final int PAGE_SECONDS = 240;

	/** A host's name that is not a part of an address or of a certificate. */
	private static final Pattern NODE_NAME = Pattern.compile("(?<![@:])host-([abc])(?![\\w:])");

	/** The tags of each stand-in. */
	private static final Map<String, List<String>> STAND_INS = Map.of("nginx",
			List.of("nginx:1.28-alpine", "nginx:1.29-alpine", "nginx:latest"), "postgres",
			List.of("postgres:17-alpine"), "mariadb", List.of("mariadb:11"));

	/**
	 * The commands that {@code script/test} runs before and after these tests, and that
	 * script itself. The measurements and the demo run separately.
	 */
	private static final Set<String> DONE_BESIDES = Set.of("./mvnw", "script/test", "script/bench",
			"export DOCKERMOD_LAB", "script/cluster down", "script/cluster demo", "script/site", "script/package");

	private static final Set<String> loaded = new HashSet<>();

	private static void loadStandIns(Page page) {
		for (String name : STAND_INS.keySet()) {
			if (page.fences().stream().flatMap((fence) -> fence.text().stream()).anyMatch((line) -> line.contains(name))
					&& loaded.add(name)) {
				String archive = lab.standIns(name);
				atOnce(Lab.NODES.size(), (i) -> Lab.execute(List.of("docker", "-H", lab.engineSocket(Lab.NODES.get(i)),
						"load", "--quiet", "--input", archive)));
			}
		}
	}

	/** Other classes compare the lists of images. */
	@AfterAll
	static void removeStandIns() {
		for (String image : loaded.stream()
			.flatMap((name) -> STAND_INS.getOrDefault(name, List.of()).stream())
			.toList()) {
			Docker removal = lab.docker("node1", "rmi", image);
			assertThat(removal.exit()).as(removal.output()).isZero();
		}
	}

	@AfterEach
	void clean() {
		node1.send("POST", "/cluster/backups/nightly?expected=false");
		removeContainers();
		lab.docker("node1", "network", "prune", "-f");
		MoveLab.removeTools();
		// several pages deploy projects of the same name
		for (JsonNode project : node1.send("GET", "/cluster/projects").json().path("projects")) {
			String files = "/cluster/projects/" + project.path("name").asString() + "/files?node="
					+ project.path("dockerInstance").asString();
			await(30).until(() -> node1.send("DELETE", files).status() == 204);
		}
		forgetProjects();
		lab.docker("node1", "volume", "prune", "-af");
		for (LabNode node : lab.nodes()) {
			node1.send("POST", "/cluster/nodes/" + node.name() + "/undrain");
			node1.send("POST", "/cluster/nodes/" + node.name() + "/register");
		}
	}

	static Stream<Page> commandsOfHostPagesSucceed() {
		return Page.run("lab").filter(DocsLabTests::isMain);
	}

	static Stream<Page> commandsOfFurtherHostPagesSucceed() {
		return Page.run("lab").filter((page) -> !isMain(page));
	}

	/** The other pages repeat the paths of their features' own tests. */
	private static boolean isMain(Page page) {
		return Stream.of("try.md", "api.md", "docker.md").anyMatch(page.path()::endsWith);
	}

	@ParameterizedTest
	@MethodSource
	@Tag("release-variants")
	void commandsOfFurtherHostPagesSucceed(Page page) throws Exception {
		commandsOfHostPagesSucceed(page);
	}

	@ParameterizedTest
	@MethodSource
	@Tag("release-variants")
	void commandsOfHostPagesSucceed(Page page) throws Exception {
		assumeTrue(page.isSelected(), "DOCKERMOD_PAGES names other pages");
		assumeTrue(!page.path().endsWith("web-ui.md") || Lab.hasLandlock());
		loadStandIns(page);
		if (Files.readString(page.path()).contains("\ndockermod doctor")) {
			endProblems();
		}
		// That page shows a project without a backup, and those of other tests outlive
		// their projects.
		String shop = page.path().endsWith("guides/deploy.md") ? "mart" : "shop";
		new PageRun(page, PAGE_SECONDS, Path.of("script/cluster").toAbsolutePath().toString(), "shell", "node1")
			.as((line) -> withLabNodes(withLabImages(line)).replace("shop", shop))
			.readAs((printed) -> printed.replace(shop, "shop"))
			.run(page.commands("lab"));
	}

	/** The lab has only one version of PostgreSQL. */
	private static String withLabImages(String line) {
		return line.replace("postgres:16-alpine", "postgres:17-alpine");
	}

	/** In the pages a node has the name of its host, but in the lab it has a number. */
	private static String withLabNodes(String line) {
		return NODE_NAME.matcher(line).replaceAll((name) -> "node" + ("abc".indexOf(name.group(1)) + 1));
	}

	static Stream<Page> commandsOfClonePagesSucceed() {
		return Page.run("clone");
	}

	/** The documentation uses the addresses of the default lab. */
	@ParameterizedTest
	@MethodSource
	void commandsOfClonePagesSucceed(Page page) throws Exception {
		assumeTrue(page.isSelected(), "DOCKERMOD_PAGES names other pages");
		breaks("env");
		new PageRun(page, PAGE_SECONDS).as(DocsLabTests::inThisLab).run(page.commands("clone"));
	}

	private static String inThisLab(String line) {
		if (DONE_BESIDES.stream().anyMatch(line::startsWith)) {
			return PageRun.SKIPPED;
		}
		String subnet = node1.uri().replaceAll("http://(.*)\\.11:8080", "$1");
		return line.replace("10.77.0", subnet)
			.replace("/var/tmp/dm-lab", lab.socket("node1").replaceAll("unix://(.*)/node1/.*", "$1"));
	}

}
