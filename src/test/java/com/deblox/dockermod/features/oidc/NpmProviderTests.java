package com.deblox.dockermod.features.oidc;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.Caller;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * Sign-ins with a second real provider on loopback, npm's oidc-provider. It has name and
 * groups only in UserInfo, and sends a refresh token only after a prompt for consent.
 */
class NpmProviderTests {

	private static final Path SCRIPT = Path.of("src/test/resources/clients/oidc-provider/provider.js");

	private static final Path MODULES = Path.of("target/clients/oidc-provider/node_modules");

	private static final Pattern FORM = Pattern.compile("<form [^>]*action=\"([^\"]+)\"");

	private static final Pattern HIDDEN = Pattern.compile("<input type=\"hidden\" name=\"(\\w+)\" value=\"([^\"]*)\"");

	private static final Caller ANN = new Caller("ann@oidc");

	private static @Nullable Process process;

	private static String issuer = "";

	private static String secretFile = "";

	private final Map<String, String> cookies = new HashMap<>();

	@BeforeAll
	static void start(@TempDir Path folder) throws IOException {
		secretFile = Files.writeString(folder.resolve("secret"), TestProvider.SECRET).toString();
		if (!Files.isDirectory(MODULES)) {
			return;
		}
		Path output = folder.resolve("output");
		ProcessBuilder node = new ProcessBuilder("node", SCRIPT.toString()).redirectErrorStream(true)
			.redirectOutput(output.toFile());
		node.environment()
			.putAll(Map.of("NODE_PATH", MODULES.toAbsolutePath().toString(), "SECRET", TestProvider.SECRET));
		process = node.start();
		await().atMost(Duration.ofMinutes(2))
			.untilAsserted(() -> assertThat(Files.readString(output)).containsPattern("(?m)^http:\\S+\n"));
		issuer = Files.readAllLines(output).stream().filter((line) -> line.startsWith("http:")).findFirst().orElse("");
	}

	@BeforeEach
	void needProvider() {
		assumeFalse(issuer.isEmpty(), "oidc-provider needs Node.js 26 or later, and script/test to install it");
	}

	@AfterAll
	static void stop() {
		if (process != null) {
			process.destroyForcibly();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "basic", "post", "public", "signed" })
	void signInInABrowserRenewsUntilItsEnd(String client) {
		SignInSteps steps = steps(client);
		SignIns.SignedIn signedIn = steps.inBrowser(this::code);
		assertThat(signedIn.token().caller()).isEqualTo(ANN);
		SignIns.SignedIn renewed = steps.renew(signedIn);
		assertThat(renewed.token().caller()).isEqualTo(ANN);
		steps.signIns.end(renewed.renewal());
		assertThatThrownBy(() -> steps.renew(renewed)).hasMessageContaining("invalid_grant");
	}

	@ParameterizedTest
	@ValueSource(strings = { "basic", "post", "public" })
	void signInOnADeviceRenews(String client) {
		SignInSteps steps = steps(client);
		steps.assertRenewable(steps.onDevice((address) -> assertThat(browse(address).body()).contains("Success")), ANN);
	}

	private static SignInSteps steps(String client) {
		List<String> settings = new ArrayList<>(
				List.of("client-id", client, "admins", "ops", "scopes", "openid profile offline_access groups"));
		if (!client.equals("public")) {
			settings.addAll(List.of("client-secret-file", secretFile));
		}
		if (client.equals("post")) {
			settings.addAll(List.of("client-auth-method", "client_secret_post"));
		}
		return new SignInSteps(issuer, settings.toArray(String[]::new));
	}

	private String code(URI address) {
		HttpResponse<String> last = browse(address);
		String back = last.headers().firstValue("Location").orElse(last.body());
		assertThat(back).startsWith(SignInSteps.REDIRECT).contains("code=");
		return SignInSteps.fields(URI.create(back).getRawQuery()).getOrDefault("code", "");
	}

	/** Follows redirects and submits forms, until the provider is done. */
	private HttpResponse<String> browse(URI address) {
		HttpResponse<String> page = send(HttpRequest.newBuilder(address));
		for (int step = 0; step < 10; step++) {
			String next = page.headers().firstValue("Location").orElse("");
			Matcher form = FORM.matcher(page.body());
			if (!next.isEmpty() && !next.startsWith(SignInSteps.REDIRECT)) {
				page = send(HttpRequest.newBuilder(address.resolve(next)));
			}
			else if (form.find()) {
				page = send(HttpRequest.newBuilder(address.resolve(form.group(1)))
					.header("Content-Type", "application/x-www-form-urlencoded")
					.POST(HttpRequest.BodyPublishers.ofString(HIDDEN.matcher(page.body())
						.results()
						.map((field) -> field.group(1) + "=" + field.group(2))
						.collect(Collectors.joining("&")))));
			}
			else {
				break;
			}
		}
		return page;
	}

	private HttpResponse<String> send(HttpRequest.Builder request) {
		HttpResponse<String> response = SignInHttp
			.send(request.header("Accept", "text/html").header("Cookie", String.join("; ", this.cookies.values())));
		for (String cookie : response.headers().allValues("Set-Cookie")) {
			this.cookies.put(cookie.substring(0, cookie.indexOf('=')), cookie.substring(0, cookie.indexOf(';')));
		}
		return response;
	}

}
