/**
 * Finds what the cluster has to back up, and remembers on all nodes how each backup has
 * ended, and what it has found in each mount.
 */
@NamedInterface("records")
@NullMarked
package com.deblox.dockermod.features.backups.records;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
