package com.deblox.dockermod.features.backups.databases;

import java.util.Map;

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.projectfiles.Findings;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link OpenDatabaseCheck}. */
class OpenDatabaseCheckTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					{"Env": ["PGDATA=/pg"], "Volumes": {"/pg": {}}} | {}                                           | 7000 |           | true
					{"Env": ["PGDATA=/pg"], "Volumes": {"/pg": {}}} | {}                                           | 5432 | 127.0.0.1 | false
					{"Env": ["PGDATA=/pg"], "Volumes": {"/pg": {}}} | {}                                           | 5432 | 0.0.0.0   | false
					{"Volumes": {"/var/lib/mysql": {}}}             | {}                                           | 3306 |           | true
					{"Cmd": ["valkey-server"]}                      | {"command": ["--port", "7000"]}              | 7000 |           | true
					{"Cmd": ["memcached"]}                          | {}                                           | 7000 |           | true
					{"ExposedPorts": {"9200/tcp": {}}}              | {}                                           | 9200 |           | true
					{"Volumes": {"/var/www": {}}}                   | {}                                           | 9200 |           | false
					{}                                              | {"labels": {"dockermod.backup": "postgres"}} | 7000 |           | true
					                                                | {}                                           | 6379 |           | true
					                                                | {"command": ["redis-server"]}                | 7000 |           | true
					                                                | {}                                           | 80   |           | false
					""")
	void checkPlanReportsOnlyADatabaseWithoutAnAddress(@Nullable String config, String settings, int port,
			@Nullable String address, boolean isOpen) {
		ObjectNode service = JsonMapper.shared().readValue(settings, ObjectNode.class);
		service.putArray("ports").addObject().put("target", port).put("published", "1").put("host_ip", address);
		ImageDetails image = new ImageDetails((config == null) ? MissingNode.getInstance()
				: JsonMapper.shared().readTree("{\"RootFS\": {\"Layers\": [\"1\"]}, \"Config\": " + config + "}"));
		Findings findings = new Findings();
		ObjectNode model = JsonMapper.shared().createObjectNode();
		model.putObject("services").set("db", service);
		new OpenDatabaseCheck().checkPlan(
				new FeatureCheck.Planned(new ProjectId("p", "", "a"), Caller.NODE, new ComposeModel("p", "/srv", model),
						Map.of(), (name) -> true, (name) -> image, false, findings, false));
		assertThat(findings.objections()).hasSize(isOpen ? 1 : 0)
			.allSatisfy(
					(text) -> assertThat(text).contains("remove the port", "127.0.0.1:1:" + port, "0.0.0.0:1:" + port));
	}

}
