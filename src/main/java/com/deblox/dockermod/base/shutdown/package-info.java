/**
 * Shuts a node down gracefully, within a limited time, and restarts it.
 * <p>
 * Tomcat's own graceful shutdown is not used, because it closes the port first, and
 * clients would get no explanation.
 */
@ApplicationModule(id = "shutdown", allowedDependencies = {})
@NullMarked
package com.deblox.dockermod.base.shutdown;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
