/**
 * Compares today's formats and names with the samples that released commits have written.
 */
@NullMarked
package com.deblox.dockermod.released;

import org.jspecify.annotations.NullMarked;
