/**
 * The access log of an ingress host, and the metrics that follow from it. Traefik writes
 * query strings, so its file is in memory, and the node empties it. A pipe would stop the
 * proxy while its node hangs.
 */
@NullMarked
package com.deblox.dockermod.features.ingress.requests;

import org.jspecify.annotations.NullMarked;
