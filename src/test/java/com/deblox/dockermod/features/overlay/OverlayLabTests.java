package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.OverlayLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.lab.OverlayLab.LABEL;
import static com.deblox.dockermod.lab.OverlayLab.address;
import static com.deblox.dockermod.lab.OverlayLab.awaitPage;
import static com.deblox.dockermod.lab.OverlayLab.docker;
import static com.deblox.dockermod.lab.OverlayLab.done;
import static com.deblox.dockermod.lab.OverlayLab.in;
import static com.deblox.dockermod.lab.OverlayLab.resolve;
import static com.deblox.dockermod.lab.OverlayLab.serve;
import static com.deblox.dockermod.lab.OverlayLab.tried;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compose projects and plain containers in networks that span hosts.
 */
class OverlayLabTests extends LabTests {

	private static final String PROJECT = """
			x-server: &server
			  image: busybox
			  stop_signal: KILL
			  command: [sh, -c, "%s"]
			services:
			  web:
			    <<: *server
			    links: ["db:database"]
			  db:
			    <<: *server
			    hostname: db-host
			    volumes: ["data:/data"]
			    networks: {default: {aliases: [store]}}
			  proxy:
			    <<: *server
			    ports: ["18081:80"]
			volumes: {data: {}}
			networks:
			  default:
			    labels: {dockermod.placement: spread}
			""".formatted(OverlayLab.SERVE);

	@TempDir
	private Path folder;

	/** Other tests can leave networks of the same names. */
	@BeforeEach
	@AfterEach
	void clear() {
		OverlayLab.clear();
	}

	@Test
	void projectSpreadsAndItsServicesFindEachOther() throws IOException {
		Files.writeString(this.folder.resolve("compose.yaml"), PROJECT);
		compose("node2", "up -d --scale web=6");
		Map<String, String> hosts = hostsOfContainers();
		assertThat(hosts).containsEntry("wide-db-1", "node2").containsEntry("wide-proxy-1", "node2");
		List<String> replicas = hosts.keySet().stream().filter((name) -> name.contains("web")).toList();
		assertThat(replicas.stream().map(hosts::get)).hasSize(6).containsAll(Lab.NODES);
		List<String> addresses = replicas.stream().map(OverlayLab::address).toList();
		for (String web : replicas) {
			await(30).untilAsserted(() -> assertThat(resolve(hosts.getOrDefault(web, ""), web, "web"))
				.containsExactlyInAnyOrderElementsOf(addresses));
		}
		String web = replicas.stream().filter((name) -> "node3".equals(hosts.get(name))).findFirst().orElseThrow();
		for (String name : List.of("db", "store", "database", "wide-db-1", "db-host", "db.wide_default")) {
			awaitPage("node3", web, name, "db-host");
		}
		assertThat(done(in("node3", web, "wget -qO- http://db/large | wc -c"))).isEqualTo("3000000");
		assertThat(done(in("node3", web, "nslookup " + address("wide-db-1")))).contains("wide-db-1.wide_default");
		assertThat(docker("inspect wide-db-1")).contains("\"store\"").doesNotContain("dockermod-alias");
		assertThat(docker("network inspect wide_default")).contains(hosts.keySet()).doesNotContain("dockermod.overlay");
		assertThat(compose("node3", "up -d --scale web=6")).doesNotContain("Creat", "creat", "WARN", "warn");
		compose("node1", "up -d --scale web=6 --force-recreate --no-deps web");
		assertThat(hostsOfContainers()).isEqualTo(hosts);
		compose("node1", "down -v");
		Lab.NODES.forEach((node) -> assertThat(OverlayLab.remains(node)).isEmpty());
	}

	@Test
	void inspectWhenAContainerHasOutlivedTheLastOverlayShowsItsAlias() {
		docker("network create --label " + LABEL + " gone");
		docker("create --name left -e constraint:node==node1 --network gone --network-alias store busybox true");
		docker("network rm gone");
		assertThat(lab.engine("node1").get("/containers/left/json").text()).contains("store" + Aliases.SUFFIX);
		assertThat(docker("inspect left")).contains("\"store\"").doesNotContain(Aliases.SUFFIX);
	}

	@Test
	@Tag("release-variants")
	void anonymousVolumesKeepAServiceAwayFromHomeAndOlderClientsKeepMixedProjectsThere() throws IOException {
		String project = """
				services:
				  app: {image: busybox, stop_signal: KILL, command: sleep 1000, scale: 3, volumes: [/data] %s}
				networks: {default: {labels: {dockermod.placement: spread}}}
				""";
		Files.writeString(this.folder.resolve("compose.yaml"), project.formatted(""));
		done(lab.compose("node1", this.folder, "-p", "anon", "up", "-d"));
		Files.writeString(this.folder.resolve("compose.yaml"), project.formatted(", ports: ['18082:80']"));
		assertThat(lab.compose("node1", this.folder, "-p", "anon", "create", "app").output())
			.contains("--renew-anon-volumes");
		docker("network create --label com.docker.compose.project=anon local");
		// such a client names one network, and connects the others later
		String older = "env DOCKER_API_VERSION=1.41 docker run -d --stop-signal KILL -l com.docker.compose.project=anon ";
		done(Docker.other(lab.socket("node2"),
				(older + "--name one --network local busybox sleep 1000").split(" ", -1)));
		done(Docker.other(lab.socket("node2"),
				(older + "--name two --network anon_default busybox sleep 1000").split(" ", -1)));
		docker("network connect anon_default one");
		assertThat(hostsOfContainers()).containsEntry("one", "node1").containsEntry("two", "node1");
		await(30).until(() -> resolve("node1", "one", "app").size() >= 2);
	}

