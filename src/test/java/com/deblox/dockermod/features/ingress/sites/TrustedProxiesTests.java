package com.deblox.dockermod.features.ingress.sites;

import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class TrustedProxiesTests {

	@ParameterizedTest
	@CsvSource(textBlock = """
			192.0.2.0/25,  192.0.2.127,   true
			192.0.2.0/25,  192.0.2.128,   false
			192.0.2.1,     192.0.2.1,     true
			192.0.2.1,     192.0.2.2,     false
			2001:db8::/33, 2001:DB8::1,   true
			2001:db8::/33, 2001:db9::1,   false
			::1,           ::1,           true
			2001:db8::/32, 32.1.13.184,   false
			32.1.13.0/24,  2001:db8::1,   false
			127.0.0.0/8,   localhost,     false
			localhost,     127.0.0.1,     false
			192.0.2.0/99,  192.0.2.1,     false
			""")
	void visitorInSkipsOnlyTrustedAddressesAndResolvesNoName(String network, String hop, boolean isTrusted) {
		assertThat(new TrustedProxies(List.of(network), List.of()).visitorIn("198.51.100.7, " + hop))
			.isEqualTo(isTrusted ? "198.51.100.7" : hop);
	}

}
