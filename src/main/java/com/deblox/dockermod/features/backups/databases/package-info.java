/**
 * Reads the labels that name a database, and knows the commands that save and load it
 * while it runs.
 */
@NullMarked
package com.deblox.dockermod.features.backups.databases;

import org.jspecify.annotations.NullMarked;
