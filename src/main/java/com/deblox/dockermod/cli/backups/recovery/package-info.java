/**
 * Brings a dead host or a whole cluster back from the repository.
 */
@NullMarked
package com.deblox.dockermod.cli.backups.recovery;

import org.jspecify.annotations.NullMarked;
