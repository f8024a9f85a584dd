package com.deblox.dockermod.features.proxies;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.deblox.dockermod.lab.OverlayLab.docker;
import static com.deblox.dockermod.lab.OverlayLab.done;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A site behind an nginx that looks its servers up only once, while their addresses
 * change.
 */
class ProxyLabTests extends LabTests {

	private static final String SPREAD = "networks: {default: {labels: {dockermod.placement: spread}}}";

	private static final String NGINX = """
			user root; events {} http { access_log off; proxy_connect_timeout 2s; proxy_next_upstream off;
			server { listen 80; location / { proxy_pass http://app/; } location /admin/ { proxy_pass http://admin/; } } }""";

	/** The promised time, and some more for a busy machine. */
	private static final int SECONDS = 20;

	private final DeployLab shop;

	ProxyLabTests(@TempDir Path folder) {
		this.shop = new DeployLab(folder.resolve("shop"), node1);
	}

	@BeforeAll
	static void loadImages() {
		MoveLab.onDaemon("node1", "load --quiet --input", lab.standIns("nginx"));
	}

	@AfterEach
	void clean() {
		repair();
		this.shop.clean();
		MoveLab.clear();
	}

	@Test
	void nginxFollowsAMoveAlsoWhileAnotherOfItsServicesIsStopped() throws IOException {
		deploy("", SPREAD);
		String address = OverlayLab.address("shop-app-1");
		docker("stop shop-admin-1");
		this.shop.run("move", "shop-app-1", MoveLab.after(MoveLab.hostOf("shop-app-1")));
		assertThat(OverlayLab.address("shop-app-1")).isNotEqualTo(address);
		awaitPage("/", "app");
		docker("start shop-admin-1");
		awaitPage("/admin/", "admin");
		assertThat(problems()).doesNotContain("stale-proxy");
	}

	@Test
	@Tag("release-variants")
	void drainAndUpdateLoseNoRequest() throws IOException {
		deploy("deploy: {replicas: 3}", SPREAD);
		List<String> pages = new CopyOnWriteArrayList<>();
		AtomicBoolean isOver = new AtomicBoolean();
		CompletableFuture<Void> visitor = CompletableFuture.runAsync(() -> {
			while (!isOver.get()) {
				pages.add(page("/"));
				LockSupport.parkNanos(Duration.ofMillis(30).toNanos());
			}
		}, Thread::startVirtualThread);
		try {
			this.shop.run("nodes", "drain", "node3", "--move");
			this.shop.run("update", "--keep-image", "--env", "A=1", "shop-app-1");
			int before = pages.size();
			await(60).until(() -> pages.size() > before + 30);
		}
		finally {
			isOver.set(true);
			this.shop.run("nodes", "undrain", "node3");
		}
		visitor.join();
		assertThat(pages).containsOnly("app");
	}

	@Test
	@Tag("release-outages")
	void nginxFollowsAFailoverAndGetsNoOtherServiceAfterAReboot() throws IOException {
		deploy("labels: {dockermod.failover: on-node-failure-or-split}", SPREAD);
		for (String name : List.of("shop-app-1", "shop-admin-1")) {
			if (!MoveLab.hostOf(name).equals("node3")) {
				this.shop.run("move", name, "node3");
			}
		}
		awaitPage("/", "app");
		awaitPage("/admin/", "admin");
		breaks("kill-host", "node3");
		await(180).until(() -> page("/").equals("app"));
		repair();
		await(60).until(() -> page("/admin/"), (page) -> page.equals("admin") || page.equals("app"));
		assertThat(List.of(page("/"), page("/admin/"))).containsExactly("app", "admin");
	}

