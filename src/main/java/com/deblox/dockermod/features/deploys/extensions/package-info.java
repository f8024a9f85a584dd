/**
 * The interfaces through which other features take part, such as domains and backups. It
 * uses nothing of this feature.
 */
@NamedInterface("extensions")
@NullMarked
package com.deblox.dockermod.features.deploys.extensions;

import org.jspecify.annotations.NullMarked;

import org.springframework.modulith.NamedInterface;
