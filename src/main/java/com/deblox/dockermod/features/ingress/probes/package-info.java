/**
 * What a node finds out about the ways from visitors to replicas: protocols, firewalls
 * and lost hosts.
 */
@NullMarked
package com.deblox.dockermod.features.ingress.probes;

import org.jspecify.annotations.NullMarked;
