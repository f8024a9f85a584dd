package com.deblox.dockermod.features.ingress;

import java.net.URI;
import java.util.List;

import com.deblox.dockermod.features.ingress.sites.SiteAddress;
import com.deblox.dockermod.fuzz.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A label with domains is refused, or means plain host names, wildcards and paths.
 */
class DomainFuzzTarget extends FuzzTarget {

	@Override
	protected boolean check(byte[] input) {
		List<SiteAddress> sites;
		try {
			sites = SiteAddress.parseAll(text(input));
		}
		catch (IllegalArgumentException ex) {
			return false;
		}
		for (SiteAddress site : sites) {
			URI uri = URI.create("https://" + site.serverName() + site.path()).normalize();
			assertThat(uri.getHost()).isEqualTo(site.serverName());
			assertThat(site.domain()).isIn(site.serverName(), "*." + site.serverName());
			assertThat(uri.getPath()).isEqualTo(site.path());
			assertThat(site.serverName() + site.path()).doesNotContain("`", "{", "(", "*");
			assertThat(SiteAddress.parseAll(site.toString())).containsExactly(site);
		}
		return true;
	}

	@Override
	protected List<byte[]> samples() {
		return utf8("shop.example.com", "Example.com/api/v1/, xn--bcher-kva.example/.well-known");
	}

	@Override
	protected List<byte[]> tokens() {
		return utf8("`", "{{", "/..", "//", "*.", ",", ":80", "%2f", "\n", "-", "a", "/b", ".c");
	}

}
