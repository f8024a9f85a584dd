/**
 * The restic repository: its program, its locks, the tags of its snapshots, and which
 * backups count.
 * <p>
 * A {@code Fence} excludes the backups that a replaced host has made apart from the
 * cluster.
 */
@NullMarked
package com.deblox.dockermod.cli.backups.repository;

import org.jspecify.annotations.NullMarked;
