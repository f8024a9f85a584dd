package com.deblox.dockermod.cli.backups;

import java.time.Clock;
import java.time.Instant;
import java.util.List;

import com.deblox.dockermod.cli.backups.repository.StoredBackup;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link RestoreSource}.
 */
class RestoreSourceTests {

	@Test
	void nameWithoutACompleteBackupDoesNotChooseTheProjectOfAnotherOwner() {
		StoredBackup ofAnn = new StoredBackup("aaaaaaaa", Instant.EPOCH, "",
				List.of("kind=project", "name=shop", "owner=ann", StoredBackup.COMPLETE));
		List<StoredBackup> all = List.of(ofAnn, new StoredBackup("bbbbbbbb", Instant.EPOCH, "",
				List.of("kind=project", "name=shop", StoredBackup.INCOMPLETE)));
		assertThatThrownBy(() -> RestoreSource.choose(all, "shop", "latest", Clock.systemUTC()))
			.hasMessageContaining("--at aaaaaaaa for the project ann/shop");
		assertThat(RestoreSource.choose(all, "ann/shop", "latest", Clock.systemUTC())).isEqualTo(ofAnn);
		assertThat(RestoreSource.choose(all, "shop", "aaaaaaaa", Clock.systemUTC())).isEqualTo(ofAnn);
	}

	@Test
	void latestIsTheBackupFromBeforeAFolderWasEmptied() {
		StoredBackup good = new StoredBackup("aaaaaaaa", Instant.EPOCH, "",
				List.of("kind=project", "name=shop", StoredBackup.COMPLETE));
		StoredBackup emptied = new StoredBackup("bbbbbbbb", Instant.EPOCH.plusSeconds(1), "",
				List.of("kind=project", "name=shop", StoredBackup.INCOMPLETE, StoredBackup.EMPTIED));
		assertThat(RestoreSource.choose(List.of(good, emptied), "shop", "latest", Clock.systemUTC())).isEqualTo(good);
		assertThat(RestoreSource.choose(List.of(good, emptied), "shop", "bbbbbbbb", Clock.systemUTC()))
			.isEqualTo(emptied);
	}

}
