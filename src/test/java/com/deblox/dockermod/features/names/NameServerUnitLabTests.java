package com.deblox.dockermod.features.names;

import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.lab.Lab;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The name server of the package, on a single Debian 13 server under systemd.
 */
@Tag("release-service")
class NameServerUnitLabTests {

	private static final String PROJECT = """
			x-server: &server
			  image: busybox
			  restart: always
			  stop_signal: KILL
			  command: [sh, -c, 'mkdir -p /www; echo $$PAGE >/www/index.html; exec httpd -f -h /www']
			  healthcheck: {test: 'true', interval: 1s}
			services:
			  admin: {<<: *server, environment: [PAGE=admin]}
			  app: {<<: *server, environment: [PAGE=app]}
			  db:
			    image: postgres:17-alpine
			    restart: always
			    environment: [POSTGRES_HOST_AUTH_METHOD=trust]
			    volumes: ["data:/var/lib/postgresql/data"]
			    healthcheck: {test: pg_isready -h 127.0.0.1, start_period: 60s}
			  proxy:
			    image: nginx:1.29-alpine
			    restart: always
			    ports: ["8000:80"]
			    depends_on: [app]
			    healthcheck: {test: 'true', interval: 1s}
			    configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
			configs: {site: {content: 'server { location / { proxy_pass http://app; } }'}}
			volumes: {data: {}}
			networks: {default: {labels: {dockermod.placement: spread}}}
			""";

	private static final String QUERY = "psql -h db -U postgres -Atc 'SELECT 1'";

	private static final String UNITS = "systemctl show --value -p ActiveState dockermod-names.service dockermod-names.socket | xargs";

	private final Lab lab = Lab.running();

	@AfterEach
	void off() {
		this.lab.run("debian-off");
	}

	@Test
	void siteOutlivesTheNodeTheNameServerAnUpgradeAndARebootWithoutTheNode() {
		startSite();
		assertThat(run("pgrep -cf '[N]ameServerMain'; " + UNITS)).isEqualTo("1\nactive active");

		run("docker exec -d shop-db-1 sh -c \"until [ -e /tmp/end ]; do " + QUERY
				+ "; sleep 0.05; done >/tmp/log 2>&1; touch /tmp/ended\"");
		for (String change : List.of("systemctl restart dockermod", "systemctl kill -s KILL dockermod-names",
				"dpkg-reconfigure dockermod")) {
			run(change);
			int before = queries().size();
			await(60).until(() -> queries().size() > before + 20);
		}
		run("docker exec shop-db-1 sh -c 'touch /tmp/end; until [ -e /tmp/ended ]; do sleep 0.1; done'");
		assertThat(queries()).containsOnly("1");

		run("systemctl disable dockermod");
		this.lab.run("reboot-debian", "debian1");
		awaitSite();
		assertThat(run("systemctl show --value -p ActiveState dockermod")).isEqualTo("inactive");
		assertThat(run("docker inspect -f {{.RestartCount}} shop-proxy-1")).as("the crashes of nginx").isEqualTo("0");

		run("systemctl enable --now dockermod && systemctl stop dockermod-names.path dockermod-names.socket");
		await(90).untilAsserted(() -> assertThat(run("dockermod problems || true")).contains("name-server-down"));
		assertThat(run("dockermod doctor || true")).contains("systemctl restart dockermod-names");
		run("systemctl restart dockermod-names");
		await(60).untilAsserted(() -> assertThat(run("dockermod problems || true")).doesNotContain("name server"));
		awaitSite();

		run("dockermod projects remove shop");
		await(60).untilAsserted(() -> assertThat(run(UNITS)).isEqualTo("inactive inactive"));
	}

	private void startSite() {
		this.lab.run("servers", "1");
		this.lab.run("laptop", "script/dockermod", "cluster", "install", "root@host-a");
		await(30)
			.untilAsserted(() -> assertThat(run(UNITS)).as("without a spread network").isEqualTo("inactive inactive"));
		run("mkdir shop && cd shop && cat >compose.yaml <<'END' && dockermod deploy\n" + PROJECT + "END");
		awaitSite();
	}

	private void awaitSite() {
		await(120).ignoreExceptions()
			.untilAsserted(() -> assertThat(
					run("docker exec shop-admin-1 timeout 3 wget -qO- proxy && docker exec shop-db-1 " + QUERY))
				.isEqualTo("app\n1"));
	}

	private List<String> queries() {
		return run("docker exec shop-db-1 cat /tmp/log").lines().toList();
	}

	private String run(String line) {
		return this.lab.run("on-debian", "debian1", "bash", "-c", line).strip();
	}

	private static ConditionFactory await(int seconds) {
		return Awaitility.await().atMost(Duration.ofSeconds(seconds)).pollInterval(Duration.ofMillis(500));
	}

}
