/**
 * Reads what a client asks for, and finds the project's folder. It reads that folder and
 * the history, and changes nothing.
 */
@NullMarked
package com.deblox.dockermod.features.deploys.request;

import org.jspecify.annotations.NullMarked;
