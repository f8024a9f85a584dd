package com.deblox.dockermod.features.ingress;

import java.time.Instant;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * What clients see of a certificate.
 *
 * @param provider the DNS provider of its order, if it has one
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record ShownCertificate(String source, List<String> names, String expires, @Nullable String warning,
		@Nullable String provider) {

	static ShownCertificate of(SiteCertificate certificate, @Nullable DnsOrder order) {
		String expires = Instant.ofEpochSecond(certificate.end()).toString();
		if (order != null) {
			return new ShownCertificate("dns", certificate.names(), expires, null, order.provider());
		}
		return new ShownCertificate(certificate.source(), certificate.names(), expires, (certificate.source()
			.equals(SiteCertificate.OWN) && certificate.lacksIssuers())
					? "It comes without the certificates of its issuers, so clients refuse it unless they trust its issuer directly: add the full chain, such as fullchain.pem."
					: null,
				null);
	}
}
