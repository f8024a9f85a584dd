/**
 * Decides what happens to each service: {@code ComposePlan} whether it is replaced, and
 * {@code ReplacementOrder} whether its new replicas start first. It asks the daemons and
 * compose, and changes nothing.
 */
@NullMarked
package com.deblox.dockermod.features.deploys.plan;

import org.jspecify.annotations.NullMarked;
