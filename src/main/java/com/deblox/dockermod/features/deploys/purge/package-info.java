/**
 * Finds all that a project has, and decides what its purge removes and what it keeps. It
 * changes nothing: {@code PurgeSequence} follows the plan.
 */
@NullMarked
package com.deblox.dockermod.features.deploys.purge;

import org.jspecify.annotations.NullMarked;
