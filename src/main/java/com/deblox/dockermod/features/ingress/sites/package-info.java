/**
 * What a site is: its address, its replicas, its middlewares and its certificate, and the
 * labels that ask for it. Nothing here calls a daemon or another node.
 */
@NullMarked
package com.deblox.dockermod.features.ingress.sites;

import org.jspecify.annotations.NullMarked;
