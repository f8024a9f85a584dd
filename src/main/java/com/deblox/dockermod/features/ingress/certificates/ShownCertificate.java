package com.deblox.dockermod.features.ingress.certificates;

import java.time.Instant;
import java.util.List;

import com.deblox.dockermod.features.ingress.sites.SiteCertificate;
import com.deblox.dockermod.features.ingress.store.DnsOrder;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * What clients see of a certificate.
 *
 * @param provider the DNS provider of its order, if it has one
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ShownCertificate(String source, List<String> names, String expires, @Nullable String warning,
		@Nullable String provider) {

	public static ShownCertificate of(SiteCertificate certificate, @Nullable DnsOrder order) {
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
