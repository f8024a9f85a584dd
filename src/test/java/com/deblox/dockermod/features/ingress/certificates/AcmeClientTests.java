package com.deblox.dockermod.features.ingress.certificates;

import java.time.Instant;
import java.util.Optional;

import org.junit.jupiter.api.Test;
import org.shredzone.acme4j.PollableResource;
import org.shredzone.acme4j.Status;

import com.deblox.dockermod.Slow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class AcmeClientTests {

	@Slow
	@Test
	void awaitWhenTheClockIsAheadOfTheCaGoesOn() throws Exception {
		PollableResource order = mock();
		given(order.getStatus()).willReturn(Status.PROCESSING, Status.PROCESSING, Status.VALID);
		given(order.fetch()).willReturn(Optional.of(Instant.EPOCH));
		assertThat(AcmeClient.await(order, Status.VALID)).isEqualTo(Status.VALID);
	}

}
