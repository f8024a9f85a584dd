package com.deblox.dockermod.features.ingress;

import java.time.Instant;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * What clients see of a certificate.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ShownCertificate(String source, List<String> names, String expires, @Nullable String warning) {

	static ShownCertificate of(SiteCertificate certificate) {
		return new ShownCertificate(certificate.source(), certificate.names(), Instant.ofEpochSecond(certificate
			.end()).toString(), (certificate.source().equals(SiteCertificate.OWN) && certificate.lacksIssuers())
					? "It comes without the certificates of its issuers, so clients refuse it unless they trust its issuer directly: add the full chain, such as fullchain.pem."
					: null);
	}
}
