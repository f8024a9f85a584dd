/**
 * The part of each host: it reports its containers that ask for a domain, and gives each
 * a route port.
 */
@NullMarked
package com.deblox.dockermod.features.ingress.replicas;

import org.jspecify.annotations.NullMarked;
