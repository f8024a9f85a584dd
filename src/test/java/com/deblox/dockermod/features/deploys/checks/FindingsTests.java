package com.deblox.dockermod.features.deploys.checks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.TestPorts;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.projectfiles.EnvReferences;
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * A check names what a run would lose, and nothing else.
 */
class FindingsTests {

	private static final ProjectLayout LAYOUT = ProjectLayout.of("/srv");

	private final Findings findings = new Findings();

	@Test
	void mentionsHaveEnvFilesAndUnsetVariablesOfComposeFilesOnly() {
		EnvReferences references = new EnvReferences(Map.of("db/compose.yaml", """
				x-loop: &loop [*loop]
				x-env: &env {env_file: [./a.conf, {path: ../../b, required: false}, '${STAGE}.env']}
				services: # $COMMENT
				  web: {<<: *env, ports: !reset [], command: 'echo $$HOME $PWD $SET ${TAG:-1}'}
				""", "prometheus.yml", "labels: $OTHER", "broken.yml", "services: [", ".env", "export SET=1\r\n"));
		assertThat(references.envFiles()).containsExactly("../b", "db/a.conf");
		assertThat(references.unsetVariables(LAYOUT)).containsExactly("STAGE", "TAG");
	}

	@Test
	void variablesAreLostUnlessTheImageHasThemOrThePersonRemovedThem() {
		new MissingVariables("web",
				json("{'environment': {'BLANK': '', 'PASSED': null, 'SAME': 'a$$', 'MODE': 'dev'}}"),
				new ContainerDetails(json(
						"{'Config': {'Env': ['PATH=/', 'BLANK=1', 'PASSED=1', 'FILE=1', 'REMOVED=1', 'SAME=a$', 'MODE=x', 'BARE']}}")),
				new ImageDetails(json("{'Config': {'Env': ['PATH=/']}}")))
			.report(json("{'environment': {'BLANK': '', 'PASSED': null, 'REMOVED': '1', 'MODE': 'dev'}}"), Set.of(),
					this.findings);
		assertThat(this.findings.objections()).satisfiesExactly(
				(text) -> assertThat(text).contains("variables BLANK, FILE, PASSED,"),
				(text) -> assertThat(text).contains("another value for the variable MODE"));
	}

	@Test
	void variablesWhenImageIsGoneAreOnlyThoseThatTheFilesName() {
		assertThat(
				new MissingVariables("web", json("{}"), new ContainerDetails(json("{'Config': {'Env': ['PATH=/']}}")),
						new ImageDetails(MissingNode.getInstance()))
					.isEmpty())
			.isTrue();
	}

	@Test
	void filesAreMissingUnlessTheyAreFoldersOrOnTheHost() {
		ComposeModel model = model(
				"{'services': {'web': {'secrets': [{'source': 's'}]}}, 'secrets': {'s': {'file': '/srv/word'}}}");
		for (String name : List.of("data", "conf.d", ".config", "example.com", "big.db", "old.ini", "Caddyfile",
				"Run")) {
			model.section("services")
				.withObjectProperty("web")
				.withArrayProperty("volumes")
				.add(json("{'type': 'bind', 'source': '/srv/" + name + "'}"));
		}
		new MissingFiles(model, LAYOUT, Map.of("run", ""),
				Map.of("web", List.of(new ContainerSummary(json("{'Mounts': [{'Source': '/srv/old.ini'}]}")))))
			.report((names) -> Set.of("big.db"), this.findings);
		assertThat(this.findings.objections()).satisfiesExactly((text) -> assertThat(text).contains("./Caddyfile"),
				(text) -> assertThat(text).contains("./Run", "write ./run"),
				(text) -> assertThat(text).contains("./word", "'external: true'"));
		assertThat(this.findings.warnings()).singleElement().asString().contains("./old.ini");
	}

	@Test
	void volumeHasChangedOnlyByItsOwnSettings() {
		String labels = "'Driver': 'local', 'Labels': {'com.docker.compose.config-hash': 'x', 'dockermod.owner': 'ann'}";
		conflicts("", "{'volumes': {'a': {'name': 'a'}, 'b': {'name': 'b', 'driver_opts': {'type': 'nfs'}}}}")
			.checkVolumes(List.of(new VolumeDetails(json("{'Name': 'a', 'Options': null, " + labels + "}")),
					new VolumeDetails(json("{'Name': 'b', " + labels + "}"))));
		assertThat(this.findings.objections()).singleElement().asString().contains("b exists with other driver_opts");
	}

	@Test
	void portOfTheNodeIsRefusedUnlessTheProjectHasItOrGetsAnother() throws IOException {
		try (ServerSocket node = new ServerSocket(TestPorts.reserve(), 1, InetAddress.getLoopbackAddress())) {
			int port = node.getLocalPort();
			String model = "{'services': {'web': {'ports': [{'published': '" + port + "'}]}}}";
			assertThatThrownBy(() -> conflicts("", model).checkPorts(Set.of(port), Map.of()))
				.hasMessageContaining("publish another port");
			conflicts("", model).checkPorts(Set.of(port), Map.of("web",
					List.of(new ContainerSummary(json("{'Ports': [{'Type': 'tcp', 'PublicPort': " + port + "}]}")))));
			conflicts("ann", model).checkPorts(Set.of(port), Map.of());
			assertThat(this.findings.warnings()).singleElement().asString().contains("gets another port");
		}
	}

	private HostConflicts conflicts(String owner, String model) {
		return new HostConflicts(new ProjectId("shop", owner, "node1"), model(model), this.findings);
	}

	private static ComposeModel model(String text) {
		return new ComposeModel("shop", LAYOUT.folder(), json(text));
	}

	private static ObjectNode json(String text) {
		return JsonMapper.shared().readValue(text.replace('\'', '"'), ObjectNode.class);
	}

}
