/**
 * The settings of domains, and the pulls of the images that they name.
 */
@NullMarked
package com.deblox.dockermod.features.ingress.settings;

import org.jspecify.annotations.NullMarked;
