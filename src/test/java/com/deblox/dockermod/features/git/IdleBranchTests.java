package com.deblox.dockermod.features.git;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Which checks the disks of the nodes get. */
class IdleBranchTests extends AbstractFollowingTests {

	private boolean roundNeedsTheDisk() {
		GitEntry before = entry();
		round("a");
		assertThat(this.store.get(SHOP.projectName()).check().time()).isEqualTo(this.now.toEpochMilli());
		return !entry().repeats(before);
	}

	private GitEntry entry() {
		return this.entries.map.copy().all().firstEntry().getValue();
	}

	@Test
	void onlyACheckWithNewsIsWritten() {
		assertThat(roundNeedsTheDisk()).isFalse();
		push("c2");
		assertThat(roundNeedsTheDisk()).isTrue();
		assertThat(roundNeedsTheDisk()).isFalse();
		this.isReachable = false;
		assertThat(roundNeedsTheDisk()).isTrue();
		assertThat(roundNeedsTheDisk()).isFalse();
	}

}
