/**
 * Signs users in with an OpenID Connect provider, and verifies its tokens.
 * <p>
 * A sign-in ends with an ordinary token, so sessions, certificates, streams and
 * revocation need no second mechanism, and no request waits for the provider. The command
 * gets the refresh token sealed with its name and time, so {@code token revoke} also ends
 * the renewal. The web UI compares the state with its own storage, because each published
 * port of the host can set a cookie.
 * <p>
 * Nimbus's SDK writes the requests and reads the answers, and Spring Security verifies
 * the JWTs. Spring Security's OAuth client is not used: it fetches the provider's
 * addresses at the start, keeps a sign-in in a session, and lacks the device flow.
 * Nimbus's own cache of keys makes clients wait when it expires.
 */
@ApplicationModule(id = "oidc",
		allowedDependencies = { "tokens", "observability", "security", "web", "bytes", "engine", "findings", "settings",
				"outgoing" })
@NullMarked
package com.deblox.dockermod.features.oidc;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
