package com.deblox.dockermod.base.outgoing;

import java.net.URI;
import java.util.Map;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class ProxyVariablesTests {

	@ParameterizedTest
	@CsvSource(textBlock = """
			192.0.2.0/25,   192.0.2.127,   true
			192.0.2.0/25,   192.0.2.128,   false
			0.0.0.0/0,      192.0.2.1,     true
			0.0.0.0/0,      [2001:db8::1], false
			::/0,           192.0.2.1,     false
			2001:db8::/32,  [2001:db8::1], true
			192.0.2.0/33,   192.0.2.0,     false
			localhost/0,    192.0.2.1,     false
			""")
	void proxyForExemptsTheAddressesOfARange(String range, String host, boolean isExempt) throws OutgoingException {
		ProxyVariables variables = new ProxyVariables(Map.of("HTTP_PROXY", "proxy.test:3128", "NO_PROXY", range));
		assertThat(variables.proxyFor(URI.create("http://" + host)) == null).isEqualTo(isExempt);
	}

}
