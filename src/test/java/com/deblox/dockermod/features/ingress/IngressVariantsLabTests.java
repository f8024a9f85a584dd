package com.deblox.dockermod.features.ingress;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Tag("release-variants")
class IngressVariantsLabTests extends AbstractIngressLabTests {

	@Test
	void siteOutlivesRestartsOfNodesAndTheLossOfAHost() {
		Visitor visitor = spread();
		List<LabNode> hosts = List.of(node1, node2);
		long before = orders();
		assertThat(visitor.failuresDuring(this.shop, hosts, () -> {
			breaks("restart", "node1");
			awaitWhole();
		})).isEmpty();
		// a request that the dying host has accepted is lost
		assertThat(visitor.failuresDuring(this.shop, hosts, () -> {
			breaks("kill-host", "node3");
			await(60).until(() -> node1.stateOf("node3").equals("lost"));
		})).hasSizeLessThanOrEqualTo(hosts.size());
		breaks("kill-host", "node1");
		visitor.await(node2, this.shop, "/", "page of second");
		// a rebooted ingress host has the certificate without any other node
		breaks("stop", "node2");
		lab.run("start-host", "node1");
		await(60).ignoreExceptions()
			.untilAsserted(() -> assertThat(serial(node1, this.shop)).isEqualTo(serial(node2, this.shop)));
		lab.run("start", "node2");
		visitor.await(node1, this.shop, "/", "page of second");
		assertThat(orders()).isEqualTo(before);
	}

	@Test
	void updateAndDrainLoseNoRequestAndLeaveTheProxy() {
		Visitor visitor = spread();
		try {
			assertThat(visitor.failuresDuring(this.shop, List.of(node1, node2), () -> {
				run("update", "--keep-image", "--env", "V=newer", "third");
				run("nodes", "drain", "--stop", "node2");
				run("nodes", "drain", "--move", "node1");
			})).isEmpty();
			assertThat(visitor.get(node2, this.shop, "/")).contains("page of newer");
		}
		finally {
			run("nodes", "undrain", "node1");
			run("nodes", "undrain", "node2");
		}
	}

	private Visitor spread() {
		run("ingress", "add", "node1", "node2");
		OverlayLab.docker("network create --label " + OverlayLab.LABEL + " sites");
		serve("second", "node2", this.shop, "--expose 80 --network sites");
		serve("third", "node3", this.shop, "--expose 80 --network sites");
		Visitor visitor = visitor();
		for (LabNode host : List.of(node1, node2)) {
			visitor.await(host, this.shop, "/", "page of second");
			visitor.await(host, this.shop, "/", "page of third");
		}
		return visitor;
	}

	@Test
	void mistakesAreProblemsUntilTheyAreFixed() {
		OverlayLab.serve("old-proxy", "node1", "-p 80:80");
		Dockermod refused = Dockermod.run(node1, "ingress", "add", "node1");
		assertThat(refused.status()).isOne();
		assertThat(refused.err()).contains("port 80 is taken");
		OverlayLab.docker("rm -f old-proxy");
		point(this.shop, node3);
		serve("web", "node1", this.shop, "--expose 80");
		serve("wrong-port", "node1", this.shop + "/wrong", "--expose 81");
		serve("no-port", "node1", this.shop, "");
		serve("in-host", "node2", this.shop, "--network host --expose 8080");
		serve("rival", "node1", this.shop, "--expose 80 -l com.docker.compose.project=other");
		awaitProblem("the CA could not validate it", "at port 81", "it exposes no port", "no IPv4 address of its own",
				"web has the address");
		Dockermod added = Dockermod.run(node1, "ingress", "add", "node3");
		assertThat(added.status()).as(added.toString()).isEqualTo(4);
		assertThat(added.err()).contains("cannot reach " + this.shop);
		run("certificates", "renew", this.shop);
		Visitor visitor = visitor();
		visitor.await(node1, this.shop, "/", "page of web");
		assertThat(visitor.get(node1, this.shop, "/wrongly")).contains("404 Not Found");
		lab.engine("node1").remove("dockermod-ingress");
		OverlayLab.docker("stop web");
		visitor.await(node1, this.shop, "/", "HTTP/1.0 503");
		OverlayLab.docker("rm web");
		visitor.await(node1, this.shop, "/", "page of rival");
	}

	@Test
	void deployWithAWrongPortIsNoSuccess() throws IOException {
		run("ingress", "add", "node1");
		Path project = MoveLab.project(this.folder, "site",
				"services: {web: {image: busybox, command: httpd -f, stop_signal: SIGKILL, labels: {dockermod.port: 81, dockermod.domain: "
						+ this.shop + "}}}");
		Dockermod deploy = Dockermod.run(node1, "deploy", "--project-directory", project.toString());
		assertThat(deploy.status()).isNotZero();
		assertThat(deploy.toString()).contains("node1 cannot connect to it").doesNotContain("Site of");
	}

	@Test
	void deployIsRefusedWhileAProxyServesWithoutItsNode() {
		run("ingress", "add", "node1", "node3");
		// a replica on node3 would cause another refusal first
		run("nodes", "drain", "node3");
		deploy("one");
		run("nodes", "undrain", "node3");
		serve("plain", "node1", this.shop + "/api", "--expose 80");
		await(60).until(() -> run("domains").contains("plain"));
		breaks("stop", "node3");
		await(60).until(() -> node1.stateOf("node3").equals("lost"));
		assertThatThrownBy(() -> deploy("two")).hasMessageContaining("ingress host node3 is down");
		assertThat(Dockermod.run(node1, "update", "--keep-image", "--env", "V=two", "plain").toString())
			.contains("ingress host node3 is down");
	}

	@Test
	void ownWildcardCertificateNeedsNoOrderAlsoWithUserNamespaces() throws IOException {
		breaks("kill-host", "node3");
		lab.run("start-host", "node3", "--userns-remap");
		try {
			awaitWhole();
			lab.run("ingress");
			Path certificate = this.folder.resolve("certificate.pem");
			String key = this.folder.resolve("key.pem").toString();
			Lab.execute(List.of("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=own",
					"-addext", "subjectAltName=DNS:*." + this.zone, "-keyout", key, "-out", certificate.toString()));
			long before = orders();
			run("certificates", "add", certificate.toString(), key);
			run("ingress", "add", "node3");
			point(this.shop, node3);
			serve("web", "node3", this.shop, "--expose 80");
			Visitor.trusting(Files.readString(certificate)).await(node3, this.shop, "/", "page of web");
			assertThat(orders()).isEqualTo(before);
			run("certificates", "remove", "*." + this.zone);
			visitor().await(node3, this.shop, "/", "page of web");
		}
		finally {
			lab.run("kill-host", "node3");
			lab.run("start-host", "node3");
		}
	}

	@Test
	void missingDnsRecordCostsNoOrder() throws IOException {
		Path names = Files.writeString(this.folder.resolve("hosts"), "127.0.0.1 localhost node1\n");
		try {
			checkDnsIn(names);
			long before = orders();
			run("ingress", "add", "node1");
			serve("web", "node1", this.shop, "--expose 80");
			awaitProblem("certificate-needed", "it has no DNS record");
			assertThat(orders()).isEqualTo(before);
			Files.writeString(names, URI.create(node1.uri()).getHost() + " " + this.shop + "\n",
					StandardOpenOption.APPEND);
			visitor().await(node1, this.shop, "/", "page of web");
		}
		finally {
			lab.run("stop", "node1");
		}
	}

}
