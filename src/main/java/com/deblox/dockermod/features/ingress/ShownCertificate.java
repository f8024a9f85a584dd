package com.deblox.dockermod.features.ingress;

import java.time.Instant;
import java.util.List;

/**
 * What clients see of a certificate.
 */
record ShownCertificate(String source, List<String> names, String expires) {

	static ShownCertificate of(SiteCertificate certificate) {
		return new ShownCertificate(certificate.source(), certificate.names(),
				Instant.ofEpochSecond(certificate.end()).toString());
	}
}
