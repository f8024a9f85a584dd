/**
 * Decides where a restore writes, or refuses it: {@code RestorePlan} for a project that
 * starts, and {@code DataOnlyPlan} for the data alone. Both are functions of a
 * {@code RestoreRequest} and of facts, so nothing here asks or changes a host.
 */
@NullMarked
package com.deblox.dockermod.features.backups.plan;

import org.jspecify.annotations.NullMarked;
