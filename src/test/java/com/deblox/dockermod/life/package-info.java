/**
 * The life of random compose projects in the cluster, compared with their life on a bare
 * daemon.
 */
@NullMarked
package com.deblox.dockermod.life;

import org.jspecify.annotations.NullMarked;
