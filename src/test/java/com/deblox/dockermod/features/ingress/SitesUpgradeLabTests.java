package com.deblox.dockermod.features.ingress;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.OverlayLab;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.upgrade.AbstractUpgradeLabTests;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static com.deblox.dockermod.features.ingress.AbstractIngressLabTests.orders;
import static com.deblox.dockermod.features.ingress.AbstractIngressLabTests.run;
import static com.deblox.dockermod.features.ingress.AbstractIngressLabTests.serial;
import static com.deblox.dockermod.features.ingress.AbstractIngressLabTests.serve;
import static com.deblox.dockermod.features.ingress.AbstractIngressLabTests.visitor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * The sites of the latest release stay online during an upgrade, and those of an earlier
 * build keep their certificates and passwords. Each host has the only replica of one
 * site, so no other replica hides a route that fails between two versions.
 */
@Tag("release-upgrade")
class SitesUpgradeLabTests extends AbstractUpgradeLabTests {

	private static final List<LabNode> INGRESS_HOSTS = List.of(node1, node2);

	private static final String PROXY = "/containers/dockermod-ingress/json";

	/** The password is "password". */
	private static final String STAFF = "basicAuth: {users: ['ada:$apr1$upgrade$Wdlde9dGrUG/uT0bobIHL.']}";

	/** Has the labels from the manual of that release. */
	private static final String BOOKS = """
			services:
			  db:
			    image: postgres:17-alpine
			    environment: {POSTGRES_PASSWORD: '${WORD:?}'}
			    volumes: ['data:/var/lib/postgresql/data']
			    healthcheck: {test: pg_isready -h 127.0.0.1, interval: 1s, start_period: 60s}
			    labels:
			      dockermod.backup.dump: pg_dumpall -U postgres --clean --if-exists
			      dockermod.backup.load: sed -E '1,/^.connect/{/^(DROP ROLE IF EXISTS|CREATE ROLE) postgres;/d}' | psql -U postgres -d postgres -v ON_ERROR_STOP=1
			  web:
			    image: busybox
			    command: sleep 100000
			    stop_signal: KILL
			    environment: {WORD: '${WORD:?}'}
			    volumes: ['./site:/site:ro', 'uploads:/uploads']
			    healthcheck: {test: 'true', interval: 1s}
			volumes: {data: {}, uploads: {}}
			""";

	private final SoftAssertions softly = new SoftAssertions();

	@TempDir
	private Path checkout;

	@AfterEach
	void removeImages() {
		// an ingress host would pull its image again
		INGRESS_HOSTS.forEach((host) -> node1.send("DELETE", "/cluster/ingress/hosts/" + host.name()));
		INGRESS_HOSTS.forEach((host) -> await(60).until(() -> lab.engine(host.name()).get(PROXY).status() == 404));
		removeContainers();
		OverlayLab.tried("rmi traefik:v3.7 postgres:17-alpine");
	}

	@Test
	void sitesOfAnEarlierBuildKeepTheirCertificatesAndItsArchivesRestore() throws IOException, InterruptedException {
		assumeTrue(Lab.hasLandlock());
		Path old = startSites("55c2a311");
		String archive = deployAndBackUp(old);
		withSameCertificates(() -> {
			List<String> outdated = INGRESS_HOSTS.stream().map(SitesUpgradeLabTests::proxyOf).toList();
			upgradeAll();
			INGRESS_HOSTS.forEach((host) -> await(120).untilAsserted(
					() -> assertThat(proxyOf(host)).as("the proxy of " + host.name()).isNotEmpty().isNotIn(outdated)));
			INGRESS_HOSTS.forEach((host) -> lab.nodes().forEach((home) -> awaitRoutePort(host, home)));
			awaitSites();
		});
		this.softly.check(() -> restoreInEachWay(archive));
		this.softly.assertAll();
	}

	@Test
	void sitesOfTheReleaseStayOnlineWithTheirCertificates() throws IOException, InterruptedException {
		startSites(Released.latest());
		Runnable upgrade = () -> {
			for (LabNode node : lab.nodes()) {
				upgrade(node);
				awaitSites();
			}
		};
		for (LabNode home : lab.nodes()) {
			upgrade = withVisitors(home, upgrade);
		}
		withSameCertificates(upgrade);
		this.softly.assertAll();
	}

	private void withSameCertificates(Runnable upgrade) throws IOException {
		awaitSites();
		List<BigInteger> serials = serials();
		long orders = orders();
		upgrade.run();
		this.softly.assertThat(serials()).as("the certificates").isEqualTo(serials);
		this.softly.assertThat(orders()).as("the orders at the CA").isEqualTo(orders);
	}

	/** Installs the build of a commit, and returns it. */
	private Path startSites(String commit) throws IOException, InterruptedException {
		assumeTrue(Files.exists(Visitor.TRAEFIK), "Traefik needs micromamba");
		Path old = build(commit);
		install(old);
		lab.run("ingress");
		command(old, "ingress", "add", "node1", "node2");
		command(old, "ingress", "add-middleware", "staff",
				Files.writeString(this.checkout.resolve("staff.yaml"), STAFF).toString());
		OverlayLab.docker("network create --label " + OverlayLab.LABEL + " sites");
		String options = "--network sites --expose 80";
		lab.nodes().forEach((home) -> serve("on-" + home.name(), home.name(), domainOf(home), options));
		serve("private", "node1", domainOf(node1) + "/api", options + " -l dockermod.middlewares=staff");
		return old;
	}

