/**
 * Fetches archives from a node, and reads them back with their checksums.
 */
@NullMarked
package com.deblox.dockermod.cli.backups.archives;

import org.jspecify.annotations.NullMarked;
