package com.deblox.dockermod.frontends.webui;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;

import com.deblox.dockermod.base.engine.NodeName;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.util.HtmlUtils;

/**
 * The HTML document of the web UI: it loads the scripts, and holds no data. Its Content
 * Security Policy allows files and requests only from and to the nodes. Thread-safe.
 */
final class WebUiFrame {

	private static final int NONCE_SIZE = 16;

	private final boolean enabled;

	private final String template;

	private final NodeName self;

	private final Supplier<List<String>> others;

	private final SecureRandom random = new SecureRandom();

	/**
	 * Creates the frame.
	 * @param enabled whether this node may serve the web UI
	 * @param template the HTML with placeholders; missing in a jar that was built without
	 * the web UI
	 * @param others the addresses of the other nodes that the web UI may switch to
	 * @param provider the name of the OIDC provider, or an empty text
	 */
	WebUiFrame(boolean enabled, Resource template, NodeName self, Supplier<List<String>> others, String provider) {
		this.others = others;
		this.enabled = enabled;
		this.self = self;
		try {
			this.template = template.exists() ? template.getContentAsString(StandardCharsets.UTF_8)
				.replace("__PROVIDER__", HtmlUtils.htmlEscape(provider)) : "";
		}
		catch (IOException ex) {
			throw new UncheckedIOException("The web UI cannot be read from the jar", ex);
		}
	}

	/** Why this node does not serve the web UI, or {@code null} if it does. */
	@Nullable String whyAbsent() {
		if (!this.enabled) {
			return "This node serves no web UI, since its setting dockermod.page.enabled is false: use another node";
		}
		return this.template.isEmpty()
				? "This node was built without the web UI: build it with Node.js 26, and without -Dpage.skip" : null;
	}

	/**
	 * Renders the document for one browser.
	 * @param key the session's page key after a switch from another node, else empty
	 * @param path the path to show after such a switch, else empty
	 */
	ResponseEntity<String> open(HttpStatus status, String key, String path) {
		byte[] bytes = new byte[NONCE_SIZE];
		this.random.nextBytes(bytes);
		String nonce = Base64.getEncoder().encodeToString(bytes);
		String body = this.template.replace("__NONCE__", nonce)
			.replace("__NODE__", this.self.value())
			.replace("__KEY__", key)
			.replace("__PATH__", HtmlUtils.htmlEscape(path));
		return ResponseEntity.status(status)
			.contentType(new MediaType(MediaType.TEXT_HTML, StandardCharsets.UTF_8))
			.header("Content-Security-Policy", policy(nonce))
			// a form to another node must say where it comes from
			.header("Referrer-Policy", "strict-origin-when-cross-origin")
			.body(body);
	}

	private String policy(String nonce) {
		String nodes = String.join(" ", this.others.get());
		return "default-src 'none'; script-src 'self'; style-src 'self' 'nonce-" + nonce
				+ "'; img-src 'self' data:; font-src 'self'; connect-src 'self' " + nodes + "; form-action 'self' "
				+ nodes + "; base-uri 'none'; frame-ancestors 'none'";
	}

}
