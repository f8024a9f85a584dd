/**
 * Runs work in the background: on request, at an interval, and again after a failure. It
 * also runs work for several items at once, or only once.
 * <p>
 * Tasks share no pool of threads, so that one that hangs holds up no other.
 */
@ApplicationModule(id = "tasks", allowedDependencies = { "client", "engine" })
@NullMarked
package com.deblox.dockermod.base.tasks;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
