/**
 * The audit log: stores this node's audit records in files, and searches those of all
 * nodes.
 * <p>
 * The names in a record come from the indexes before the change, so the audit costs no
 * request to a daemon. The records are not in a shared map, because each node would hold
 * the history of all in memory. Logback's rolling files cannot share one limit fairly,
 * set no file mode, and do not tell what they have deleted or dropped.
 */
@ApplicationModule(id = "audit",
		allowedDependencies = { "index", "routing", "membership", "observability", "rest", "security", "web", "bytes",
				"client", "engine", "formats", "labels", "storage", "projects" })
@NullMarked
package com.deblox.dockermod.features.audit;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
