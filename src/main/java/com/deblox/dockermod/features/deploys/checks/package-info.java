/**
 * Finds the objections and the warnings for a preview and for a run, starting in
 * {@code DeployChecks}. It reads the daemons and the project's folder, and changes
 * nothing of the project.
 */
@NullMarked
package com.deblox.dockermod.features.deploys.checks;

import org.jspecify.annotations.NullMarked;
