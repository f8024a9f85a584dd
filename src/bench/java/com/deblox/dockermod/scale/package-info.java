/**
 * The measurements of {@code script/bench scale}, and the test of
 * {@code script/bench faults}. They run many whole nodes on one machine, with stand-ins
 * for the daemons, and look at them only from outside: through HTTP, the log of
 * Hazelcast, and the counters of the kernel.
 */
@NullMarked
package com.deblox.dockermod.scale;

import org.jspecify.annotations.NullMarked;
