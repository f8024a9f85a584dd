/**
 * The checks of {@code dockermod doctor}, what they find, and the kinds of findings of a
 * deploy.
 * <p>
 * They lie in {@code base} because each feature brings its own checks, and a feature
 * cannot use the front end {@code doctor}.
 */
@ApplicationModule(id = "findings", allowedDependencies = {})
@NullMarked
package com.deblox.dockermod.base.findings;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
