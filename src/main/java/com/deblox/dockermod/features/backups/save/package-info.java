/**
 * Makes a backup. {@code Backups} divides the data among the hosts. On each one,
 * {@code BackupPlan} finds it, {@code DataWriters} says what must stop, and
 * {@code BackupSequence} packs it. {@code MergedBackup} joins the parts, and
 * {@code ExpectedData} finds what they lack. {@code VanishedData} notices the mounts that
 * have lost their data.
 */
@NullMarked
package com.deblox.dockermod.features.backups.save;

import org.jspecify.annotations.NullMarked;
