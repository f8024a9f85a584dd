package com.deblox.dockermod.features.backups.databases;

import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.projectfiles.Findings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link BackupLabelCheck}. */
class BackupLabelCheckTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			=postgres                        | true
			=postgres                        | false
			=mariadb                         | false
			=sqlite:/data/a.db               | true
			=live                            | true
			.dump=a .load=b .replaces=/data  | true
			.dump=a .load=b .replaces=/other | false
			""")
	void labelThatCanBeRightPasses(String labels, boolean hasImage) {
		assertThat(warnings(labels, hasImage)).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			=postgresql                      | false | of the service db is "postgresql": write postgres
			=sqlite                          | false | name the database's path
			=mariadb                         | true  | /var/lib/mysql lies in no writable
			=sqlite:/conf/a.db               | true  | /conf/a.db lies in no writable
			=postgres .dump=a .load=b        | false | remove one of them
			.dump=a                          | false | add the label dockermod.backup.load
			.dump=a .load=b .replaces=/other | true  | in one of [/data, /pg]
			""")
	void labelThatNoBackupCanFollowIsAWarning(String labels, boolean hasImage, String warning) {
		assertThat(warnings(labels, hasImage)).singleElement().asString().contains(warning);
	}

	private static Set<String> warnings(String labels, boolean hasImage) {
		ObjectNode model = (ObjectNode) JsonMapper.shared().readTree("""
				{"services": {"db": {"image": "db", "volumes": [{"type": "volume", "target": "/data/"},
				  {"type": "bind", "source": "/srv", "target": "/conf", "read_only": true}]}}}""");
		for (String label : labels.split(" ", -1)) {
			String[] pair = label.split("=", 2);
			model.withObject("/services/db/labels").put(Labels.BACKUP + pair[0], pair[1]);
		}
		ImageDetails image = new ImageDetails(!hasImage ? MissingNode.getInstance() : JsonMapper.shared()
			.readTree("{\"Config\": {\"Env\": [\"PGDATA=/pg/18\"], \"Volumes\": {\"/pg\": {}}}}"));
		Findings findings = new Findings();
		new BackupLabelCheck().checkPlan(
				new FeatureCheck.Planned(new ProjectId("p", "", "a"), Caller.NODE, new ComposeModel("p", "/srv", model),
						Map.of(), (service) -> true, (name) -> image, false, findings, false));
		assertThat(findings.warnings()).isEmpty();
		return findings.objections();
	}

}
