/**
 * Finds a database by its labels or its image, and knows the commands that save and load
 * it while it runs.
 */
@NullMarked
package com.deblox.dockermod.features.backups.databases;

import org.jspecify.annotations.NullMarked;
