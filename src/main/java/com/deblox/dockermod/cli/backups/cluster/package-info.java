/**
 * What the runs and the restores ask the cluster, what they save of it, and the fences
 * that follow from its losses.
 */
@NullMarked
package com.deblox.dockermod.cli.backups.cluster;

import org.jspecify.annotations.NullMarked;
