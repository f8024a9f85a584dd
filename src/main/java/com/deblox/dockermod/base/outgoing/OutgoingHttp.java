package com.deblox.dockermod.base.outgoing;

import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

import com.deblox.dockermod.base.outgoing.OutgoingException.Kind;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.auth.BasicScheme;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.impl.routing.DefaultProxyRoutePlanner;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.HostnameVerificationPolicy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.net.URIAuthority;
import org.jspecify.annotations.Nullable;

/**
 * Sends a request to a service outside the cluster, within a limit for time and size. It
 * follows no redirects and repeats nothing. It keeps no connection and no thread between
 * requests, so it needs no closing. Thread-safe.
 */
public final class OutgoingHttp {

	private static final Http1Config HEAD_LIMITS = Http1Config.custom()
		.setMaxLineLength(16 * 1024)
		.setMaxHeaderCount(200)
		.build();

	private final Map<String, String> environment;

	private @Nullable SSLContext trust;

	/**
	 * Creates a client, and reads no file yet.
	 * @param environment the variables of the process
	 * @param trust the only certificate authorities to trust, or {@code null} for those
	 * of Java, the host and {@code SSL_CERT_FILE}
	 */
	public OutgoingHttp(Map<String, String> environment, @Nullable SSLContext trust) {
		this.environment = environment;
		this.trust = trust;
	}

	/**
	 * Returns the answer of the service, whatever its status is.
	 * @param address an absolute HTTP address. A login in it is not sent
	 * @param timeout the time for everything, from the lookup to the last byte
	 * @param mostBytes how much of the answer's body is read
	 */
	public Answer send(String method, URI address, Map<String, String> headers, byte @Nullable [] body,
			Duration timeout, int mostBytes) throws OutgoingException {
		ProxyVariables.Choice proxy = new ProxyVariables(this.environment).proxyFor(address);
		HttpUriRequestBase request = new HttpUriRequestBase(method, address);
		request.setAuthority(new URIAuthority(request.getAuthority().getHostName(), address.getPort()));
		headers.forEach(request::setHeader);
		if (body != null) {
			request.setEntity(new ByteArrayEntity(body, null));
		}
		// a lookup and a trickling answer have no time limit of their own
		FutureTask<Answer> call = new FutureTask<>(() -> exchange(request, proxy, mostBytes));
		Thread.ofVirtual().name("outgoing-http").start(call);
		try {
			return call.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (TimeoutException ex) {
			throw new OutgoingException(Kind.TIMEOUT,
					"it does not answer in time" + ((proxy != null) ? " through " + proxy : ""));
		}
		catch (ExecutionException ex) {
			throw explain(ex.getCause(), proxy);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new OutgoingException(Kind.INTERRUPTED, "this node stops");
		}
		finally {
			// the interrupt closes the socket of a virtual thread
			call.cancel(true);
		}
	}

	private Answer exchange(HttpUriRequestBase request, ProxyVariables.@Nullable Choice proxy, int mostBytes)
			throws IOException {
		HttpClientContext context = HttpClientContext.create();
		if (proxy != null && proxy.login() != null) {
			BasicScheme login = new BasicScheme();
			login.initPreemptive(proxy.login());
			context.resetAuthExchange(proxy.host(), login);
		}
		boolean isSecure = "https".equalsIgnoreCase(request.getScheme());
		CloseableHttpClient client = client(proxy, isSecure);
		try {
			// closing the response would read its body to the end
			ClassicHttpResponse response = client.executeOpen(null, request, context);
			// the client returns the refusal of a tunnel as if the service had answered
			if (proxy != null && (response.getCode() == 407 || (isSecure && context.getSSLSession() == null))) {
				throw refusal(proxy, response.getCode());
			}
			return read(response, mostBytes);
		}
		finally {
			client.close(CloseMode.IMMEDIATE);
		}
	}

	/** Tinyproxy answers a wrong login with 401. */
	private static OutgoingException refusal(ProxyVariables.Choice proxy, int status) {
		return new OutgoingException(Kind.PROXY, proxy + " answers " + status
				+ ((status == 407 || status == 401) ? ", so its login is missing or wrong" : ""));
	}

	private CloseableHttpClient client(ProxyVariables.@Nullable Choice proxy, boolean isSecure)
			throws OutgoingException {
		PoolingHttpClientConnectionManagerBuilder connections = PoolingHttpClientConnectionManagerBuilder.create()
			.setConnectionFactory(ManagedHttpClientConnectionFactory.builder().http1Config(HEAD_LIMITS).build());
		if (isSecure) {
			connections
				.setTlsSocketStrategy(new DefaultClientTlsStrategy(trust(), HostnameVerificationPolicy.BUILTIN, null));
		}
		return HttpClients.custom()
			.setConnectionManager(connections.build())
			.setRoutePlanner(
					(proxy != null) ? new DefaultProxyRoutePlanner(proxy.host()) : new DefaultRoutePlanner(null))
			.setDefaultRequestConfig(RequestConfig.custom().setProtocolUpgradeEnabled(false).build())
			.setUserAgent("DockerMod")
			.disableRedirectHandling()
			.disableAutomaticRetries()
			.disableCookieManagement()
			.disableContentCompression()
			.build();
	}

	/** Returns the CAs of this client, for a library that brings its own. */
	public synchronized SSLContext trust() throws OutgoingException {
		if (this.trust == null) {
			this.trust = HostTrust.load(this.environment, HostTrust.BUNDLES);
		}
		return this.trust;
	}

	private static Answer read(ClassicHttpResponse response, int mostBytes) throws IOException {
		Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		for (Header header : response.getHeaders()) {
			headers.putIfAbsent(header.getName(), header.getValue());
		}
		HttpEntity entity = response.getEntity();
		byte[] body = (entity != null && mostBytes > 0) ? entity.getContent().readNBytes(mostBytes) : new byte[0];
		return new Answer(response.getCode(), headers, new String(body, StandardCharsets.UTF_8),
				entity != null && body.length == mostBytes);
	}

	/** The messages of most exceptions can have the address, which can be a secret. */
	private static OutgoingException explain(@Nullable Throwable failure, ProxyVariables.@Nullable Choice proxy) {
		if (failure instanceof OutgoingException known) {
			return known;
		}
		if (failure instanceof SSLException) {
			return new OutgoingException(Kind.TLS, "TLS fails (" + failure.getMessage() + ")");
		}
		if (failure instanceof ConnectException || failure instanceof UnknownHostException
				|| failure instanceof NoRouteToHostException) {
			return (proxy != null) ? new OutgoingException(Kind.PROXY, proxy + " cannot be reached")
					: new OutgoingException(Kind.UNREACHABLE, "it cannot be reached");
		}
		return new OutgoingException(Kind.BROKEN,
				"the connection fails" + ((failure != null) ? " with " + failure.getClass().getSimpleName() : ""));
	}

	/**
	 * The answer of a service.
	 *
	 * @param headers the first value of each header, by its name in any case
	 * @param body the body, read as UTF-8
	 * @param isCut whether the body reached the limit
	 */
	public record Answer(int status, Map<String, String> headers, String body, boolean isCut) {

		/** Never shows the body, which can have tokens. */
		@Override
		public String toString() {
			return "Answer[" + this.status + "]";
		}

	}

}
