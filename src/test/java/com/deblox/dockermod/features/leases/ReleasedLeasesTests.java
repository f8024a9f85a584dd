package com.deblox.dockermod.features.leases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;

import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

import static org.mockito.Mockito.mock;

/** The released messages and files of leases. */
class ReleasedLeasesTests {

	@Test
	void messagesKeepTheirFields() throws IOException {
		Released.assertRecord("lease-renewal", LeaseRenewal.class);
		Released.assertRecord("lease-possession", Lease.Possession.class);
	}

	@Test
	void fileOfAWitnessKeepsItsLines(@TempDir Path folder) throws IOException {
		Path path = folder.resolve("leases");
		WitnessFile file = new WitnessFile(new DurableFile(path), Duration.ofSeconds(10));
		Released.assertFile("leases", path, file::read, file::write);
	}

	@Test
	void fileForTheGuardKeepsItsPlaceAndLines(@TempDir Path folder) throws IOException {
		Guard guard = new Guard(folder, mock());
		Released.assertFile("guard-lease", Files.createDirectory(folder.resolve("node")).resolve("lease"),
				() -> Objects.requireNonNull(guard.readPermit()), guard::write);
	}

	@Test
	void holdersOfAWitnessAreHostsWithAddresses() throws IOException {
		for (Sample sample : Released.samples("lease-holders")) {
			Witness witness = new Witness(mock(), () -> 0, Runnable::run);
			witness.renew(JsonMapper.shared().readValue(sample.text("renewal"), LeaseRenewal.class));
			sample.assertWritten(JsonMapper.shared().writeValueAsString(witness.holders()));
		}
	}

}
