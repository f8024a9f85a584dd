/**
 * Metrics, traces and the audit log of the requests that this node serves.
 * <p>
 * Spring's observation of HTTP requests is not used, because it knows paths but no
 * containers or nodes, and costs far more. Spring Boot's starter for OpenTelemetry would
 * add libraries, and make trace ids of its own. Only the node that received a request
 * writes its audit record, so that changes can be counted.
 */
@ApplicationModule(id = "observability", allowedDependencies = { "security", "web", "engine", "formats", "settings" })
@NullMarked
package com.deblox.dockermod.server.observability;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
