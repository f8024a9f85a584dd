/**
 * Carries out a plan: pulls images, lets compose create containers, and retires the old
 * ones. It writes no file, and removes containers only in the starts that have no
 * rollback.
 */
@NullMarked
package com.deblox.dockermod.features.deploys.rollout;

import org.jspecify.annotations.NullMarked;
