/**
 * The settings of backups and restores.
 */
@NullMarked
package com.deblox.dockermod.features.backups.settings;

import org.jspecify.annotations.NullMarked;
