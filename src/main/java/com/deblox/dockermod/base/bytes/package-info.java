/**
 * Streams, searches and hashes bytes, whatever they mean.
 * <p>
 * The streams pass data on in pieces, because an upload or a log can be larger than the
 * heap.
 */
@ApplicationModule(id = "bytes", allowedDependencies = {})
@NullMarked
package com.deblox.dockermod.base.bytes;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
