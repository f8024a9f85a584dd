/**
 * Gets and renews certificates, through the HTTP challenge or through the DNS challenge.
 */
@NullMarked
package com.deblox.dockermod.features.ingress.certificates;

import org.jspecify.annotations.NullMarked;
