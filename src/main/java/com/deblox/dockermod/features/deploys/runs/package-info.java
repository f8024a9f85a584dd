/**
 * The work on a project that goes on without its client: its verb, its thread, its output
 * and its failure. It touches neither containers nor files.
 */
@NullMarked
package com.deblox.dockermod.features.deploys.runs;

import org.jspecify.annotations.NullMarked;
