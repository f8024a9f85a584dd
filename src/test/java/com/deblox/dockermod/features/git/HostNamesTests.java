package com.deblox.dockermod.features.git;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class HostNamesTests {

	@Test
	void parseKeepsWhatAHelperCanReach() {
		assertThat(HostNames.parse("""
				127.0.0.1 localhost localhost.localdomain
				127.0.1.1\thost-a
				::1 ip6-localhost
				0.0.0.0 ads.example.com
				# 10.0.0.9 old
				 10.0.0.254  git.corp.test git # the server\r
				10.0.0.256 wrong
				10.0.0.1 a:b
				""")).containsExactly("host-a:host-gateway", "git.corp.test:10.0.0.254", "git:10.0.0.254");
	}

}
