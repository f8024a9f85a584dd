package com.deblox.dockermod.base.docker;

/**
 * How much the {@linkplain Snapshot snapshots} of one deploy can have together. Nodes
 * send its JSON.
 */
public record SnapshotLimit(long files, long bytes) {

	public boolean allows(long files, long bytes) {
		return files <= this.files && bytes <= this.bytes;
	}

	/** Says what is wrong with too many files, and how to fix it. */
	public String explain() {
		return "a deploy can send " + this.files + " files with " + (this.bytes >> 20)
				+ " MB together: put some into an image or a volume, "
				+ "or raise dockermod.compose.max-files or dockermod.compose.max-size";
	}

}
