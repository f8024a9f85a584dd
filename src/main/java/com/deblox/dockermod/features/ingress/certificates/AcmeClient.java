package com.deblox.dockermod.features.ingress.certificates;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import javax.net.ssl.SSLContext;

import com.deblox.dockermod.base.outgoing.OutgoingHttp;
import com.deblox.dockermod.base.outgoing.ProxyVariables;
import com.deblox.dockermod.features.ingress.settings.IngressProperties;
import com.deblox.dockermod.features.ingress.sites.IngressException;
import com.deblox.dockermod.features.ingress.sites.SiteCertificate;
import com.deblox.dockermod.features.ingress.store.IngressEntry;
import com.deblox.dockermod.server.security.CertificateAuthority;
import com.deblox.dockermod.server.security.Pem;
import org.shredzone.acme4j.Account;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.PollableResource;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.core.NestedExceptionUtils;

/**
 * Orders one certificate with acme4j, and keeps no connection afterwards.
 *
 * @param environment the variables of the process, which can name a proxy and CAs
 */
record AcmeClient(IngressProperties properties, Map<String, String> environment) {

	/** The time for a whole order. It is shorter than the pause before the next one. */
	private static final Duration TIME = Duration.ofMinutes(3);

	private static final long SHORTEST_PAUSE_MILLIS = 1000;

	private static final long LONGEST_PAUSE_MILLIS = 15_000;

	SiteCertificate order(String domain, IngressEntry.Account account) throws InterruptedException {
		HttpClient http = connect();
		// acme4j reads the body of an answer without a time limit
		FutureTask<SiteCertificate> order = new FutureTask<>(() -> order(domain, signIn(http, account)));
		Thread.ofVirtual().name("acme-order").start(order);
		try {
			return order.get(TIME.toSeconds(), TimeUnit.SECONDS);
		}
		catch (ExecutionException | TimeoutException ex) {
			if (ex.getCause() instanceof IngressException known) {
				throw known;
			}
			Throwable cause = NestedExceptionUtils.getMostSpecificCause(ex);
			throw new IngressException(
					"the order at " + this.properties.acmeDirectory().getHost() + " has failed ("
							+ Objects.toString(cause.getMessage(), "it does not answer") + ")",
					remedyFor(cause) + again(domain), (cause instanceof AcmeRateLimitedException limited)
							? limited.getRetryAfter().orElse(Instant.EPOCH) : Instant.EPOCH);
		}
		finally {
			order.cancel(true);
			http.shutdownNow();
		}
	}

	static String remedyFor(Throwable cause) {
		return (cause instanceof AcmeServerException refusal && refusal.getType()
			.toString()
			.matches("urn:ietf:params:acme:error:(invalid|unsupported)Contact"))
					? "the CA refuses the email address, so run 'dockermod ingress add HOST --email ADDRESS' with another one, or with an empty one"
					: "check dockermod.ingress.acme-directory and the way to it";
	}

	private static String again(String domain) {
		return ". The nodes try again later, or at once after 'dockermod certificates renew " + domain + "'";
	}

	private HttpClient connect() {
		try {
			HttpClient.Builder builder = HttpClient.newBuilder()
				.followRedirects(HttpClient.Redirect.NORMAL)
				.sslContext(trust());
			ProxyVariables.Choice proxy = new ProxyVariables(this.environment)
				.proxyFor(this.properties.acmeDirectory());
			if (proxy != null) {
				builder
					.proxy(ProxySelector.of(new InetSocketAddress(proxy.host().getHostName(), proxy.host().getPort())));
			}
			return builder.build();
		}
		catch (IOException | IllegalArgumentException | IllegalStateException ex) {
			throw new IngressException("the node cannot connect to the CA (" + ex + ")",
					"check dockermod.ingress.acme-ca-file, SSL_CERT_FILE and HTTPS_PROXY");
		}
	}

	private SSLContext trust() throws IOException {
		Path file = this.properties.acmeCaFile();
		return (file != null) ? SslBundle
			.of(new PemSslStoreBundle(null, PemSslStore.of(Pem.certificates(Files.readString(file)), null)))
			.createSslContext() : new OutgoingHttp(this.environment, null).trust();
	}

	/** The CA finds an existing account by its key. */
	private Account signIn(HttpClient http, IngressEntry.Account stored) throws AcmeException {
		Session session = new Session(this.properties.acmeDirectory(), new GenericAcmeProvider() {
			@Override
			public HttpClient createHttpClient(NetworkSettings settings) {
				return http;
			}
		});
		AccountBuilder builder = new AccountBuilder().agreeToTermsOfService().useKeyPair(stored.keys());
		return (stored.email().isEmpty() ? builder : builder.addEmail(stored.email())).create(session);
	}

	private static SiteCertificate order(String domain, Account account) throws AcmeException, InterruptedException {
		Order order = account.newOrder().domain(domain).create();
		for (Authorization authorization : order.getAuthorizations()) {
			if (authorization.getStatus() != Status.VALID) {
				Http01Challenge challenge = authorization.findChallenge(Http01Challenge.class)
					.orElseThrow(() -> new AcmeException("it offers no HTTP challenge"));
				if (challenge.getStatus() == Status.PENDING) {
					challenge.trigger();
				}
				if (await(challenge, Status.VALID) != Status.VALID) {
					throw new IngressException("the CA could not validate it (" + describe(challenge.getError()) + ")",
							"point its A and AAAA records at the ingress hosts, and open their port 80"
									+ again(domain));
				}
			}
		}
		KeyPair keys = CertificateAuthority.newKey();
		await(order, Status.READY);
		order.execute(keys);
		if (await(order, Status.VALID) != Status.VALID) {
			throw new AcmeException(describe(order.getError()));
		}
		return SiteCertificate.of(SiteCertificate.ACME, order.getCertificate().getCertificateChain(),
				keys.getPrivate());
	}

	/**
	 * Polls until the time of the order is over. The waits of acme4j fail if this host's
	 * clock is ahead of the CA's.
	 */
	static Status await(PollableResource resource, Status wanted) throws AcmeException, InterruptedException {
		long pause = 0;
		while (!List.of(wanted, Status.VALID, Status.INVALID).contains(resource.getStatus())) {
			Thread.sleep(pause);
			long asked = resource.fetch().map((retry) -> Duration.between(Instant.now(), retry).toMillis()).orElse(0L);
			pause = Math.clamp(asked, SHORTEST_PAUSE_MILLIS, LONGEST_PAUSE_MILLIS);
		}
		return resource.getStatus();
	}

	private static String describe(Optional<Problem> error) {
		return error.map(Problem::toString).orElse("it gives no reason");
	}
}
