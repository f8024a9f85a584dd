/**
 * As much of gRPC as a relay needs: HTTP/2 on any two streams, calls, and the fields of
 * their messages.
 */
@ApplicationModule(allowedDependencies = {})
@NullMarked
package com.deblox.dockermod.grpc;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
