package com.deblox.dockermod.features.filesnapshots;

import com.deblox.dockermod.base.docker.SnapshotLimit;
import com.deblox.dockermod.base.settings.WrongSettingException;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * The limits for the mounted files of one deploy.
 *
 * @param maxFiles the most mounted files, folders and links that an administrator's
 * deploy can send. A user's can send a tenth
 * @param maxSize the largest size of these files together. A user's deploy can send a
 * tenth, and all deploys of one user together can take this size on a node
 */
@ConfigurationProperties("dockermod.compose")
public record SnapshotProperties(@DefaultValue("20000") int maxFiles, @DefaultValue("500MB") DataSize maxSize) {

	private static final int MOST_FILES = 100_000;

	private static final int USER_SHARE = 10;

	public SnapshotProperties {
		if (maxFiles < 1 || maxFiles > MOST_FILES) {
			throw new WrongSettingException(
					"dockermod.compose.max-files is " + maxFiles + ": use a number from 1 to " + MOST_FILES);
		}
		if (maxSize.toMegabytes() < 1 || maxSize.compareTo(DataSize.ofGigabytes(10)) > 0) {
			throw new WrongSettingException(
					"dockermod.compose.max-size is " + maxSize + ": use a size from 1MB to 10GB");
		}
	}

	public SnapshotLimit of(String owner) {
		int share = owner.isEmpty() ? 1 : USER_SHARE;
		return new SnapshotLimit(this.maxFiles / share, this.maxSize.toBytes() / share);
	}

	/** Returns the bytes of all blobs that one node keeps for an owner. */
	long quotaOf(String owner) {
		return owner.isEmpty() ? Long.MAX_VALUE : this.maxSize.toBytes();
	}

}