	@Test
	void networksAreIsolatedAsOnOneHost() {
		docker("network create --label " + LABEL + " one");
		docker("network create --label " + LABEL + " --internal two");
		docker("network create plain");
		serve("db1", "node2", "--network one --network-alias db");
		serve("db2", "node2", "--network two --network-alias db");
		serve("app1", "node3", "--network one");
		serve("app2", "node3", "--network two");
		serve("both", "node1", "--network one --network two");
		serve("alone", "node1", "--network plain --network-alias old");
		awaitPage("node3", "app1", "db", "db1");
		awaitPage("node3", "app2", "db", "db2");
		awaitPage("node1", "both", "db1", "db1");
		awaitPage("node1", "both", "db2", "db2");
		assertThat(resolve("node3", "app1", "db")).containsExactly(address("db1"));
		assertThat(resolve("node3", "app1", "db2")).isEmpty();
		assertThat(
				resolve("node3", "app1", "db2 " + docker("inspect -f {{.NetworkSettings.Networks.two.Gateway}} app2")))
			.isEmpty();
		assertThat(in("node3", "app1", "nc -w 1 " + address("db2") + " 80").exit()).isNotZero();
		assertThat(in("node1", "alone", "nc -w 1 " + address("db1") + " 80").exit()).isNotZero();
		assertThat(in("node3", "app1", "nc -w 5 " + node1.address() + " 8080 </dev/null").exit()).isZero();
		assertThat(in("node3", "app2", "nc -w 1 " + node1.address() + " 8080 </dev/null").exit()).isNotZero();
		JsonNode alone = lab.engine("node1").get("/containers/alone/json").json();
		assertThat(alone.at("/HostConfig/Dns")).isEmpty();
		assertThat(alone.at("/NetworkSettings/Networks/plain/Aliases/0").asString()).isEqualTo("old");
		assertThat(lab.engine("node1").get("/networks/plain").json().toString()).doesNotContain("mtu", "overlay");
	}

	@Test
	void namesFollowTheirContainersAndAddressesStayUnique() {
		docker("network create --label " + LABEL + " --subnet 10.50.0.0/24 --ipv6 net");
		serve("fixed", "node3", "--network net --ip 10.50.0.100");
		serve("client", "node2", "--network net");
		awaitPage("node2", "client", "fixed", "fixed");
		String address6 = docker("inspect -f {{.NetworkSettings.Networks.net.GlobalIPv6Address}} fixed");
		assertThat(in("node2", "client", "nslookup -type=aaaa fixed").output()).contains(address6);
		awaitPage("node2", "client", "[" + address6 + "]", "fixed");
		await(30).untilAsserted(() -> assertThat(
				tried("create --network net --ip 10.50.0.100 -e constraint:node==node2 busybox").output())
			.contains("is in use: a container on node3 has it"));
		assertThat(tried("create --network net --ip 10.50.0.9 -e constraint:node==node2 busybox").output())
			.contains("its address 10.50.0.9 belongs to node1");
		serve("late", "node1", "--network bridge");
		docker("network connect --alias joined net late");
		awaitPage("node2", "client", "joined", "late");
		docker("rename fixed renamed");
		awaitPage("node2", "client", "renamed", "fixed");
		docker("network disconnect net late");
		docker("stop renamed");
		await(30).until(() -> resolve("node2", "client", "joined").isEmpty()
				&& resolve("node2", "client", "renamed").isEmpty());
	}

	@Test
	void userHasAnOverlayAndCannotChooseItsAddresses() {
		Person ann = Person.of(node1, this.folder, "ann", "user");
		done(ann.docker(node2, "network", "create", "--label", LABEL, "--label", "dockermod.overlay={}", "hers"));
		assertThat(ann.docker(node2, "network", "create", "--label", LABEL, "--subnet", "10.51.0.0/24", "other").exit())
			.isNotZero();
		done(ann.docker(node1, "run", "-d", "--name", "server", "-h", "server", "--network", "hers", "--network-alias",
				"api", "-e", "constraint:node==node1", "busybox", "sh", "-c", OverlayLab.SERVE));
		// the first query of a new container must get its answer
		assertThat(done(ann.docker(node1, "run", "--rm", "--network", "hers", "-e", "constraint:node==node3", "busybox",
				"nslookup", "-type=a", "api")))
			.contains(address("server"));
	}

	private String compose(String node, String words) {
		return done(lab.compose(node, this.folder, ("-p wide " + words).split(" ", -1)));
	}

	private static Map<String, String> hostsOfContainers() {
		return docker("inspect -f {{.Name}}={{.Node.Name}} " + docker("ps -q").replace('\n', ' ')).lines()
			.map((line) -> line.substring(1).split("=", -1))
			.collect(Collectors.toMap((pair) -> pair[0], (pair) -> pair[1]));
	}

}
