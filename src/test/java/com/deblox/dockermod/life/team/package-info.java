/**
 * The random life of a team's cluster, with the rules that must hold after each step. It
 * looks for the faults between features.
 */
@NullMarked
package com.deblox.dockermod.life.team;

import org.jspecify.annotations.NullMarked;
