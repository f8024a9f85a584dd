package com.deblox.dockermod.features.filesnapshots;

/**
 * Names a snapshot. Its JSON is a stored format.
 *
 * @param owner the user or the group that has its blobs, or an empty string for the
 * administrators
 * @param project the name of its project, which chooses the nodes that keep it
 * @param index the id of its index
 */
public record SnapshotId(String owner, String project, String index) {
}
