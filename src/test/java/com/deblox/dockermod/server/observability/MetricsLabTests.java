package com.deblox.dockermod.server.observability;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A real Prometheus watches the cluster with the metrics' token, by the rules that the
 * project ships.
 */
class MetricsLabTests extends LabTests {

	private static final Path FOLDER = Path.of("monitoring", "prometheus");

	@TempDir
	private Path folder;

	@Test
	@Tag("release-outages")
	void prometheusWhenNodeIsKilledFiresAlert() throws Exception {
		outage("kill", "start", new AlertsForLostHost(this.folder));
	}

	@Test
	void promtoolAcceptsRulesTestsAndScrapeConfiguration() throws IOException {
		assertThat(promtool("check", "rules", "rules.yml")).contains("SUCCESS");
		assertThat(promtool("test", "rules", "rules-test.yml")).contains("SUCCESS");
		for (String file : List.of("prometheus.yml", "rules.yml")) {
			Files.copy(FOLDER.resolve(file), this.folder.resolve(file));
		}
		Files.writeString(this.folder.resolve("metrics-token"), "any");
		Files.writeString(this.folder.resolve("ca.pem"),
				Http.send("GET", node1.uri() + "/cluster/authority.pem", null).text());
		assertThat(
				Lab.execute(List.of("promtool", "check", "config", this.folder.resolve("prometheus.yml").toString())))
			.contains("SUCCESS");
	}

	@Test
	void promtoolAcceptsExportedMetrics() throws IOException {
		Path scraped = this.folder.resolve("scraped");
		Files.writeString(scraped, Http
			.send("GET", node1.uri() + "/actuator/prometheus", null, "Authorization", "Bearer " + lab.metricsToken())
			.text());
		// the names of the standard metrics are Micrometer's
		assertThat(Lab.execute(List.of("sh", "-c", "grep dockermod_ '" + scraped + "' | promtool check metrics 2>&1")))
			.isEmpty();
	}

	private static String promtool(String... words) {
		return Lab.execute(List.of("env", "-C", FOLDER.toString(), "promtool", words[0], words[1], words[2]));
	}

}
