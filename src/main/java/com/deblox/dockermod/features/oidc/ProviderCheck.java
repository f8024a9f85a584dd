package com.deblox.dockermod.features.oidc;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.settings.WrongSettingException;

/**
 * Finds out whether this node can use the provider, for the doctor.
 */
public final class ProviderCheck {

	/** The key of the issuer in a result. */
	static final String ISSUER = "issuer";

	/** The key of the problem in a result, if there is one. */
	static final String PROBLEM = "problem";

	/** The key of the fix for the problem. */
	static final String REMEDY = "remedy";

	private final OidcProperties settings;

	private final Runnable fetch;

	ProviderCheck(OidcProperties settings, Runnable fetch) {
		this.settings = settings;
		this.fetch = fetch;
	}

	/**
	 * Asks the provider now, which takes five seconds at most.
	 * @return the issuer, and the problem with its fix if there is one
	 */
	public Map<String, String> examine() {
		String issuer = this.settings.requiredIssuer();
		try {
			this.fetch.run();
			OidcProperties.secretIn(this.settings.clientSecretFile());
			return Map.of(ISSUER, issuer);
		}
		catch (ProviderException ex) {
			return Map.of(ISSUER, issuer, PROBLEM, String.valueOf(ex.getMessage()), REMEDY, ex.remedy());
		}
		catch (WrongSettingException ex) {
			return Map.of(ISSUER, issuer, PROBLEM, "the secret of the client cannot be read", REMEDY,
					"let the node read " + this.settings.clientSecretFile());
		}
	}

	/** Explains the result of {@link #examine} that a node has reported. */
	public static List<Finding> findings(String node, Map<String, String> result) {
		String problem = result.get(PROBLEM);
		return (problem == null) ? List.of() : List.of(Finding.error("sign-in", node, "On " + node + ", " + problem,
				"Nobody can sign in there, or renew a sign-in. People who have signed in work on until their token ends.",
				"on " + node + ": " + result.get(REMEDY)));
	}

	public static String issuerIn(Map<String, String> result) {
		return result.getOrDefault(ISSUER, "none");
	}

	public static Finding differentIssuers(String nodesByIssuer) {
		return Finding.warning("sign-in", "", "The nodes have different providers for the sign-in: " + nodesByIssuer,
				"A sign-in works at some nodes only.", "give each node the same settings dockermod.oidc.*");
	}

}
