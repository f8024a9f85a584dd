package com.deblox.dockermod.features.ingress;

import java.util.List;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the changes that would take a working site down.
 */
@Tag("release-variants")
class IngressChangesLabTests extends AbstractIngressLabTests {

	@Test
	void wrongPortIsRolledBackAndNeitherItNorARenameLosesARequest() {
		run("ingress", "add", "node1", "node2");
		deploy("one");
		Visitor visitor = visitor();
		List<LabNode> hosts = List.of(node1, node2);
		hosts.forEach((host) -> visitor.await(host, this.shop, "/", "page of one"));
		assertThat(visitor.failuresDuring(this.shop, hosts, () -> {
			Dockermod wrong = deploy("two", (file) -> file.replace("port: 80", "port: 8080"));
			assertThat(wrong.status()).isOne();
			assertThat(wrong.toString()).contains("node1, node2 cannot connect to it", "The deploy is rolled back")
				.doesNotContain("Stopping the old one");
			Dockermod renamed = deploy("three", (file) -> file.replace("web:", "front:"));
			assertThat(renamed.err()).contains("would remove all services", "Nothing has changed");
			run("deploy", "--project-directory", this.folder.toString(), "--force");
		})).isEmpty();
		assertThat(visitor.get(node2, this.shop, "/")).contains("page of three");
		await(30).untilAsserted(() -> assertThat(run("domains")).containsPattern(" site/front +2/2"));
	}

	@Test
	void updateAndMoveKeepASiteWithinReach() {
		run("ingress", "add", "node1");
		OverlayLab.done(lab.docker("node1", "run", "-d", "--name", "web", "--stop-signal", "KILL", "-e", "AT=80", "-e",
				"constraint:node==node1", "--expose", "80", "-l", "dockermod.domain=" + this.shop, "busybox", "sh",
				"-c", SERVER + " -p $AT"));
		Visitor visitor = visitor();
		visitor.await(node1, this.shop, "/", "page of");
		await(30).untilAsserted(() -> assertThat(run("domains")).contains("1/1"));
		Dockermod move = Dockermod.run(node1, "move", "web", "node3");
		assertThat(move.status()).isOne();
		assertThat(move.err()).contains("No ingress host would reach " + this.shop);
		Dockermod update = Dockermod.run(node1, "update", "--keep-image", "--env", "AT=127.0.0.1:80", "web");
		assertThat(update.status()).isNotZero();
		assertThat(update.toString()).contains("gets no requests, so the old one is back");
		visitor.await(node1, this.shop, "/", "page of");
		assertThat(lab
			.docker("node1", "create", "-p", "443:80", "-e", "constraint:node!=node2", "-l",
					"dockermod.domain=https://a.test", "--name", "ports", "busybox", "true")
			.toString()).contains("is no domain");
		assertThat(lab.engine("node3").get("/containers/ports/json").status()).isEqualTo(200);
		assertThat(lab.docker("node1", "run", "-d", "-p", "80:80", "-e", "constraint:node==node1", "busybox", "true")
			.toString()).contains("This is an ingress host");
	}

	@Test
	void proxyFollowsItsTagUnlessTheNewImageFails() {
		run("ingress", "add", "node1");
		serve("web", "node1", this.shop, "--expose 80");
		Visitor visitor = visitor();
		visitor.await(node1, this.shop, "/", "page of web");
		String first = proxy();
		atDaemon("tag traefik:v3.7 good");
		try {
			atDaemon("tag busybox traefik:v3.7");
			awaitProblem("keeps its former proxy", "dockermod.ingress.image");
			visitor.await(node1, this.shop, "/", "page of web");
			assertThat(proxy()).isEqualTo(first);
			atDaemon("create --name patch good");
			String patched = atDaemon("commit patch traefik:v3.7");
			await(60).ignoreExceptions()
				.until(() -> atDaemon("inspect -f {{.Image}} dockermod-ingress").equals(patched));
			visitor.await(node1, this.shop, "/", "page of web");
			await(30).untilAsserted(() -> assertThat(run("ingress")).doesNotContain("former proxy"));
		}
		finally {
			atDaemon("tag good traefik:v3.7");
			atDaemon("rmi good");
		}
	}

	private static String proxy() {
		return atDaemon("inspect -f {{.Id}} dockermod-ingress");
	}

	private static String atDaemon(String words) {
		return Lab
			.execute(List.of(("docker -H unix://" + lab.engineSocket("node1").replace("unix://", "") + " " + words)
				.split(" ", -1)))
			.strip();
	}

}
