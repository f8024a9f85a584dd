package com.deblox.dockermod.cli.backups;

import java.util.List;

import com.deblox.dockermod.cli.containers.ArchiveSubject;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link RecoveryPlan}.
 */
class RecoveryPlanTests {

	@Test
	void skipMeansExactlyOneSubject() {
		ArchiveSubject shop = new ArchiveSubject("project", "shop", "", "");
		ArchiveSubject ofAnn = new ArchiveSubject("project", "shop", "ann", "");
		ArchiveSubject volume = new ArchiveSubject("volume", "shop", "", "a");
		assertThat(RecoveryPlan.find("shop", List.of(ofAnn, shop))).isEqualTo(shop);
		assertThat(RecoveryPlan.find("ann/shop", List.of(ofAnn, shop))).isEqualTo(ofAnn);
		assertThat(RecoveryPlan.find("project shop", List.of(ofAnn, shop, volume))).isEqualTo(shop);
		assertThatThrownBy(() -> RecoveryPlan.find("shop", List.of(ofAnn))).hasMessageContaining("ann/shop");
		assertThatThrownBy(() -> RecoveryPlan.find("shop", List.of(shop, volume)))
			.hasMessageContaining("--skip 'project shop' or --skip 'volume shop on a'");
	}

}
