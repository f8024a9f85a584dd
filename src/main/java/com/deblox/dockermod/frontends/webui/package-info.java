/**
 * Serves the web UI, and the sessions of its users.
 * <p>
 * The sources of the web UI are in {@code src/main/web}. Its files are open to all and
 * hold no data. It gets everything from the APIs, as any client does, so each check of
 * rights has one place. It never sends a change to all nodes, and no prune, which would
 * also delete objects that the user has not seen. It first follows the events and then
 * reads the containers from the index. Logs, stats and terminals use WebSockets, which do
 * not count against a browser's six connections to a host.
 * <p>
 * It uses Svelte, and Vue was the second choice. React needs more code in the browser,
 * and Lit's shadow roots separate labels from their fields. With htmx, the list, logs and
 * terminals would still be scripts, and each event would cost the node a rendering.
 * Component libraries are weak at dense tables.
 */
@ApplicationModule(id = "webui",
		allowedDependencies = { "oidc", "membership", "security", "web", "engine", "settings" })
@NullMarked
package com.deblox.dockermod.frontends.webui;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
