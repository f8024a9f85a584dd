package com.deblox.dockermod.features.backups.plan;

import com.deblox.dockermod.base.engine.NodeName;

/**
 * A path or a volume on one host.
 *
 * @param source the path, or the name of the volume
 */
public record HostItem(NodeName host, String source) {
}
