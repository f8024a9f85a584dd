/**
 * Keeps one of the two versions, also after a crash: {@code DeploySettlement} discards
 * the old containers if the success is recorded, and otherwise rolls back. It removes and
 * starts containers, brings files back, and closes the journal.
 */
@NullMarked
package com.deblox.dockermod.features.deploys.settlement;

import org.jspecify.annotations.NullMarked;
