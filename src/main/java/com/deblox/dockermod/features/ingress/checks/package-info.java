/**
 * What deploys, updates and moves ask about the sites: whether they will be served, and
 * where their requests go.
 */
@NullMarked
package com.deblox.dockermod.features.ingress.checks;

import org.jspecify.annotations.NullMarked;
