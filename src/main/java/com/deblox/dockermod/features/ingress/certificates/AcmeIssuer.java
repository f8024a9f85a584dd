package com.deblox.dockermod.features.ingress.certificates;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;

import com.deblox.dockermod.base.outgoing.OutgoingException;
import com.deblox.dockermod.base.outgoing.OutgoingHttp;
import com.deblox.dockermod.features.ingress.settings.IngressProperties;
import com.deblox.dockermod.features.ingress.sites.IngressException;
import com.deblox.dockermod.features.ingress.sites.SiteCertificate;
import com.deblox.dockermod.features.ingress.store.IngressEntry.Account;

/**
 * Gets certificates from the ACME directory of the settings. Only {@link AcmeClient}
 * names the classes of acme4j, so a node that orders nothing does not load them.
 */
public record AcmeIssuer(IngressProperties properties) implements Renewals.Issuer {

	private static final Duration CHECK_TIME = Duration.ofSeconds(5);

	private static final int MOST_BYTES = 1024;

	private static final String FIX = "point its A and AAAA records at the ingress hosts. If only the hosts get other DNS answers, set dockermod.ingress.check-dns to false";

	@Override
	public void check(String domain, Account account) {
		if (this.properties.checkDns()) {
			try {
				// the resolver of the host limits this wait
				InetAddress.getAllByName(domain);
			}
			catch (UnknownHostException ex) {
				throw new IngressException("it has no DNS record", FIX);
			}
			fetchToken(domain, account);
		}
	}

	/**
	 * Asks a server what the CA will ask it. After a redirect, it asks the same server
	 * with HTTPS, and leaves any other place to the CA.
	 */
	static void fetchToken(String server, Account account) {
		String token = UUID.randomUUID().toString();
		try {
			OutgoingHttp.Answer answer = fetch("http://" + server, token);
			if (isRedirect(answer)) {
				answer = fetch("https://" + server, token);
			}
			if (!isRedirect(answer) && !answer.body().equals(ChallengeResponder.answerTo(token, account))) {
				throw new IngressException(
						"it leads to a server that does not pass a test challenge (status " + answer.status() + ")",
						FIX);
			}
		}
		catch (OutgoingException ex) {
			// not every host can reach its own public address, and the CA accepts any
			// certificate, so it decides
		}
	}

	private static OutgoingHttp.Answer fetch(String origin, String token) throws OutgoingException {
		return new OutgoingHttp(Map.of(), null).send("GET", URI.create(origin + ChallengeResponder.PREFIX + token),
				Map.of(), null, CHECK_TIME, MOST_BYTES);
	}

	private static boolean isRedirect(OutgoingHttp.Answer answer) {
		return answer.status() / 100 == 3;
	}

	@Override
	public SiteCertificate order(String domain, Account account) throws InterruptedException {
		return new AcmeClient(this.properties, System.getenv()).order(domain, account);
	}
}
