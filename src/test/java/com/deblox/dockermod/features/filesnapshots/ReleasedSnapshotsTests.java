package com.deblox.dockermod.features.filesnapshots;

import java.io.IOException;

import com.deblox.dockermod.base.docker.Snapshot;
import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;

class ReleasedSnapshotsTests {

	@Test
	void snapshotKeepsItsFields() throws IOException {
		Released.assertRecord("snapshot", Snapshot.class);
	}

}
