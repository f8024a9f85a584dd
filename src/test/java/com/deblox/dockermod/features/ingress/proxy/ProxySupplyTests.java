package com.deblox.dockermod.features.ingress.proxy;

import java.time.Clock;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.features.ingress.sites.IngressException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;

class ProxySupplyTests {

	private final ProxyContainer proxy = mock();

	private final ProxySupply supply = new ProxySupply(new NodeName("a"), this.proxy, mock(), Clock.systemUTC());

	@Test
	void retireWhenAPullHasFailedForgetsItAndAllowsTheNextOne() {
		willThrow(new IngressException("it cannot pull", "load it")).given(this.proxy).ensureImage();
		this.supply.supplyImage();
		this.supply.supplyImage();
		then(this.proxy).should().ensureImage();
		assertThat(this.supply.problems()).hasSize(1);

		this.supply.retire();
		assertThat(this.supply.problems()).isEmpty();
		this.supply.supplyImage();
		then(this.proxy).should(times(2)).ensureImage();
	}

}