	@Test
	@Tag("release-outages")
	void nginxFollowsWhatHasChangedWhileItsNodeWasDown() throws IOException {
		deploy("", SPREAD);
		OverlayLab.serve("spare", "node3", "--network shop_default");
		OverlayLab.awaitPage("node1", "shop-proxy-1", "spare", "spare");
		String host = MoveLab.hostOf("shop-app-1");
		breaks("kill", "node1");
		done(Docker.run(lab.engineSocket(host), null, "rm", "-f", "shop-app-1"));
		done(lab.docker("node3", "run", "-d", "--name", "next", "-h", "next", "--stop-signal", "KILL", "-e",
				"constraint:node==node3", "-l", Labels.PROJECT + "=shop", "--network", "name=shop_default,alias=app",
				"busybox", "sh", "-c", OverlayLab.SERVE));
		repair();
		awaitPage("/", "next");
	}

	@Test
	@Tag("release-variants")
	void nginxInASingleHostNetworkFollowsItsService() throws IOException {
		deploy("", "");
		docker("stop shop-app-1");
		OverlayLab.serve("usurper", "node1", "--network shop_default");
		docker("start shop-app-1");
		awaitPage("/", "app");
	}

	@Test
	@Tag("release-variants")
	void proxiesOfOtherProjectsAreProblemsUntilTheirRemedyIsFollowed() throws IOException {
		deploy("", SPREAD);
		String dynamic = "user root; events {} http { resolver 127.0.0.11; server { set $a app; "
				+ "location / { proxy_pass http://$a; } } }";
		for (String name : List.of("edge", "dynamic")) {
			this.shop.write(name, name.equals("edge") ? NGINX : dynamic);
			docker("run -d --name " + name + " --network shop_default -e constraint:node==node1 -v "
					+ this.shop.folder().resolve(name) + ":/etc/nginx/nginx.conf nginx:1.29-alpine");
			OverlayLab.awaitPage("node1", "shop-proxy-1", name, "app");
		}
		this.shop.run("move", "shop-app-1", MoveLab.after(MoveLab.hostOf("shop-app-1")));
		String remedy = "docker exec edge nginx -s reload";
		await(60).untilAsserted(() -> assertThat(problems()).containsOnlyOnce("stale-proxy").contains(remedy));
		assertThat(Dockermod.run(node2, "doctor").out()).contains("edge on node1 sends requests to old addresses");
		docker(remedy.substring("docker ".length()));
		OverlayLab.awaitPage("node1", "shop-proxy-1", "edge", "app");
		await(60).untilAsserted(() -> assertThat(problems()).doesNotContain("stale-proxy"));
	}

	@Test
	@Tag("release-variants")
	void nginxThatDropsItsPrivilegesKeepsItsTemporaryFolders() throws IOException {
		deploy("", SPREAD);
		this.shop.write("drops", """
				user nginx; pid /tmp/pid; error_log /tmp/log; events {} http { access_log off;
				server { listen 8080; location / { proxy_pass http://app/; } } }""");
		docker("create --name drops --network shop_default -e constraint:node==node1 -l " + Labels.PROJECT + "=shop -v "
				+ this.shop.folder().resolve("drops") + ":/etc/nginx/nginx.conf nginx:1.29-alpine sleep 1000");
		docker("start drops");
		done(OverlayLab.in("node1", "drops", "chown 4321 /var/lib/nginx /var/log/nginx"));
		docker("exec -u 4321 drops nginx");
		OverlayLab.awaitPage("node1", "shop-proxy-1", "drops:8080", "app");
		this.shop.run("move", "shop-app-1", MoveLab.after(MoveLab.hostOf("shop-app-1")));
		OverlayLab.awaitPage("node1", "shop-proxy-1", "drops:8080", "app");
		assertThat(docker("exec drops stat -c %u /var/lib/nginx/body /var/lib/nginx/proxy").lines())
			.containsExactly("4321", "4321");
		await(60).untilAsserted(() -> assertThat(docker("events --since 10m --until 0s --filter container=drops"))
			.contains("nginx -T"));
	}

