/**
 * Holds the last deploy of each project against what runs. It only reports, and starts
 * nothing.
 * <p>
 * Docker does not store who has stopped a container, and forgets a removed one. Only its
 * events tell, so each host notes the ends that somebody has wanted, and shares them.
 */
@NullMarked
package com.deblox.dockermod.features.deploys.replicas;

import org.jspecify.annotations.NullMarked;
