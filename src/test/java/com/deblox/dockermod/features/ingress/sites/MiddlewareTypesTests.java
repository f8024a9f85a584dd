package com.deblox.dockermod.features.ingress.sites;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what is refused. {@code TraefikFileTests} has what passes.
 */
class MiddlewareTypesTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			{}                                                                | no supported type
			{"basicauth": {}}                                                 | one of basicAuth, compress
			{"compress": {}, "headers": {"stsSeconds": 1}}                    | exactly one
			{"forwardAuth": {"address": "http://hidden.test"}}                | no supported type
			{"errors": {"service": "hidden"}}                                 | no supported type
			{"chain": {"middlewares": ["hidden"]}}                            | no supported type
			{"compress": null}                                                | write compress: {}
			{"headers": {}}                                                   | use stsSeconds
			{"headers": {"customRequestHeaders": {"A": "hidden"}}}            | unsupported options
			{"headers": {"customResponseHeaders": {"A": 1}}}                  | must be a map
			{"headers": {"customResponseHeaders": {"A": "\\u007fhidden"}}}    | printable ASCII
			{"basicAuth": {"usersFile": "/hidden"}}                           | unsupported options
			{"basicAuth": {"realm": "hidden"}}                                | users is missing
			{"basicAuth": {"users": []}}                                      | htpasswd
			{"basicAuth": {"users": ["ada:hidden"]}}                          | htpasswd
			{"basicAuth": {"users": ["ada:$$apr1$$hidden$$aaaaaaaaaaaaaaaaaaaaaa"]}} | htpasswd
			{"rateLimit": {"average": 1.0}}                                   | whole number
			{"rateLimit": {"average": 1, "period": "1 day"}}                  | a time
			{"redirectRegex": {"regex": "(?=hidden)", "replacement": "a"}}    | expression of Go
			""")
	void flawNamesTheFixAndNoValue(String definition, String flaw) {
		assertThat(new Middleware("a", definition).flaw()).contains(flaw).doesNotContain("hidden");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "10.1", "010.0.0.1", "10.0.0.0/33", "10.0.0.0/08", "10.0.0.0/", "example.test",
			"[::1]", "::1/129", "::00001", "fe80::1%1", "1:2" })
	void networkThatGoCannotReadIsAFlaw(String network) {
		assertThat(new Middleware("a", "{\"ipAllowList\": {\"sourceRange\": [\"" + network + "\"]}}").flaw())
			.contains("addresses or networks");
	}

}
