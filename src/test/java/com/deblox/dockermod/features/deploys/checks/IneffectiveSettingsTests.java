package com.deblox.dockermod.features.deploys.checks;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.projectfiles.Findings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

class IneffectiveSettingsTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			deploy: {labels: {JOB}}                                     | no effect below deploy
			build: {labels: {JOB}}                                      | no effect below build
			labels: {dockermod.placement: spread}                       | labels of its network
			labels: {JOB, dockermod.failover: on-node-failure}          | write on-node-failure-or-split
			labels: {JOB, dockermod.domain: a.test}                     | no effect on a job
			labels: {JOB, dockermod.backup: postgres}                   | no effect on a job
			labels: {JOB, caddy_0.tls: internal}                        | labels for caddy
			labels: {JOB}, hostname: front                              | without its hostname
			labels: {JOB}, healthcheck: {test: [CMD, probe]}            | without its healthcheck
			labels: {JOB}, networks: {back: {ipv4_address: 10.0.0.2}}   | without its ipv4_address
			""")
	void findNamesTheSetting(String settings, String warning) {
		assertThat(find(settings, "")).singleElement().asString().contains("report", warning);
	}

	@Test
	void findAcceptsWhatHasAnEffect() {
		assertThat(find(
				"hostname: nightly, labels: {JOB, team: sales, dockermod.backup: live, dockermod.failover: on-node-failure-or-split}",
				"dockermod.owner: ann"))
			.isEmpty();
	}

	@Test
	void findNamesAVolumeWithTheLabelOfAService() {
		assertThat(find("", "dockermod.backup: live")).singleElement().asString().contains("of the volume shop_data");
	}

	private static List<String> find(String settings, String ofVolume) {
		Object file = new Yaml()
			.load("{services: {web: {hostname: front}, report: {%s}}, volumes: {data: {name: shop_data, labels: {%s}}}}"
				.formatted(settings.replace("JOB", "dockermod.schedule: never"), ofVolume));
		Findings findings = new Findings();
		new IneffectiveSettings(new ComposeModel("shop", "/srv", JsonMapper.shared().valueToTree(file)))
			.report(findings);
		return Stream.concat(findings.objections().stream(), findings.warnings().stream()).toList();
	}

}