	/** Each change finds a lower address free, which Docker gives the server. */
	@Test
	@Tag("release-variants")
	void proxiesFollowAnAliasAfterEachKindOfChange() throws IOException {
		MoveLab.onDaemon("node1", "network create front");
		List.of(1, 2, 3, 4).forEach((number) -> OverlayLab.serve("filler" + number, "node1", "--network front"));
		this.shop.write("nginx.conf", NGINX.replaceAll("//\\w+/", "//backend/"));
		this.shop.write("haproxy.cfg", """
				listen site
				  mode http
				  bind :80
				  timeout connect 1s
				  server one backend:80
				""");
		String file = """
				services:
				  app:
				    WEB
				    environment: [V=%s]
				    volumes: [data:/data]
				    networks: {default: {aliases: [backend]}}
				  proxy:
				    image: nginx:1.29-alpine
				    volumes: [./nginx.conf:/etc/nginx/nginx.conf:ro]
				    healthcheck: {test: 'true', interval: 1s}
				    depends_on: [app]
				  balancer:
				    image: busybox
				    command: /usr/sbin/haproxy -f /haproxy.cfg
				    stop_signal: KILL
				    volumes: [./haproxy.cfg:/haproxy.cfg:ro, /usr:/usr:ro, /lib:/lib:ro, /lib64:/lib64:ro]
				    healthcheck: {test: 'true', interval: 1s}
				    depends_on: [app]
				volumes: {data: {}}
				networks: {default: {name: front, external: true}}
				""";
		this.shop.write("compose.yaml", file.formatted("one"));
		this.shop.deploy("--on", "node1");
		this.shop.write("compose.yaml", file.formatted("two"));
		moveBy("filler4", this.shop::deploy);
		assertThat(pagesOfProxies()).as("after a deploy").containsExactly("two", "two");
		moveBy("filler3", () -> this.shop.run("update", "--keep-image", "--env", "V=three", "shop-app-1"));
		assertThat(pagesOfProxies()).as("after an update").containsExactly("three", "three");
		// the balancer mounts the programs of this machine, which can be many gigabytes
		moveBy("filler2", () -> this.shop.run("backups", "create", "shop", "--stop", "--leave=/usr", "--leave=/lib",
				"--leave=/lib64", "-o", this.shop.folder().resolveSibling("shop.tar").toString()));
		assertThat(pagesOfProxies()).as("after a backup").containsExactly("three", "three");
		moveBy("filler1", () -> docker("restart shop-app-1"));
		await(60).untilAsserted(() -> {
			assertThat(pagesOfProxies().getFirst()).isEqualTo("three");
			assertThat(problems()).containsOnlyOnce("stale-proxy").contains("docker restart shop-balancer-1");
		});
	}

	private static void moveBy(String filler, Runnable change) {
		String address = OverlayLab.address("shop-app-1");
		docker("rm -f " + filler);
		change.run();
		assertThat(OverlayLab.address("shop-app-1")).isNotEqualTo(address);
	}

	private static List<String> pagesOfProxies() {
		return Stream.of("proxy", "balancer")
			.map((name) -> OverlayLab.in("node1", "shop-app-1", "timeout 5 wget -qO- " + name).output().strip())
			.toList();
	}

	private void deploy(String ofApp, String networks) throws IOException {
		this.shop.write("nginx.conf", NGINX);
		this.shop.write("compose.yaml", """
				services:
				  app:
				    WEB
				    environment: [V=app]
				    %s
				  admin:
				    WEB
				    environment: [V=admin]
				    restart: always
				  proxy:
				    image: nginx:1.29-alpine
				    ports: ["18090:80"]
				    volumes: [./nginx.conf:/etc/nginx/nginx.conf:ro]
				    healthcheck: {test: 'true', interval: 1s}
				    depends_on: [app, admin]
				%s
				""".formatted(ofApp, networks));
		this.shop.deploy();
		awaitPage("/", "app");
	}

	private static void awaitPage(String path, String expected) {
		await(SECONDS).untilAsserted(() -> assertThat(page(path)).isEqualTo(expected));
	}

	private static String page(String path) {
		try {
			return Http.send("GET", "http://" + node1.address() + ":18090" + path, null).text().strip();
		}
		catch (RuntimeException ex) {
			return ex.toString();
		}
	}

	private static String problems() {
		return node2.send("GET", "/cluster/problems").text();
	}

}
