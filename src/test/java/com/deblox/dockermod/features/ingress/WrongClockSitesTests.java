package com.deblox.dockermod.features.ingress;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.features.ingress.sites.IngressException;
import com.deblox.dockermod.features.ingress.sites.SiteCertificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The certificates of sites, when the clock of the ordering node jumps. */
class WrongClockSitesTests extends AbstractSitesTests {

	@Slow(sample = 1)
	@ParameterizedTest
	@ValueSource(ints = { 70, 3650 })
	void certificateThatANodeHasSignedAheadIsRenewedOnceItsClockIsRight(int days) throws InterruptedException {
		publish(replica("", "wiki", "wiki.internal", 1));
		ordersAfter(Duration.ZERO);
		Instant right = this.clock.instant();
		ordersAfter(Duration.ofDays(days));
		assertThat(certificate("wiki.internal").begin()).isGreaterThan(right.getEpochSecond());
		ordersAfter(Duration.ofDays(-days));
		SiteCertificate renewed = certificate("wiki.internal");
		assertThat(right.getEpochSecond()).isBetween(renewed.begin(), renewed.end());
		ordersAfter(Duration.ofHours(1));
		assertThat(certificate("wiki.internal")).isEqualTo(renewed);
	}

	@Test
	void clockThatIsBehindCostsNoOrder() throws InterruptedException {
		assertThat(ordersAfter(Duration.ZERO)).isOne();
		assertThat(ordersAfter(Duration.ofDays(-70))).isOne();
	}

	@Test
	void pauseFromAClockThatWasAheadEndsOnceItIsRight() throws InterruptedException {
		this.issuer.failure = new IngressException("refused", "wait");
		assertThat(ordersAfter(Duration.ofDays(3650))).isOne();
		this.issuer.failure = null;
		assertThat(ordersAfter(Duration.ofDays(-3650))).isEqualTo(2);
		assertThat(problems()).isEmpty();
	}

	@Test
	void pauseThatACaWantsEndsAfterAWeekAndNotBefore() throws InterruptedException {
		this.issuer.failure = new IngressException("limited", "wait", this.clock.instant().plus(Duration.ofDays(400)));
		assertThat(ordersAfter(Duration.ZERO)).isOne();
		assertThat(ordersAfter(Duration.ofDays(6))).isOne();
		assertThat(ordersAfter(Duration.ofDays(1))).isEqualTo(2);
	}

	private SiteCertificate certificate(String domain) {
		return Objects.requireNonNull(this.store.certificate(domain));
	}

}
