/**
 * What the index and the daemons know of a project's containers and images. It tags
 * images and kills orphaned processes when a phase asks for it, but creates, stops and
 * removes no container.
 */
@NullMarked
package com.deblox.dockermod.features.deploys.containers;

import org.jspecify.annotations.NullMarked;
