/**
 * Signs people in with the company's provider (OpenID Connect), and verifies its tokens.
 */
@ApplicationModule(allowedDependencies = { "tokens", "observability", "web", "security", "settings", "engine" })
@NullMarked
package com.deblox.dockermod.oidc;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
