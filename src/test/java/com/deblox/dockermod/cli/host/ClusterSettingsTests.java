package com.deblox.dockermod.cli.host;

import com.deblox.dockermod.base.docker.HostAddress;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class ClusterSettingsTests {

	@ParameterizedTest
	@CsvSource({ "192.88.99.1, , false, true", "192.88.99.1, false, true, false", "10.0.0.1, , false, false",
			"10.0.0.1, true, false, true", "10.0.0.1, , true, true" })
	void plainPortIsClosedAtAPublicAddressUnlessTheUserOpensIt(String address, @Nullable Boolean chosen,
			boolean wasClosed, boolean isClosed) {
		assertThat(ClusterSettings.isTlsOnly(new HostAddress("eth0", address), chosen, wasClosed)).isEqualTo(isClosed);
	}

}
