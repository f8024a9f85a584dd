/**
 * Saves the images that no registry has, and gives a restore the images of its backup.
 */
@NullMarked
package com.deblox.dockermod.features.backups.images;

import org.jspecify.annotations.NullMarked;
