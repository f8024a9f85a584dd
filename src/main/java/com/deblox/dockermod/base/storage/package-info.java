/**
 * The files that a node stores. They survive a crash, and the node repeats a write that
 * failed.
 * <p>
 * {@code StateFiles} locates a {@code DurableFile}. A write goes to a second file that
 * then replaces the first, so that a crash leaves the old content or the new.
 */
@ApplicationModule(id = "storage", allowedDependencies = { "engine" })
@NullMarked
package com.deblox.dockermod.base.storage;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
