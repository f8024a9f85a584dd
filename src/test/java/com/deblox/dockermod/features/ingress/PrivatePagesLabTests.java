package com.deblox.dockermod.features.ingress;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * No visitor gets the page of another container, or one that should have a password.
 */
@Tag("release-variants")
class PrivatePagesLabTests extends AbstractIngressLabTests {

	private static final String ADDRESS = "docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' ";

	@Test
	void composeRestartShowsNoOtherService() throws IOException {
		run("ingress", "add", "node1");
		Path project = MoveLab.project(this.folder, "site", """
				x-server: &server {image: busybox, stop_signal: SIGKILL, expose: [80], command: [sh, -c, '%s']}
				services:
				  web: {<<: *server, environment: {V: web}, labels: {dockermod.domain: %s}}
				  blog: {<<: *server, environment: {V: blog}, labels: {dockermod.domain: blog.%s}}
				  admin: {<<: *server, environment: {V: admin}}
				""".formatted(SERVER.replace("$", "$$"), this.shop, this.zone));
		run("deploy", "--project-directory", project.toString());
		Visitor visitor = visitor();
		visitor.await(node1, this.shop, "/", "page of web");
		assertThat(visitor.failuresDuring(this.shop, List.of(node1, node1, node1),
				(response) -> response.contains("page of web") || !response.contains("page of"), () -> {
					for (int i = 0; i < 5; i++) {
						OverlayLab.done(lab.compose("node1", project, "restart"));
						visitor.await(node1, this.shop, "/", "page of web");
					}
				}))
			.isEmpty();
	}

	@Test
	void staleRouteInAnOverlayReachesNobody() {
		run("ingress", "add", "node1", "node2");
		OverlayLab.docker("network create --label " + OverlayLab.LABEL + " sites");
		checkStaleRoute("node2", "sites", List.of(node1, node2));
	}

	@ParameterizedTest
	@ValueSource(strings = { "--old", "--userns-remap" })
	void staleRouteAtAnotherKindOfDaemonReachesNobody(String kind) {
		breaks("start-host", "node3", kind);
		try {
			awaitWhole();
			lab.run("ingress");
			run("ingress", "add", "node3");
			point(this.shop, node3);
			checkStaleRoute("node3", "bridge", List.of(node3));
		}
		finally {
			lab.run("kill-host", "node3");
			lab.run("start-host", "node3");
		}
	}

	/** Without its node, a host gives the address of a replica to another site. */
	private void checkStaleRoute(String node, String network, List<LabNode> proxies) {
		serve("web", node, this.shop, "--expose 80 --network " + network);
		serve("admin", node, "admin." + this.zone + ".internal", "--expose 80 --network " + network);
		Visitor visitor = visitor();
		proxies.forEach((proxy) -> visitor.await(proxy, this.shop, "/", "page of web"));
		assertThat(node1.send("GET", "/cluster/problems").text()).doesNotContain("a port of its own");
		breaks("kill", node);
		proxies.forEach((proxy) -> visitor.await(proxy, this.shop, "/", "page of web"));
		String address = atDaemon(node, ADDRESS + "web");
		String other = atDaemon(node, ADDRESS + "admin");
		atDaemon(node, "docker kill web admin && docker wait web admin");
		if (!network.equals("bridge")) {
			// in an overlay, a restart keeps the addresses
			atDaemon(node, ("docker network disconnect %1$s web && docker network disconnect %1$s admin && "
					+ "docker network connect --ip %2$s %1$s admin && docker network connect --ip %3$s %1$s web")
				.formatted(network, address, other));
		}
		atDaemon(node, "docker start admin && docker start web");
		assertThat(atDaemon(node, ADDRESS + "admin")).isEqualTo(address);
		for (LabNode proxy : proxies) {
			await(60).until(() -> OverlayLab.onHost(proxy.name(), "curl -sm 2 --noproxy '*' " + address + " || true")
				.equals("page of admin"));
			assertThat(visitor.get(proxy, this.shop, "/")).startsWith("HTTP/1.0 50");
		}
		lab.run("start", node);
		proxies.forEach((proxy) -> visitor.await(proxy, this.shop, "/", "page of web"));
	}

	private static String atDaemon(String node, String line) {
		return OverlayLab.onHost(node,
				"export DOCKER_HOST=" + lab.engine(node).uri().replace("http:", "tcp:") + "; " + line);
	}

	@Test
	void passwordInALabelOfTraefikIsNotDroppedInSilence() throws IOException {
		run("ingress", "add", "node1");
		String label = "traefik.http.middlewares.staff.basicauth.users";
		Path project = MoveLab.project(this.folder, "site",
				"services: {web: {image: busybox, command: httpd -f, stop_signal: SIGKILL, expose: [80], labels: {"
						+ label + ": 'ada:hash', dockermod.domain: " + this.shop + "}}}");
		Dockermod refused = Dockermod.run(node1, "deploy", "--project-directory", project.toString());
		assertThat(refused.status()).isNotZero();
		assertThat(refused.err()).contains("open to everybody", label, "Nothing has changed");
		assertThat(lab.compose("node1", project, "up", "-d").toString()).contains("open to everybody");
		awaitProblem("open to everybody", label);
		Dockermod warned = Dockermod.run(node1, "deploy", "--project-directory", project.toString());
		assertThat(warned.status()).as(warned.toString()).isZero();
		assertThat(warned.toString()).contains("open to everybody");
	}

}
