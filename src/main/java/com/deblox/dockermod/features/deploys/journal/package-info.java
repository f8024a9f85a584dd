/**
 * Records each phase of a running deploy before it starts, and then its success. It
 * writes the history, and tags the images that a later rollback needs.
 */
@NullMarked
package com.deblox.dockermod.features.deploys.journal;

import org.jspecify.annotations.NullMarked;
