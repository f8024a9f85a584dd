/**
 * The commands of the help's group "Access", and the user's sign-in and docker contexts.
 */
@NullMarked
package com.deblox.dockermod.cli.access;

import org.jspecify.annotations.NullMarked;
