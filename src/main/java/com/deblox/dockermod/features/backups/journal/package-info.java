/**
 * The changes that a crash must not leave half done, each with its way back: the
 * containers that a backup stops, the data that a restore creates, and the data that
 * {@code HostSwap} replaces under the deploy's journal.
 */
@NullMarked
package com.deblox.dockermod.features.backups.journal;

import org.jspecify.annotations.NullMarked;
