/**
 * Runs a restore. {@code RestoreForwarder} sends the upload to its host, where
 * {@code RestoreReceiver} unpacks it. {@code DataOnlyRestore} or {@code StartingRestore}
 * then lets {@code RestoreSurvey} collect the facts, gets the plan, and carries it out.
 * {@code ProjectCopy} turns a backup into that of another project.
 */
@NullMarked
package com.deblox.dockermod.features.backups.restore;

import org.jspecify.annotations.NullMarked;
