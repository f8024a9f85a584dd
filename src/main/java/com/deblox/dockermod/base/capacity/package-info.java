/**
 * Bounds what clients can cost a node: parallel work, the memory of answers, and the size
 * of JSON and of regular expressions.
 * <p>
 * All users share a node, so none of them may starve the others.
 */
@ApplicationModule(id = "capacity", allowedDependencies = { "engine", "tasks" })
@NullMarked
package com.deblox.dockermod.base.capacity;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
