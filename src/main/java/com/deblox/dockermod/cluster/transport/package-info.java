/**
 * Connections between nodes: proof of the secret, and encryption.
 * <p>
 * Nodes use Noise and not TLS, because Java has no TLS with a shared secret, and a
 * stranger costs only one decryption of 16 bytes. The handshake is our own code:
 * {@code noise-java} lacks the pattern and computes AES-GCM without the CPU's help, and
 * {@code java-noise} is in no Maven repository. Hazelcast's socket interceptor would
 * block one of 16 threads for each silent stranger.
 */
@ApplicationModule(id = "transport", allowedDependencies = { "security", "bytes", "docker", "engine", "linux" })
@NullMarked
package com.deblox.dockermod.cluster.transport;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
