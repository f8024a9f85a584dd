package com.deblox.dockermod.features.backups.save;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.features.moves.MountReport;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

class HourlySplitTests {

	private static final List<MountReport> REPORTS = List.of(report("files", "volumes/files"),
			report("nfs", "volumes/nfs.copy"), report("bound", "folders/srv/bound"),
			report("/srv/link", "folders/srv/real"));

	@Test
	void mountIsDeferredByTheNameThatABackupCanLeave() {
		HourlySplit split = HourlySplit.of(
				List.of(volume("files"), volume("nfs"), volume("bound"), folder("/srv/link"), folder("/srv/foreign")),
				REPORTS, List.of("volumes/files", "volumes/nfs.copy", "folders/srv/bound/in", "folders/srv/real"),
				List.of());
		assertThat(split).isEqualTo(new HourlySplit(
				List.of("files", "nfs", "/srv/bound", "/srv/link", "/srv/real", "/srv/foreign"), false, ""));
	}

	@Test
	void otherDataAndDumpsAreTheRest() {
		assertThat(ofFiles(List.of("volumes/files", "volumes/files2"), List.of()).hasRest()).isTrue();
		assertThat(ofFiles(List.of("volumes/files"), List.of(dump("volumes/db"))))
			.isEqualTo(new HourlySplit(List.of("files"), true, ""));
	}

	@Test
	void dumpOfADatabaseInDeferredDataIsAnObstacle() {
		assertThat(ofFiles(List.of(), List.of(dump("volumes/files/mysql"))).obstacle())
			.contains("the database of db-1");
	}

	@Test
	void composeFileInDeferredDataIsAnObstacle() {
		SavedProject project = new SavedProject("shop", "",
				new ProjectLayout("/srv/shop", List.of("compose.yaml"), List.of()),
				Map.of("compose.yaml", "services: {}"));
		assertThat(new HourlySplit(List.of("files", "/srv/shop/up"), true, "").keeping(project).obstacle()).isEmpty();
		assertThat(new HourlySplit(List.of("/srv/shop"), true, "").keeping(project).obstacle())
			.contains("compose files");
	}

	@Test
	void previewJoinsTheHostsUnlessOneIsOfTheRelease() {
		BackupPlan.Summary web = plan(new HourlySplit(List.of("files"), false, ""));
		ObjectNode preview = JsonMapper.shared().createObjectNode();
		PlannedFields.addSplit(List.of(web, plan(null)), preview);
		assertThat(preview.has("split")).isFalse();
		PlannedFields.addSplit(List.of(web, plan(new HourlySplit(List.of(), true, ""))), preview);
		assertThat(preview.path("split")).hasToString("{\"deferred\":[\"files\"],\"hasRest\":true,\"obstacle\":\"\"}");
	}

	/** Passes it through the format between nodes. */
	private static BackupPlan.Summary plan(@Nullable HourlySplit split) {
		ObjectNode json = JsonMapper.shared()
			.valueToTree(new BackupPlan.Summary(Map.of(), true, true, List.of(), List.of(), List.of(), Map.of(),
					List.of(), List.of(), null, List.of(), List.of(), split));
		return JsonMapper.shared()
			.treeToValue((split != null) ? json : json.without("split"), BackupPlan.Summary.class);
	}

	private static HourlySplit ofFiles(List<String> data, List<SavedDump> dumps) {
		return HourlySplit.of(List.of(volume("files")), REPORTS, data, dumps);
	}

	private static SavedDump dump(String replaced) {
		return new SavedDump("db-1", "load", List.of(replaced), List.of(), "");
	}

	private static MountReport report(String source, String copy) {
		return new MountReport("a", "web-1", "web", "/d", "", source, copy, null, null);
	}

	private static MountPoint volume(String name) {
		return new MountPoint(JsonMapper.shared().valueToTree(Map.of("Type", "volume", "Name", name)));
	}

	private static MountPoint folder(String path) {
		return new MountPoint(JsonMapper.shared().valueToTree(Map.of("Type", "bind", "Source", path)));
	}

}
