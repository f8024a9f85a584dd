/**
 * What the nodes share about domains, and the sites and problems that follow from it.
 */
@NullMarked
package com.deblox.dockermod.features.ingress.store;

import org.jspecify.annotations.NullMarked;
