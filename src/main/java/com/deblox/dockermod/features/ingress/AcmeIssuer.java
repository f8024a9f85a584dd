package com.deblox.dockermod.features.ingress;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;

import com.deblox.dockermod.base.outgoing.OutgoingException;
import com.deblox.dockermod.base.outgoing.OutgoingHttp;
import com.deblox.dockermod.features.ingress.IngressEntry.Account;

/**
 * Gets certificates from the ACME directory of the settings. Only {@link AcmeClient}
 * names the classes of acme4j, so a node that orders nothing does not load them.
 */
record AcmeIssuer(IngressProperties properties) implements Renewals.Issuer {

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

	/** Asks a server what the CA will ask it. */
	static void fetchToken(String server, Account account) {
		String token = UUID.randomUUID().toString();
		try {
			OutgoingHttp.Answer answer = new OutgoingHttp(Map.of(), null).send("GET",
					URI.create("http://" + server + ChallengeResponder.PREFIX + token), Map.of(), null, CHECK_TIME,
					MOST_BYTES);
			if (!answer.body().equals(ChallengeResponder.answerTo(token, account))) {
				throw new IngressException(
						"it leads to a server that does not pass a test challenge (status " + answer.status() + ")",
						FIX);
			}
		}
		catch (OutgoingException ex) {
			// not every host can reach its own public address, so the CA decides
		}
	}

	@Override
	public SiteCertificate order(String domain, Account account) throws InterruptedException {
		return new AcmeClient(this.properties, System.getenv()).order(domain, account);
	}
}
