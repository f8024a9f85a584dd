package com.deblox.dockermod.features.backups.save;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.backups.records.BackupRecords;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.projectfiles.Findings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** Tests for {@link NightlyStopCheck}. */
class NightlyStopCheckTests {

	private static final Map<String, String> IMAGES = Map.of("app", "{}", "blog", "{'Volumes': {'/d': {}}}", "pg",
			"{'Env': ['PG_MAJOR=17'], 'Entrypoint': ['docker-entrypoint.sh'], 'Cmd': ['postgres']}");

	private final BackupRecords records = mock();

	@BeforeEach
	void stopAtNight() {
		given(this.records.stopsAtNight()).willReturn(true);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			'image': 'app', DATA, 'labels': {DOMAIN}                                 | stopped-site
			'image': 'blog', 'labels': {DOMAIN}                                      | stopped-site
			'image': 'unpulled', DATA, 'labels': {DOMAIN}                            | stopped-site
			'image': 'app', 'labels': {DOMAIN}                                       | ``
			'image': 'app', DATA, 'labels': {DOMAIN, 'dockermod.backup': 'live'}     | ``
			'image': 'app', DATA, 'labels': {DOMAIN, 'dockermod.backup': 'stop'}     | ``
			'image': 'app', DATA, 'labels': {DOMAIN, 'dockermod.backup.leave': '/d'} | ``
			'image': 'app', DATA                                                     | nightly-stop
			'image': 'pg', DATA                                                      | ``
			'image': 'pg', DATA, 'command': ['psql', '-U', 'postgres']               | nightly-stop
			'image': 'unpulled', DATA                                                | ``
			""")
	void newServiceIsReportedIfItWouldStop(String service, String kinds) {
		assertThat(kindsOf(check("'web': {" + service + "}", List.of()))).isEqualTo(kinds);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			DOMAIN                                 | ``
			DOMAIN, 'dockermod.backup': 'stop'     | ``
			DOMAIN, 'dockermod.backup': 'live'     | stopped-site
			DOMAIN, 'dockermod.backup.leave': '/d' | stopped-site
			'other': 'label'                       | stopped-site
			""")
	void siteIsReportedUnlessItStopsAlready(String labels, String kinds) {
		ContainerSummary row = new ContainerSummary(
				read("{'Labels': {" + labels + "}, 'Mounts': [{'Type': 'volume', 'RW': true, 'Destination': '/d'}]}"));
		assertThat(kindsOf(check("'web': {'image': 'app', DATA, 'labels': {DOMAIN}}", List.of(row)))).isEqualTo(kinds);
	}

	@Test
	void objectionNamesTheLabelAndTheServiceThatNeedsIt() {
		assertThat(check("""
				'vpn': {'image': 'app', DATA},
				'web': {'image': 'app', 'network_mode': 'service:vpn', 'depends_on': {'vpn': {}}, 'labels': {DOMAIN}}
				""", List.of()).objections()).singleElement()
			.asString()
			.contains("the site of the service web", "writes to /d", "give vpn the label 'dockermod.backup: live'");
	}

	@Test
	void clusterWhoseBackupsStopNothingHasNoFinding() {
		given(this.records.stopsAtNight()).willReturn(false);
		assertThat(kindsOf(check("'web': {'image': 'app', DATA, 'labels': {DOMAIN}}", List.of()))).isEmpty();
	}

	private Findings check(String services, List<ContainerSummary> rows) {
		Findings findings = new Findings();
		ComposeModel model = new ComposeModel("p", "/srv", (ObjectNode) read("{'services': {" + services + "}}"));
		new NightlyStopCheck(this.records).checkPlan(new FeatureCheck.Planned(new ProjectId("p", "", "a"), Caller.NODE,
				model, Map.of("web", rows), (service) -> true, (name) -> new ImageDetails(IMAGES.containsKey(name)
						? read("{'Config': " + IMAGES.get(name) + "}") : MissingNode.getInstance()),
				false, findings, false));
		return findings;
	}

	private static String kindsOf(Findings findings) {
		return Stream.of(Findings.Standing.values())
			.flatMap(findings::select)
			.map((fact) -> fact.kind().label())
			.collect(Collectors.joining(" "));
	}

	private static JsonNode read(String json) {
		return JsonMapper.shared()
			.readTree(json.replace("DATA", "'volumes': [{'type': 'volume', 'source': 'data', 'target': '/d'}]")
				.replace("DOMAIN", "'dockermod.domain': 'a.example.com'")
				.replace('\'', '"'));
	}

}
