package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.FailoverLab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.deblox.dockermod.lab.OverlayLab.LABEL;
import static com.deblox.dockermod.lab.OverlayLab.address;
import static com.deblox.dockermod.lab.OverlayLab.awaitPage;
import static com.deblox.dockermod.lab.OverlayLab.docker;
import static com.deblox.dockermod.lab.OverlayLab.done;
import static com.deblox.dockermod.lab.OverlayLab.in;
import static com.deblox.dockermod.lab.OverlayLab.serve;
import static com.deblox.dockermod.lab.OverlayLab.tried;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The containers of spread networks keep their addresses, which never count as fixed.
 */
@Tag("release-variants")
class AddressLabTests extends LabTests {

	private final DeployLab shop;

	AddressLabTests(@TempDir Path folder) {
		this.shop = new DeployLab(folder.resolve("shop"), node1);
	}

	@BeforeEach
	void clear() {
		OverlayLab.clear();
	}

	@AfterEach
	void clean() {
		repair();
		FailoverLab.clear();
		this.shop.clean();
	}

	@Test
	void replicaThatStopsFirstGetsTheAddressesOfItsPredecessor() throws IOException {
		write("1", "stop-first");
		compose("up", "-d");
		String first = address("shop-web-1");
		assertThat(MoveLab.inspect("node1", "shop-web-1").findValuesAsString("IPv4Address")).hasSize(2);
		assertThat(docker("inspect shop-web-1")).doesNotContain("IPv4Address", "dockermod.address");
		for (String list : List.of("/containers/json", "/system/df")) {
			assertThat(node2.send("GET", list).json().toString()).contains("shop-web-1").doesNotContain("IPv4Address");
		}
		assertThat(compose("up", "-d")).doesNotContain("Creat", "creat");
		compose("up", "-d", "--force-recreate");
		assertThat(address("shop-web-1")).isEqualTo(first);
		this.shop.run("update", "--keep-image", "-e", "V=2", "shop-web-1");
		assertThat(address("shop-web-1")).isEqualTo(first);
		compose("down");

		this.shop.deploy();
		first = address("shop-web-1");
		write("3", "stop-first");
		this.shop.deploy();
		assertThat(address("shop-web-1")).isEqualTo(first);
		write("bad", "stop-first");
		assertThat(this.shop.tryDeploy().status()).isEqualTo(1);
		awaitPage("node1", "shop-web-1", "web", "3");
		assertThat(address("shop-web-1")).isEqualTo(first);

		write("4", "start-first");
		this.shop.deploy();
		assertThat(address("shop-web-1")).isNotEqualTo(first);
		write("5", "start-first");
		this.shop.deploy();
		assertThat(address("shop-web-1")).as("the service's former addresses").isEqualTo(first);
	}

	@Test
	void addressesOutlastRestartsAndTieNoContainerToItsHost() {
		docker("network create --label " + LABEL + " net");
		serve("client", "node1", "--network net");
		List<String> names = List.of("one", "two", "three");
		serve("gone", "node3", "--network net");
		names.forEach((name) -> serve(name, "node3", "--network net --restart always"));
		docker("rm -f gone");
		Map<String, String> before = addressesOnNode3(names);
		awaitPage("node1", "client", "two", "two");
		docker("restart two");
		assertThat(addressesOnNode3(names)).isEqualTo(before);
		// Docker 28 gives it a new MAC address, while the client still has the old one
		String ping = "ping -c 1 -W 3 " + before.get("two");
		done(in("node1", "client", ping));
		lab.run("restart-engine", "node3");
		FailoverLab.await(60).untilAsserted(() -> assertThat(addressesOnNode3(names)).isEqualTo(before));
		done(in("node1", "client", ping));
		awaitWhole();

		for (String name : List.of("mover", "wanderer")) {
			serve(name, "~node3", "--network net -e " + FailoverLab.SIMPLE);
			assertThat(MoveLab.hostOf(name)).isEqualTo("node3");
		}
		this.shop.run("move", "mover", "node2");
		awaitPage("node1", "client", "mover", "mover");
		breaks("kill-host", "node3");
		FailoverLab.await(90)
			.until(() -> Stream.of("node1", "node2").anyMatch((host) -> MoveLab.containers(host).contains("wanderer")));
		awaitPage("node1", "client", "wanderer", "wanderer");
		lab.run("start-host", "node3", "--no-node");
		FailoverLab.await(60).untilAsserted(() -> assertThat(addressesOnNode3(names)).isEqualTo(before));
	}

	@Test
	void doctorNamesAContainerWithoutALastingAddressAndItsCommandGivesItOne() {
		docker("network create --label " + LABEL + " net");
		serve("new", "node1", "--network net");
		MoveLab.run("node1", "older", "--network net", MoveLab.IDLE);
		await(30).untilAsserted(() -> assertThat(Dockermod.run(node2, "doctor").out()).contains(
				"HINT     On node1, the container older has no lasting address",
				"'dockermod update --keep-image older'"));
		assertThat(node2.send("GET", "/cluster/doctor").json().path("findings").toString()).doesNotContain("lasting");
		this.shop.run("update", "--keep-image", "older");
		assertThat(Dockermod.run(node2, "doctor").out()).doesNotContain("lasting");
	}

