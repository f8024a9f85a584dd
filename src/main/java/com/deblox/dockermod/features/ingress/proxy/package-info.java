/**
 * The part of an ingress host: it chooses the replicas that get requests, writes the file
 * of Traefik, and keeps its container running.
 */
@NullMarked
package com.deblox.dockermod.features.ingress.proxy;

import org.jspecify.annotations.NullMarked;
