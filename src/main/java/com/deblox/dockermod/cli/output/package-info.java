/**
 * Prints tables for people, and JSON and templates for scripts.
 */
@NullMarked
package com.deblox.dockermod.cli.output;

import org.jspecify.annotations.NullMarked;
