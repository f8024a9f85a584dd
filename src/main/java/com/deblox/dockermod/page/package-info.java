/**
 * Serves the web page, and the sessions of people who use it.
 */
@ApplicationModule(allowedDependencies = { "oidc", "cluster", "web", "security", "engine" })
@NullMarked
package com.deblox.dockermod.page;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
