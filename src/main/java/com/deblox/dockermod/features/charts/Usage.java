package com.deblox.dockermod.features.charts;

/**
 * One measurement of a container.
 *
 * @param cpu the CPU time since its start, in nanoseconds
 * @param memory the bytes in use without the page cache that the kernel can drop, as in
 * {@code docker stats}
 */
record Usage(long cpu, long memory) {

}
