/**
 * Changes and repairs Hazelcast's internals where it has no setting. Only this package
 * opens private members, and a node works without them, only slower.
 * <p>
 * Small clusters keep the faster heartbeats, because they would save little, and a pause
 * of a node could count as a loss sooner.
 */
@ApplicationModule(id = "hazelcast", allowedDependencies = {})
@NullMarked
package com.deblox.dockermod.cluster.hazelcast;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