	@Test
	void smallShareServesManyRunsAndAFixedAddressAndNamesTheRemedyWhenItIsFull() throws IOException {
		docker("network create --label " + LABEL + " --subnet 10.52.0.0/24 --aux-address printer=10.52.0.13 net");
		String options = " --network net -e constraint:node==node1 --stop-signal KILL ";
		String oneOff = "-l com.docker.compose.oneoff=True";
		atOnce(14, (i) -> docker("create" + options + oneOff + " --name run" + i + " busybox sleep 1000"));
		docker("create --name early" + options + "busybox sleep 1000");
		docker("create --name fixed --ip 10.52.0.14" + options + "busybox sleep 1000");
		docker("start early fixed");
		assertThat(address("early")).isEqualTo("10.52.0.12");
		assertThat(docker("inspect fixed")).contains("\"IPv4Address\": \"10.52.0.14\"");
		assertThat(tried("create --ip 10.52.0.12" + options + "busybox").output())
			.contains("the container early has it");

		List<String> ids = atOnce(10, (i) -> docker("run -d" + options + "busybox sleep 1000"));
		assertThat(ids.stream().map(OverlayLab::address)).doesNotHaveDuplicates();
		await(30).until(() -> {
			// Docker can also give out the last address of a share
			return Stream.of("run0", "run1")
				.anyMatch((name) -> tried("start " + name).output().contains("create the network with a wider subnet"));
		});
		docker("stop early");
		assertThat(tried("create" + options + "busybox").output()).contains("has no free address",
				"remove stopped containers");
		docker("rm -f early run0");
		docker("create" + options + "busybox");
	}

	@Test
	void hostGatewayKeepsAServiceAtHomeAndAReplicaThatRunsElsewhereGetsAWarning() throws IOException {
		String file = """
				services:
				  web:
				    WEB
				    environment: [V=%s]
				    deploy: {replicas: 3}
				    extra_hosts: ['host.docker.internal:%s']
				networks: {default: {labels: {dockermod.placement: spread}}}
				""";
		List<String> names = List.of("shop-web-1", "shop-web-2", "shop-web-3");
		this.shop.write("compose.yaml", file.formatted("1", "192.0.2.7"));
		this.shop.deploy();
		assertThat(names).map(MoveLab::hostOf).contains("node2", "node3");
		this.shop.write("compose.yaml", file.formatted("2", "host-gateway"));
		assertThat(this.shop.tryDeploy().toString()).doesNotContain("own host");
		assertThat(names).map(MoveLab::hostOf).containsOnly("node1");
		assertThat(Dockermod.run(node1, "problems").out()).doesNotContain("runs only on");

		assertThat(Dockermod.run(node1, "move", "shop-web-2", "node2").toString())
			.contains("host-gateway, which leads to node2");
		this.shop.write("compose.yaml", file.formatted("3", "host-gateway"));
		Dockermod deploy = this.shop.tryDeploy();
		assertThat(deploy.status()).as(deploy.toString()).isZero();
		assertThat(deploy.toString()).contains("shop-web-2 runs on node2", "dockermod move NAME node1");
		assertThat(names).map(MoveLab::hostOf).containsExactly("node1", "node2", "node1");
	}

	@Test
	void runningProjectWithHighFixedAddressesGetsTheLabelOrIsRefusedBeforeItStops() throws IOException {
		// node2 and node3 would choose the shares of these two addresses first
		String file = """
				services:
				  web:
				    WEB
				    environment: [V=web]
				    deploy: {replicas: 3}
				  db:
				    WEB
				    environment: [V=db]
				    depends_on: [web]
				    volumes: ['data:/data']
				    networks: {default: {ipv4_address: %s}}
				  cache:
				    WEB
				    environment: [V=cache]
				    depends_on: [web]
				    volumes: ['data:/data']
				    networks: {default: {ipv4_address: 172.29.1.215}}
				volumes: {data: {}}
				networks:
				  default: {labels: {%s}, ipam: {config: [{subnet: 172.29.1.0/24%s}]}}
				""";
		String label = "dockermod.placement: spread";
		this.shop.write("compose.yaml", file.formatted("172.29.1.230", "", ""));
		this.shop.deploy();
		List<String> running = DeployLab.containers();
		this.shop.write("compose.yaml", file.formatted("172.29.1.230", label, ", gateway: 172.29.1.254"));
		assertThat(this.shop.tryDeploy().toString()).contains("remove the gateway 172.29.1.254");
		assertThat(DeployLab.containers()).isEqualTo(running);

		this.shop.write("compose.yaml", file.formatted("172.29.1.230", label, ""));
		this.shop.deploy();
		assertThat(address("shop-db-1")).isEqualTo("172.29.1.230");
		String away = Stream.of("shop-web-1", "shop-web-2", "shop-web-3")
			.filter((name) -> !MoveLab.hostOf(name).equals("node1"))
			.findFirst()
			.orElseThrow();
		awaitPage(MoveLab.hostOf(away), away, "172.29.1.230", "db");
		awaitPage(MoveLab.hostOf(away), away, "172.29.1.215", "cache");

		running = DeployLab.containers();
		this.shop.write("compose.yaml", file.formatted(address(away), label, ""));
		assertThat(this.shop.tryDeploy().toString()).contains("its volume shop_data is on node1", "ip_range");
		assertThat(DeployLab.containers()).isEqualTo(running);
	}

	private void write(String version, String order) throws IOException {
		this.shop.write("compose.yaml", """
				services:
				  web:
				    WEB
				    environment: [V=%s, 'constraint:node==node1']
				    deploy: {update_config: {order: %s}}
				    networks: [default, back]
				networks:
				  default: {labels: {dockermod.placement: spread}}
				  back: {labels: {dockermod.placement: spread}}
				""".formatted(version, order));
	}

	private String compose(String... words) {
		return done(lab.compose("node1", this.shop.folder(), words));
	}

	private static Map<String, String> addressesOnNode3(List<String> names) {
		return names.stream()
			.collect(Collectors.toMap((name) -> name,
					(name) -> MoveLab.inspect("node3", name)
						.at("/NetworkSettings/Networks/net/IPAddress")
						.asString("")));
	}

}
