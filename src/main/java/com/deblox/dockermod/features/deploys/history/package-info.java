/**
 * The stored deploys, with their journals. It writes only the map {@code compose-
 * deploys}, whose JSON other versions read.
 */
@NullMarked
package com.deblox.dockermod.features.deploys.history;

import org.jspecify.annotations.NullMarked;
