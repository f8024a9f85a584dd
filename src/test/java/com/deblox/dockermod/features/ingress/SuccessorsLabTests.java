package com.deblox.dockermod.features.ingress;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.features.ingress.sites.SiteCertificate;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.server.security.CertificateAuthority;
import com.deblox.dockermod.server.security.Pem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What serves goes on serving until its successor does.
 */
@Tag("release-variants")
class SuccessorsLabTests extends AbstractIngressLabTests {

	@Test
	void pathAndCertificatePassOnWithoutALostRequest() throws IOException {
		SiteCertificate own = IngressBeans.certificate(SiteCertificate.OWN, this.shop, Instant.now());
		String issuer = Pem.of(List.of(CertificateAuthority.forSites("test").certificate()));
		run("certificates", "add", Files.writeString(this.folder.resolve("chain"), own.chain() + issuer).toString(),
				Files.writeString(this.folder.resolve("key"), own.key()).toString());
		run("ingress", "add", "node1");
		String web = service("web", "", site(""));
		succeed(web);
		Visitor visitor = Visitor.trusting(issuer + Files.readString(lab.folder().resolve("acme-root.pem")));
		visitor.await(node1, this.shop, "/api/", "page of web");
		assertThat(visitor.failuresDuring(this.shop + "/api/", List.of(node1), () -> {
			succeed(web, service("api", "sleep 3;", site("/api")));
			visitor.await(node1, this.shop, "/api/", "page of api");
			succeed(web);
			run("certificates", "remove", this.shop);
			visitor().await(node1, this.shop, "/api/", "page of web");
		})).isEmpty();
	}

	@Test
	void ownProxyReturnsIfTheChangeToOursFails() {
		String ports = "ports: ['80:80']";
		// one service stays, because a deploy objects to the removal of all
		String db = service("db", "", "hostname: db");
		succeed(db, service("proxy", "", ports));
		assertThat(Dockermod.run(node1, "ingress", "add", "node1").err()).contains("port 80 is taken");
		assertThat(deployAll(db, service("proxy", "", ports + ", " + site(""))).toString())
			.contains("remove that from its ports", "Nothing has changed");
		assertThat(deploy("",
				(file) -> "{name: site, networks: {default: {labels: {dockermod.placement: spread}}}, services: {" + db
						+ ", " + service("web", "", site("")) + "}}")
			.toString()).contains("proxy cannot return", "Nothing has changed");
		assertThat(deployAll(db, service("web", "sleep 12; exit 1;", site(""))).toString())
			.contains("The sites have downtime", "The deploy is rolled back");
		await(30).ignoreExceptions().untilAsserted(() -> {
			try (Socket socket = Visitor.connect(node1, 80)) {
				assertThat(Visitor.get(socket, this.shop, "/")).contains("page of proxy");
			}
		});
		succeed(db, service("web", "", site("")));
		assertThat(Dockermod.run(node1, "rollback", "site").toString()).contains("dockermod ingress remove node1",
				"Nothing has changed");
		visitor().await(node1, this.shop, "/", "page of web");
	}

	@Test
	void planNamesAPortOfTheIngressAndALostProtection() throws IOException {
		run("ingress", "add", "node1");
		run("ingress", "add-middleware", "staff",
				Files.writeString(this.folder.resolve("staff.yaml"), "ipAllowList: {sourceRange: [192.0.2.0/24]}")
					.toString());
		UnaryOperator<String> tied = (file) -> file.replace("{V: one}", "[V=one, 'constraint:node==node1']")
			.replace("replicas: 2", "replicas: 1");
		assertThat(deploy("one", tied).status()).isZero();
		List<String> before = DeployLab.containers();
		assertThat(deploy("one", (file) -> tied.apply(file).replace("deploy: {replicas: 1}", "ports: ['443:443']"))
			.toString()).contains("publishes the port 443", "Nothing has changed");
		assertThat(lab.compose("node2", this.folder, "up", "-d").output()).contains("would publish the port 443");
		assertThat(DeployLab.containers()).isEqualTo(before);
		assertThat(deploy("one",
				(file) -> tied.apply(file)
					.replace("port: 80",
							"port: 80, dockermod.domain.admin: " + this.shop
									+ "/admin, dockermod.middlewares.admin: staff"))
			.out()).contains("behind staff").doesNotContain("loses");
		String loss = this.shop + "/admin loses its protection by staff, and will be open to everybody";
		List<String> guarded = DeployLab.containers();
		for (Dockermod refused : List.of(Dockermod.run(node1, "rollback", "site"), deploy("one", tied))) {
			assertThat(refused.status()).as(refused.toString()).isOne();
			assertThat(refused.err()).contains(loss, "--accept open-site");
		}
		assertThat(DeployLab.containers()).isEqualTo(guarded);
		assertThat(run("rollback", "site", "--accept", "open-site")).contains(loss);
	}

	private String site(String path) {
		return "labels: {dockermod.domain: " + this.shop + path + "}";
	}

	private static String service(String name, String first, String more) {
		return ("%s: {image: busybox, stop_signal: SIGKILL, expose: [80], environment: {V: %1$s}, command: [sh, -c, '%s %s'], "
				+ "healthcheck: {test: 'wget -qO- 127.0.0.1', interval: 1s, retries: 30}, %s}")
			.formatted(name, first, SERVER.replace("$", "$$"), more);
	}

	private void succeed(String... services) {
		Dockermod deploy = deployAll(services);
		assertThat(deploy.status()).as(deploy.toString()).isZero();
	}

	private Dockermod deployAll(String... services) {
		return deploy("", (file) -> "{name: site, services: {" + String.join(", ", services) + "}}");
	}

}
