/**
 * The containers of {@code dockermod run}. Start with {@code OneOffs}. A service with a
 * replica gets a copy of that, and compose creates the container of any other service
 * from the deployed files. From then on, its host alone looks after it.
 */
@NullMarked
package com.deblox.dockermod.features.deploys.oneoffs;

import org.jspecify.annotations.NullMarked;
