package com.deblox.dockermod.frontends.api;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

import com.deblox.dockermod.base.formats.IntendedCluster;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.security.CertificateAuthority;
import com.deblox.dockermod.server.security.Pem;
import com.deblox.dockermod.server.security.PersonalCertificates;
import com.deblox.dockermod.server.security.SignedToken;
import com.fasterxml.jackson.annotation.JsonInclude;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;

/**
 * Serves the certificate of the cluster's CA without authentication, and issues client
 * certificates to users.
 */
@ApiController
class CertificatesController {

	private static final MediaType PEM = MediaType.valueOf("application/x-pem-file");

	private final PersonalCertificates certificates;

	private final Function<HttpServletRequest, @Nullable String> tlsUrl;

	private final String cluster;

	CertificatesController(String cluster, PersonalCertificates certificates,
			Function<HttpServletRequest, @Nullable String> tlsUrl) {
		this.certificates = certificates;
		this.tlsUrl = tlsUrl;
		this.cluster = cluster;
	}

	@GetMapping("/cluster/authority")
	Authority authority(HttpServletRequest request, HttpServletResponse response) {
		// a node without a secret answers with an error, which keeps this header
		response.setHeader(IntendedCluster.HEADER, this.cluster);
		return new Authority(authorities(), this.tlsUrl.apply(request));
	}

	@GetMapping("/cluster/authority.pem")
	ResponseEntity<byte[]> authorityAsFile() {
		return ResponseEntity.ok().contentType(PEM).body(authorities().getBytes(StandardCharsets.US_ASCII));
	}

	@PostMapping("/cluster/certificates")
	Issued issue(HttpServletRequest request) throws IOException {
		JsonFields body = JsonFields.read(request, "{\"publicKey\": \"-----BEGIN PUBLIC KEY-----…\"}",
				List.of("publicKey"));
		X509Certificate certificate = this.certificates.issue(request, body.text("publicKey", ""));
		SignedToken token = Objects.requireNonNull(PersonalCertificates.read(certificate));
		ObservedRequests.describe(request, "id=" + token.id());
		return new Issued(Pem.of(List.of(certificate)), authorities(), token.id(), token.caller().name(),
				token.expires().toString());
	}

	private String authorities() {
		return Pem.of(this.certificates.authorities().stream().map(CertificateAuthority::certificate).toList());
	}

	/** The certificate of the cluster's authority. */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Authority(String authority, @Nullable String url) {
	}

	/** A new client certificate. */
	record Issued(String certificate, String authority, String id, String name, String expires) {
	}

}
