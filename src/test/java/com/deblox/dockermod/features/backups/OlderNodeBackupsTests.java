package com.deblox.dockermod.features.backups;

import java.io.InputStream;
import java.util.List;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.cluster.membership.Capability;
import com.deblox.dockermod.cluster.membership.NodeFixtures;
import com.deblox.dockermod.core.routing.FakeCluster;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.moves.Moves;
import com.deblox.dockermod.features.moves.SourceFinder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * {@link Backups} and {@link Restores} send nothing to a node that would misread it.
 */
class OlderNodeBackupsTests {

	@ParameterizedTest
	@CsvSource({ "RESTORE_CHOICES, restores all volumes and no folders",
			"RESTORE_COPIES, cannot restore a project under another name",
			"RESTORE_STARTS, cannot start a restored project", "RESTORE_SUBFOLDERS, would restore a subfolder" })
	void restoreWhenTargetLacksAChoiceNamesIt(Capability capability, String lack) {
		FakeCluster cluster = new FakeCluster(NodeFixtures.lacking("old", capability));
		assertThatThrownBy(() -> new Restores(cluster, mock()).restore("old", InputStream.nullInputStream(),
				new RestoreSelection(true, List.of("/srv/part"), true, "try", List.of()), Requests.ORIGIN))
			.hasMessageStartingWith("old has an older version of DockerMod, which " + lack);
		assertThat(cluster.engine("old").asked).isEmpty();
	}

	@Test
	void backupWhenSourceHasNoPlansAsksForNone() {
		FakeCluster cluster = new FakeCluster(NodeFixtures.lacking("old", Capability.BACKUP_PLANS));
		MoveOrder order = MoveOrder.readBackup(JsonMapper.shared().readTree("{\"project\": \"shop\"}"));
		SourceFinder sources = mock();
		given(sources.findAll(order, Requests.ORIGIN))
			.willReturn(List.of(new SourceFinder.Found(cluster.self(), order)));
		Backups backups = new Backups(cluster, mock(), sources, mock(), mock(), mock());
		assertThatThrownBy(() -> backups.preview(order, BackupMode.STOP, false, Requests.ORIGIN))
			.hasMessageContaining("which has no preview of a backup");
		assertThatThrownBy(() -> backups.backup(order, BackupMode.STOP, null, false, Requests.ORIGIN, (failure) -> {
		})).hasMessageContaining("which cannot stop containers for a backup");
		assertThat(cluster.engine("old").asked).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "MOVES, NOT_SUPPORTED, knows no moves", "PROJECT_OWNERS, CONFLICT, cannot tell projects" })
	void checkKnownWhenOrderNamesAnOwnerRefusesAnOlderSource(Capability capability, ErrorCode code, String lack) {
		MoveOrder order = MoveOrder
			.readBackup(JsonMapper.shared().readTree("{\"project\": \"shop\", \"owner\": \"ann\"}"));
		assertThatThrownBy(() -> Moves.checkKnown(NodeFixtures.lacking("old", capability), order))
			.hasMessageContaining(lack)
			.isInstanceOfSatisfying(EngineException.class, (ex) -> assertThat(ex.errorCode()).isEqualTo(code));
	}

}
