/**
 * The commands for backups: single archives, the nightly backup into a restic repository,
 * and the restores from both.
 * <p>
 * Nightly archives go from a node straight into restic, so they need no room on a disk,
 * and are never there unencrypted. restic also stores a stream that broke off, so a
 * snapshot counts only once it has the tag of its result. The tags and the file
 * {@code cluster.json} are stored formats, which every later version must read.
 */
@NullMarked
package com.deblox.dockermod.cli.backups;

import org.jspecify.annotations.NullMarked;
