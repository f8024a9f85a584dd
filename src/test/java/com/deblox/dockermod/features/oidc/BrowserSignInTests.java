package com.deblox.dockermod.features.oidc;

import java.net.URI;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.stream.Collectors;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import com.deblox.dockermod.Slow;

import static com.deblox.dockermod.features.oidc.ProviderTokenTests.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The sign-in to the web UI, with the requests that its script sends.
 */
class BrowserSignInTests {

	private static final String OVER = "This sign-in is too old, or began somewhere else: ";

	private final TestProvider provider = TestProvider.get();

	private final SignInNode node = SignInNode.first();

	@BeforeEach
	void addPeople() {
		this.provider.knows("alice", "/dev/team");
		this.provider.knows("guest", "sales");
	}

	@Test
	void frameNamesTheProvider() {
		HttpResponse<String> frame = SignInHttp
			.send(this.node.request("/ui/signed-in?code=c&state=s").header("Sec-Fetch-Site", "cross-site"));
		assertThat(frame.statusCode()).isEqualTo(200);
		assertThat(frame.body()).contains("name=\"provider\" content=\"127.0.0.1\"");
	}

	@Test
	void beginKeepsItsSecretsInASealedCookie() {
		HttpResponse<String> begun = begin();
		Map<String, String> query = query(URI.create(SignInHttp.json(begun).path("address").asString()));
		assertThat(query).containsEntry("code_challenge_method", "S256")
			.containsEntry("scope", "openid profile email")
			.containsEntry("redirect_uri", this.node.origin + "/ui/signed-in");
		assertThat(begun.headers().firstValue("Set-Cookie").orElseThrow())
			.contains("HttpOnly", "SameSite=Strict", "Path=/ui/signed-in", "Max-Age=900")
			.doesNotContain(query.get("state"), query.get("nonce"));
	}

	@Slow
	@Test
	void finishAtAnotherNodeBeginsASession() {
		SignInNode other = SignInNode.second();
		HttpResponse<String> begun = begin();
		HttpResponse<String> finished = finish(other, cookies(begun), atProvider(begun, "alice"));
		assertThat(finished.body()).contains("\"name\":\"alice@oidc\"", "\"signedIn\":true")
			.doesNotContain("\"token\"", "renewal");
		assertThat(cookies(finished)).contains("dockermod-sign-in=;");
		HttpResponse<String> me = SignInHttp.send(other.request("/cluster/me")
			.header("Cookie", cookies(finished))
			.header("X-DockerMod-Page", SignInHttp.json(finished).path("key").asString()));
		assertThat(me.body()).contains("\"name\":\"alice@oidc\",\"role\":\"user\",\"groups\":[\"dev\"]");
	}

	@Test
	void signInsLeaveTheRegisterEmpty() {
		for (int i = 0; i < 3; i++) {
			HttpResponse<String> begun = begin();
			assertThat(finish(this.node, cookies(begun), atProvider(begun, "alice")).statusCode()).isEqualTo(200);
		}
		assertThat(this.node.tokens().all()).isEmpty();
	}

	@Test
	void finishWithoutItsCookieIsRefused() {
		HttpResponse<String> begun = begin();
		Map<String, String> back = atProvider(begun, "alice");
		assertRefused(finish(this.node, "other=1", back), 401, OVER);
		assertRefused(finish(this.node, cookies(begin()), back), 401, OVER);
		assertThat(finish(this.node, cookies(begin()) + "; " + cookies(begun), back).statusCode()).isEqualTo(200);
	}

	@Test
	void finishWithTheCodeOfAnotherSignInIsRefused() {
		String code = atProvider(begin(), "alice").getOrDefault("code", "");
		HttpResponse<String> own = begin();
		assertRefused(
				finish(this.node, cookies(own),
						Map.of("code", code, "state", SignInHttp.json(own).path("state").asString())),
				401, "The provider refused the sign-in (invalid_grant");
	}

	@Test
	void finishWithAnotherNonceIsRefused() {
		HttpResponse<String> begun = begin();
		String address = SignInHttp.json(begun).path("address").asString().replace("nonce=", "nonce=other");
		assertRefused(finish(this.node, cookies(begun), query(this.provider.visit(address, "alice"))), 401,
				"The provider's token belongs to another sign-in: ");
	}

	@Test
	void finishOfAPersonWithoutARoleSaysWhomToAsk() {
		HttpResponse<String> begun = begin();
		assertRefused(finish(this.node, cookies(begun), atProvider(begun, "guest")), 403,
				"guest@oidc is in no group that may use this cluster: ask ops@example.com for access");
	}

	@Test
	void finishWhileTheProviderIsDownSaysSo() {
		HttpResponse<String> begun = begin();
		Map<String, String> back = atProvider(begun, "alice");
		this.provider.isDown = true;
		try {
			assertRefused(finish(this.node, cookies(begun), back), 503,
					"The sign-in does not work now, because the provider answers with status 502: ");
		}
		finally {
			this.provider.isDown = false;
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "/ui/sign-in", "/ui/signed-in", "/sign-in/device", "/sign-in/renew" })
	void stepFromAnotherSiteIsRefused(String path) {
		assertRefused(SignInHttp.send(this.node.post(path, Map.of()).header("Origin", "http://127.0.0.1:1")), 403,
				"This came from a page of another site");
	}

	@Test
	void sealedSignInIsNothingElse() {
		String sealed = cookies(begin()).replace("dockermod-sign-in=", "");
		assertRefused(SignInHttp.send(this.node.post("/sign-in/renew", Map.of("renewal", sealed))), 401, OVER);
		assertRefused(SignInHttp.send(this.node.post("/sign-in/poll", Map.of("flow", sealed))), 401, OVER);
		assertRefused(SignInHttp.send(this.node.post("/sign-in/renew", Map.of())), 400, "The body has no renewal: ");
	}

	@Test
	void commandGetsItsCodeOnlyOnLoopback() {
		assertRefused(
				SignInHttp
					.send(this.node.post("/sign-in/browser", Map.of("redirect", this.node.origin + "/ui/signed-in"))),
				400, "The redirect is ");
	}

	private HttpResponse<String> begin() {
		return SignInHttp.send(this.node.post("/ui/sign-in", Map.of()).header("Origin", this.node.origin));
	}

	private Map<String, String> atProvider(HttpResponse<String> begun, String name) {
		return query(this.provider.visit(SignInHttp.json(begun).path("address").asString(), name));
	}

	private static HttpResponse<String> finish(SignInNode node, String cookies, Map<String, String> back) {
		return SignInHttp
			.send(node.post("/ui/signed-in", back).header("Origin", node.origin).header("Cookie", cookies));
	}

	private static String cookies(HttpResponse<String> response) {
		return response.headers()
			.allValues("Set-Cookie")
			.stream()
			.map((set) -> set.substring(0, set.indexOf(';')))
			.collect(Collectors.joining("; "));
	}

	private static Map<String, String> query(URI address) {
		return SignInSteps.fields(address.getRawQuery());
	}

}