	/** A visitor tries the second ingress host if the first one fails. */
	private Runnable withVisitors(LabNode home, Runnable event) {
		Visitor visitor = visitor();
		Predicate<String> isPage = (response) -> response.contains(pageOf(home));
		return () -> this.softly
			.assertThat(visitor.failuresDuring(domainOf(home), List.of(node1),
					isPage.or((failure) -> isPage.test(visitor.get(node2, domainOf(home), "/"))), event))
			.as("the requests for %s that both ingress hosts have failed", domainOf(home))
			.isEmpty();
	}

	private static void awaitSites() {
		INGRESS_HOSTS.forEach(SitesUpgradeLabTests::awaitSitesAt);
	}

	private static void awaitSitesAt(LabNode host) {
		Visitor visitor = visitor();
		lab.nodes().forEach((home) -> visitor.await(host, domainOf(home), "/", pageOf(home)));
		await(60).untilAsserted(
				() -> assertThat(visitor.get(host, domainOf(node1), "/api/", Visitor.login("ada", "password")))
					.contains("page of private"));
		assertThat(visitor.get(host, domainOf(node1), "/api/")).startsWith("HTTP/1.0 401");
	}

	/** Until then, the proxy still has the route from before the upgrade of the home. */
	private static void awaitRoutePort(LabNode host, LabNode home) {
		String address = MoveLab.onDaemon(home.name(),
				"inspect -f {{.NetworkSettings.Networks.sites.IPAddress}} on-" + home.name());
		await(60).untilAsserted(() -> assertThat(
				MoveLab.onDaemon(host.name(), "exec dockermod-ingress grep url /dockermod/routes/routes.yml"))
			.as("the routes of " + host.name())
			.containsPattern("//" + address + ":\\d{5}"));
	}

	private static String proxyOf(LabNode host) {
		return lab.engine(host.name()).get(PROXY).json().path("Id").asString("");
	}

	private static List<BigInteger> serials() throws IOException {
		List<BigInteger> serials = new ArrayList<>();
		for (LabNode host : INGRESS_HOSTS) {
			for (LabNode home : lab.nodes()) {
				serials.add(serial(host, domainOf(home)));
			}
		}
		return serials;
	}

	private static String domainOf(LabNode home) {
		return home.name() + ".upgrade.test";
	}

	private static String pageOf(LabNode home) {
		return "page of on-" + home.name();
	}

	private String deployAndBackUp(Path old) throws IOException {
		MoveLab.onDaemon("node1", "load --quiet --input", lab.standIns("postgres"));
		Path books = MoveLab.project(this.checkout, "books", BOOKS);
		// only a snapshot can carry a binary file
		Files.writeString(Files.createDirectory(books.resolve("site")).resolve("logo"), "lo\0go");
		command(old, "secret", "set", "-p", "books", "WORD", "--file",
				Files.writeString(this.checkout.resolve("word"), "the-word").toString());
		command(old, "deploy", "--from-checkout", "--on", "node1", "--pull", "never", "--project-directory",
				books.toString());
		sql("books", "CREATE TABLE notes AS SELECT 'saved' AS note");
		sh("books", "touch /uploads/saved");
		String archive = this.checkout.resolve("books.tar").toString();
		command(old, "backup", "books", "--live", "-o", archive);
		assertThat(Lab.execute(List.of("tar", "-tf", archive))).contains("dumps/books-db-1", "snapshots/")
			.doesNotContain("PG_VERSION");
		sql("books", "UPDATE notes SET note = 'later'");
		sh("books", "mv /uploads/saved /uploads/later");
		return archive;
	}

	private static void restoreInEachWay(String archive) {
		run("backups", "create", "--verify", archive);
		run("backups", "restore", archive, "--as", "try");
		assertHasData("try", "saved");
		assertHasData("books", "later");

		run("backups", "restore", archive, "--replace");
		assertHasData("books", "saved");

		OverlayLab.docker("compose -p books down --volumes");
		await(30).untilAsserted(() -> assertThat(node1.send("GET", "/volumes").json().findValuesAsString("Name"))
			.doesNotContain("books_data", "books_uploads"));
		run("backups", "restore", archive, "--start");
		assertHasData("books", "saved");
	}

	private static void assertHasData(String project, String state) {
		assertThat(sql(project, "SELECT note FROM notes")).as(project).isEqualTo(state);
		assertThat(sh(project, "cat /site/logo; echo '' $WORD /uploads/*")).as(project)
			.isEqualTo("lo\0go the-word /uploads/" + state);
	}

	private static String sql(String project, String query) {
		return MoveLab.onDaemon("node1", "exec " + project + "-db-1 psql -U postgres -Atc", query);
	}

	private static String sh(String project, String script) {
		return MoveLab.onDaemon("node1", "exec " + project + "-web-1 sh -c", script);
	}

}
