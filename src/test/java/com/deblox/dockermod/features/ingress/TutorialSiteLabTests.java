package com.deblox.dockermod.features.ingress;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.docs.Page;
import com.deblox.dockermod.docs.PageRun;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Deploys the site of {@code docs/start/tutorial.md}, signs in to it with a browser, and
 * cleans up. {@code InstallLabTests} follows the other steps on new servers.
 */
@Tag("release-variants")
class TutorialSiteLabTests extends AbstractIngressLabTests {

	private static final Path MODULES = Path.of("target/clients/page/node_modules").toAbsolutePath();

	private static final Path BROWSER = Path.of("src/test/resources/clients/page/tutorial.mjs").toAbsolutePath();

	private final Page page = Page.read(Path.of("docs/start/tutorial.md"));

	@Test
	void readerSignsInWithABrowserAndTheCleanUpLeavesNothing() throws Exception {
		assumeTrue(Files.exists(MODULES), "The browser needs npm");
		String images = lab.standIns("postgres", "miniflux");
		atOnce(Lab.NODES.size(), (i) -> Lab.execute(
				List.of("docker", "-H", lab.engineSocket(Lab.NODES.get(i)), "load", "--quiet", "--input", images)));
		run("ingress", "add", "node1");
		assertThat(String.join("\n", this.page.lines())).contains("`/etc/hosts`", "Open `https://reader.internal`",
				"Sign in as `admin`", "`dockermod secret export PASSWORD`");
		Page.Fence site = fenceWith("site() {");
		Page.Fence context = commands(1, """
				docker context create production --docker host=unix:///run/dockermod/docker.sock
				export DOCKER_CONTEXT=production
				""");
		Page.Fence browser = commands(site.line() + 1, """
				echo %s reader.internal >>/etc/hosts
				PASSWORD=$(dockermod secret export PASSWORD) NODE_PATH=%s node %s https://reader.internal
				""".formatted(node1.address(), MODULES, BROWSER));
		Page.Fence gone = commands(this.page.lines().size(), """
				[[ ! -e ~/reader && $(docker context ls -q) == default ]]
				""");
		new PageRun(this.page, 600, Path.of("script/cluster").toAbsolutePath().toString(), "shell", "node1")
			.run(List.of(context, fenceWith("mkdir ~/reader"), fenceWith("secret set"), site, browser,
					fenceWith("purge reader"), gone));
		for (String list : List.of("/containers/json?all=true", "/volumes", "/networks", "/secrets",
				"/cluster/projects", "/cluster/domains")) {
			await(30).untilAsserted(() -> assertThat(node1.send("GET", list).text()).doesNotContain("reader"));
		}
	}

	private Page.Fence fenceWith(String text) {
		return Stream.concat(this.page.commands("servers").stream(), this.page.fences().stream())
			.filter((fence) -> fence.content().contains(text))
			.findFirst()
			.orElseThrow();
	}

	private static Page.Fence commands(int line, String script) {
		return new Page.Fence(line, "sh", "lab", List.of(), "", script.lines().toList());
	}

	/** Other classes compare the lists of images. */
	@AfterEach
	void removeProjectAndImages() {
		Dockermod.run(node1, "projects", "purge", "reader", "--volumes", "--yes");
		lab.docker("node1", "rmi", "postgres:17-alpine", "miniflux/miniflux:2.2.6", "miniflux/miniflux:2.2.7");
	}

}
