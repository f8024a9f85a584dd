/**
 * A restore in progress: its archive in the volume of a helper, the commands that read
 * from there, and its report.
 */
@NullMarked
package com.deblox.dockermod.features.backups.unpacked;

import org.jspecify.annotations.NullMarked;
