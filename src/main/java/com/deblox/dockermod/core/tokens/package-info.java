/**
 * The tokens of people: which ones were issued, and which ones are revoked.
 * <p>
 * Tokens are signed, and not only kept in a shared map, which is lost when all nodes
 * stop. A renewed token keeps its id and its time of issue, so one revocation covers all
 * its renewals.
 */
@ApplicationModule(id = "tokens", allowedDependencies = { "membership", "security", "web", "engine", "storage" })
@NullMarked
package com.deblox.dockermod.core.tokens;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
