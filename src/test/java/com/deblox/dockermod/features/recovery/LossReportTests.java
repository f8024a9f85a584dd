package com.deblox.dockermod.features.recovery;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;

class LossReportTests {

	private final LossScene scene = new LossScene();

	@ParameterizedTest
	@CsvSource({ "true, created, , db", "true, exited, , db", "true, running, unhealthy, db", "true, , , db",
			"true, running, , ''", "true, running, healthy, ''", "false, exited, , ''" })
	void serviceIsUnstartedWhileItDoesNotWorkAfterAFailedRestore(boolean hasFailed, @Nullable String state,
			@Nullable String health, String unstarted) {
		given(this.scene.catalog.hasFailed(any())).willReturn(hasFailed);
		this.scene.unregister();
		assertThat(unstarted()).isEmpty();
		this.scene.volume("a");
		if (state != null) {
			this.scene.replica("db-1", "a", "a", state, health, List.of("shop_data"));
		}
		this.scene.parts.restored(LossScene.SHOP, LossScene.A, true, (data) -> true);
		assertThat(unstarted()).isEqualTo(unstarted);
	}

	private String unstarted() {
		return String.join(",", this.scene.report.of("c").parts().getFirst().unstarted());
	}

}
