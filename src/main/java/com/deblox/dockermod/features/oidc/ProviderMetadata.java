package com.deblox.dockermod.features.oidc;

import java.net.URI;
import java.net.URISyntaxException;
import java.text.ParseException;
import java.util.List;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.outgoing.Loopback;
import com.deblox.dockermod.base.settings.Ranges;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderEndpointMetadata;
import net.minidev.json.JSONObject;
import org.jspecify.annotations.Nullable;

/**
 * The addresses and keys that the provider publishes.
 *
 * @param authorization the address at which a person signs in
 * @param token the address that issues tokens
 * @param device the address that starts the device flow, if there is one
 * @param revocation the address that revokes a refresh token, if there is one
 * @param userInfo the address that describes the owner of a token, if there is one
 * @param scopes the scopes that the provider lists, if any
 * @param wantsSecretInForm whether the provider refuses the client's secret in a header
 * @param wantsConsent whether a request for a refresh token should prompt for consent
 */
record ProviderMetadata(URI authorization, URI token, @Nullable URI device, @Nullable URI revocation,
		@Nullable URI userInfo, List<String> scopes, boolean wantsSecretInForm, boolean wantsConsent, JWKSet keys) {

	private static final String REMEDY = "check the settings of the provider";

	/**
	 * Entra ID needs no prompt for consent, and where only administrators may consent, it
	 * would stop everybody else at one.
	 */
	private static final String FIELD_OF_ENTRA = "cloud_instance_name";

	/**
	 * Fetches the discovery document and the keys. Throws a {@link ProviderException} if
	 * that fails.
	 */
	static ProviderMetadata fetch(String issuer, ProviderHttp http, Deadline deadline) {
		JSONObject document = http.get(URI.create(issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration"),
				deadline);
		String named = String.valueOf(document.getOrDefault("issuer", ""));
		if (!named.equals(issuer)) {
			throw new ProviderException("the provider calls itself '" + printable(named) + "', and "
					+ OidcProperties.ISSUER + " is '" + issuer + "'",
					"set " + OidcProperties.ISSUER + " exactly as the provider writes it");
		}
		try {
			// the parser of the whole document also refuses faults in fields that no node
			// needs
			OIDCProviderEndpointMetadata endpoints = OIDCProviderEndpointMetadata.parse(document);
			List<String> methods = JSONObjectUtils.getStringList(document, "token_endpoint_auth_methods_supported",
					List.of());
			return new ProviderMetadata(
					required(issuer, endpoints.getAuthorizationEndpointURI(), "authorization_endpoint"),
					required(issuer, endpoints.getTokenEndpointURI(), "token_endpoint"),
					optional(issuer, endpoints.getDeviceAuthorizationEndpointURI()),
					optional(issuer, endpoints.getRevocationEndpointURI()),
					optional(issuer, endpoints.getUserInfoEndpointURI()),
					JSONObjectUtils.getStringList(document, "scopes_supported", List.of()),
					methods.contains(OidcProperties.POST) && !methods.contains(OidcProperties.BASIC),
					!document.containsKey(FIELD_OF_ENTRA),
					keys(http.get(required(issuer, JSONObjectUtils.getURI(document, "jwks_uri", null), "jwks_uri"),
							deadline)));
		}
		catch (com.nimbusds.oauth2.sdk.ParseException ex) {
			throw new ProviderException("the discovery document of the provider cannot be read ("
					+ printable(String.valueOf(ex.getMessage())) + ")", REMEDY);
		}
	}

	private static JWKSet keys(JSONObject document) {
		try {
			return JWKSet.parse(document).toPublicJWKSet();
		}
		catch (ParseException ex) {
			throw new ProviderException("the keys of the provider cannot be read", REMEDY);
		}
	}

	private static URI required(String issuer, @Nullable URI named, String field) {
		URI address = optional(issuer, named);
		if (address == null) {
			throw new ProviderException("the provider names no " + field + " with https", REMEDY);
		}
		return address;
	}

	/** Only a provider on this host may lead to an address without TLS. */
	private static @Nullable URI optional(String issuer, @Nullable URI named) {
		return (named != null && ("https".equals(named.getScheme()) || issuer.startsWith("http:")))
				? safe(named.toString()) : null;
	}

	/**
	 * Parses an address that nobody on the network can spoof: https, or http on loopback.
	 * Returns {@code null} for any other text.
	 */
	static @Nullable URI safe(String text) {
		try {
			URI address = new URI(text);
			boolean isSafe = address.getHost() != null && address.getRawUserInfo() == null
					&& address.getRawFragment() == null && address.getPort() <= Ranges.MAX_PORT
					&& ("https".equals(address.getScheme())
							|| ("http".equals(address.getScheme()) && isLoopback(address)));
			return isSafe ? address : null;
		}
		catch (URISyntaxException ex) {
			return null;
		}
	}

	static boolean isLoopback(URI address) {
		return Loopback.isHost(address.getHost());
	}

	/** Makes a text of the provider safe to show in a message. */
	static String printable(String text) {
		return text.substring(0, Math.min(text.length(), 200)).replaceAll("\\p{C}", "?");
	}

}
