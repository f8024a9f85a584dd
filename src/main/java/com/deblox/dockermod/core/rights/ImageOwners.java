package com.deblox.dockermod.core.rights;

import java.util.List;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.core.images.ImageIndex;
import org.jspecify.annotations.Nullable;

/**
 * Tells who may use the name of an image. A private name belongs to its owner. A name in
 * a registry to which users push belongs to the owner of its path, until somebody pushes
 * the image. All other names are shared by all users.
 */
record ImageOwners(UserImageNames names, ImageIndex index, NodeName self) implements ImageResolver {

	@Override
	public @Nullable String find(String name, Caller caller) {
		if (caller.role() != Caller.Role.USER) {
			return name;
		}
		List<String> candidates = this.names.candidates(name, caller);
		if (candidates.isEmpty() || ImageReference.isOfCopy(name) || isUnpushedOfOthers(name, caller)) {
			return null;
		}
		return this.names.areBuildsAllowed() ? candidates.stream().filter(this.index::isKnown).findFirst().orElse(name)
				: name;
	}

	private boolean isUnpushedOfOthers(String name, Caller caller) {
		String tag = ImageReference.toTag(name);
		return tag != null && this.names.isInPushRegistry(tag) && !this.names.belongsTo(tag, caller)
				&& isOnlyInCluster(tag) && !this.index.isOriginUnknown(tag);
	}

	private boolean isOnlyInCluster(String name) {
		ImageReference reference = ImageReference.parse(name);
		return this.index.isOnlyInCluster(reference.name(), reference.tag());
	}

	/** Whether a user may read the image that has a name on this host. */
	boolean mayRead(String name, Caller caller) {
		return isCommon(name) || this.names.belongsTo(name, caller);
	}

	/** Whether all users may read the image that has a name on this host. */
	boolean isCommon(String name) {
		return !UserImageNames.isPrivate(name) && !ImageReference.isOfCopy(name) && (!this.names.isInPushRegistry(name)
				|| name.contains("@") || this.index.mayBeOfRegistry(name, this.self));
	}

	/**
	 * Returns a tag as a user would write it.
	 * @return {@code null} if the user means another image by this tag
	 */
	@Nullable String shown(String tag, Caller caller) {
		String written = UserImageNames.isPrivate(tag) ? tag.split("/", 3)[2] : tag;
		if (tag.equals(find(written, caller))) {
			return written;
		}
		return written.equals(tag) ? null : tag;
	}

}
