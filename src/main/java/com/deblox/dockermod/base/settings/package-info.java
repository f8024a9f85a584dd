/**
 * Checks the settings of a node before it starts, and reports a wrong one in one
 * sentence. It also reads the JSON files that people write, such as templates. It knows
 * the version of this build.
 * <p>
 * A wrong setting ends the start with exit status 78, so that systemd does not try again.
 * Spring Boot's own failure report has ten lines and a status that causes a restart. Bean
 * Validation is not used, because its messages do not know the full name of a setting.
 */
@ApplicationModule(id = "settings", allowedDependencies = { "journald" })
@NullMarked
package com.deblox.dockermod.base.settings;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
