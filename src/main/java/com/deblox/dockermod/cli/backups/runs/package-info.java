/**
 * The nightly and the hourly run, with the trials of their backups.
 */
@NullMarked
package com.deblox.dockermod.cli.backups.runs;

import org.jspecify.annotations.NullMarked;
