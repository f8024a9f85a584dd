package com.deblox.dockermod.features.leases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import com.deblox.dockermod.base.storage.DurableFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * The promises of a witness, with its real file.
 */
class WitnessTests {

	private final ManualClock clock = new ManualClock();

	@TempDir
	private Path folder;

	@Test
	void holdersWhenTheWitnessHasRestartedNamesTheHostForAWholeLeaseAndTheMargin() throws IOException {
		informed().renew(renewal(true, 1, 120));
		Witness witness = restart();
		this.clock.set(122_000);
		assertThat(witness.holders()).containsEntry("a", "a:1");
		this.clock.set(122_001);
		assertThat(witness.holders()).isEmpty();
		assertThat(restart().holders()).isEmpty();
	}

	@Test
	void renewWhenTheTermHasEndedRefusesUnlessOthersVouch() throws IOException {
		assertThat(informed().renew(renewal(true, 1, 20))).isTrue();
		Witness witness = restart();
		assertThat(witness.renew(renewal(false, 2, 20))).isTrue();
		this.clock.set(20_001);
		assertThat(witness.renew(renewal(false, 3, 20))).isFalse();
		assertThat(witness.renew(renewal(true, 4, 20))).isTrue();
	}

	@Test
	void renewWhenItIsOvertakenNeverShortensTheLease() throws IOException {
		Witness witness = informed();
		witness.renew(renewal(true, 3, 60));
		witness.renew(renewal(true, 1, 120));
		witness.renew(renewal(true, 2, 20));
		this.clock.set(120_000);
		assertThat(witness.holders()).containsKey("a");
		witness.renew(renewal(false, 4, 5));
		this.clock.set(127_001);
		assertThat(witness.holders()).isEmpty();
	}

	@Test
	void renewWhenTheFileCannotBeWrittenPromisesNothing() throws IOException {
		Witness witness = informed();
		Path obstacle = Files.createDirectory(this.folder.resolve("leases.new"));
		assertThatIOException().isThrownBy(() -> witness.renew(renewal(true, 1, 20)));
		assertThatIOException().isThrownBy(() -> witness.renew(renewal(false, 2, 20)));
		Files.delete(obstacle);
		assertThat(witness.renew(renewal(false, 3, 20))).isTrue();
		assertThat(restart().holders()).containsKey("a");
	}

	@Test
	void holdersWhenThereIsNoFileIsSilentForOneLease() {
		Witness witness = restart();
		this.clock.set(22_000);
		assertThat(witness.holders()).isNull();
		assertThat(witness.isNeeded()).isFalse();
		this.clock.set(22_001);
		assertThat(witness.holders()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "null", "{}", "\n", "{\"host\":" })
	void holdersWhenTheFileIsDamagedIsSilentForTheLongestLeaseEvenAfterARestart(String text) throws IOException {
		Files.writeString(this.folder.resolve("leases"), text);
		restart().renew(renewal(true, 1, 20));
		Witness witness = restart();
		this.clock.set(122_000);
		assertThat(witness.holders()).isNull();
		this.clock.set(122_001);
		assertThat(witness.holders()).isEmpty();
	}

	private Witness informed() throws IOException {
		Files.createFile(this.folder.resolve("leases"));
		return restart();
	}

	private Witness restart() {
		this.clock.set(0);
		return new Witness(new WitnessFile(new DurableFile(this.folder.resolve("leases")), Duration.ofSeconds(20)),
				this.clock::now, Runnable::run);
	}

	private static LeaseRenewal renewal(boolean isNew, long sent, int seconds) {
		return new LeaseRenewal("a", "a:1", "term", isNew, sent, seconds * 1_000L);
	}

}
