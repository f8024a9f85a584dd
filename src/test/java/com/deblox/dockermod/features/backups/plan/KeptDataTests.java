package com.deblox.dockermod.features.backups.plan;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Tests which data a restore leaves alone, and when it refuses because of them. */
class KeptDataTests {

	private static final NodeName SELF = new NodeName("b");

	private final HostFacts facts = new HostFacts(List.of());

	@Test
	void volumeCanStayOnAnotherHostIfTheBackupHadItApart() {
		this.facts.holders().ask("p_a", () -> List.of(new NodeName("a")));
		this.facts.holders().ask("p_b", List::of);
		assertThatNoException().isThrownBy(() -> restoreVolumeFrom("b"));
		assertThatThrownBy(() -> restoreVolumeFrom("a")).hasMessageContaining("p_a is on a");
	}

	@Test
	void keptDataBlocksOnlyALoadThatCanReachIt() {
		assertThatNoException().isThrownBy(() -> startKeeping("web", "/srv/uploads", "d"));
		assertThatNoException().isThrownBy(() -> startKeeping("dumper", "/etc/localtime", "f"));
		assertThatNoException().isThrownBy(() -> startKeeping("dumper", "/var/log/app", "d"));
		assertThatThrownBy(() -> startKeeping("dumper", "/etc/app", "d"))
			.hasMessageContaining("over the data in /etc/app");
		assertThatThrownBy(() -> startKeeping("db", "/srv/db", "d")).hasMessageContaining("over the data in /srv/db");
	}

	@ParameterizedTest
	@CsvSource({ "false, '', db, 0", "true, '', db, 1", "false, ann, db, 0", "false, '', web, 1" })
	void volumeOfADatabaseInASubfolderWaitsForAStart(boolean starts, String owner, String user, int created) {
		ObjectNode manifest = json(
				"""
						{'project': {'owner': '%s'}, 'volumes': [{'Name': 'data'}], 'mounts': [{'source': 'data', 'container': '%s'}],
						'dumps': [{'container': 'db', 'replaces': ['volumes/data/18/docker']}]}"""
					.formatted(owner, user));
		assertThat(request(manifest, starts, List.of()).volumes()).hasSize(created);
	}

	private void restoreVolumeFrom(String node) {
		ObjectNode manifest = json("""
				{'volumes': [{'Name': 'p_a', 'Labels': {'com.docker.compose.project': 'p'}},
				  {'Name': 'p_b', 'Labels': {'com.docker.compose.project': 'p'}}],
				'mounts': [{'dockerInstance': 'a', 'type': 'volume', 'source': 'p_a'},
				  {'dockerInstance': '%s', 'type': 'volume', 'source': 'p_b'}]}""".formatted(node));
		new KeptData(request(manifest, false, List.of("p_a")), this.facts).checkKeptVolumes();
	}

	private void startKeeping(String service, String path, String type) {
		ComposeModel model = new ComposeModel("p", "/srv/p",
				json("{'services': {'web': {MOUNT}, 'db': {MOUNT}, 'dumper': {MOUNT, 'depends_on': {'db': {}}}}}"
					.replace("MOUNT", "'volumes': [{'target': '/d'}]")));
		this.facts.paths().ask(new HostItem(SELF, path), () -> new DiskSurvey.Entry(type, "", true, 0, 0, null));
		RestoreRequest request = request(json("{'dumps': [{'container': 'p-dumper-1'}]}"), true, List.of());
		SavedDump dump = request.dumps().getFirst();
		new KeptData(request, this.facts).checkKept(path, new DataMount("", "", service, "/d", path, ""), SELF, model,
				Map.of(dump, "dumper"));
	}

	private static RestoreRequest request(ObjectNode json, boolean starts, List<String> leave) {
		BackupManifest manifest = new BackupManifest(json);
		return new RestoreRequest(manifest, new RestoreOptions(false, leave, starts, null, List.of()), SELF, null,
				List.of(), DataMount.allOf(manifest));
	}

	private static ObjectNode json(String text) {
		return (ObjectNode) JsonMapper.shared().readTree(text.replace("'", "\""));
	}

}
