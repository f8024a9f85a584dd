/**
 * Authenticates clients by tokens, certificates and web UI sessions, keeps the cluster's
 * secret and certificate authority, and decides what a role allows.
 * <p>
 * Personal tokens use HS256: each node may issue tokens anyway, and public keys would be
 * a second secret to distribute. Spring Security's {@code JwtDecoder} would need one
 * decoder for each secret. Strangers see the CA's public key, so PBKDF2 makes each guess
 * of the secret slow, and a node derives the key only at its first use. Spring's
 * {@code server.ssl.client-auth} does not switch client certificates on: a node that
 * already has this setting would suddenly need no token, and without a trust store Java
 * trusts every public CA.
 * <p>
 * A session is a sealed cookie, because sessions in a shared map would end when all nodes
 * stop. The cookie names its token by a fingerprint or an id, so somebody who learns the
 * secret later cannot read the token from it. A cookie that is only signed would tell
 * other ports of the host who uses the web UI, and with a CSRF token in place of the page
 * key they could use it without a browser. A token in the browser's storage could be
 * stolen by an injected script, and used for months.
 * <p>
 * With HTTP Basic nobody can sign out, so a 401 to the web UI has no
 * {@code WWW-Authenticate}, and a password that the browser remembers for {@code /docs}
 * does not count there. CORS would open each API to scripts of other addresses, so a
 * ticket takes a session to another node. Without a browser, anybody can claim any
 * origin. So a user gets a ticket only at an address that the node knows as its own, and
 * cannot sign in the visitors of a foreign website as that user.
 */
@ApplicationModule(id = "security",
		allowedDependencies = { "web", "bytes", "docker", "engine", "linux", "settings", "storage" })
@NullMarked
package com.deblox.dockermod.server.security;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
