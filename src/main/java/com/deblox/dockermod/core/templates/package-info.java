/**
 * Container templates from files.
 */
@ApplicationModule(id = "templates", allowedDependencies = { "engine", "formats", "settings" })
@NullMarked
package com.deblox.dockermod.core.templates;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
