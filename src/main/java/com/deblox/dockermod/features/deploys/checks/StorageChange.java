package com.deblox.dockermod.features.deploys.checks;

import com.deblox.dockermod.features.deploys.checks.MountedStorage.Kind;
import com.deblox.dockermod.features.deploys.checks.ServiceMounts.Replica;

/**
 * What a path had, and what it will have.
 *
 * @param service the service that will have it, which is another one after a rename
 */
record StorageChange(Replica replica, String service, String path, MountedStorage before, MountedStorage after) {

	String explainChange() {
		if (this.before.kind() == Kind.FOLDER && this.after.kind() == Kind.FILES) {
			return had() + ", and would see your files in the place of that folder: give each subfolder to which it "
					+ "has written a mount of its own, without :ro, and then accept this change. The folder stays on its host.";
		}
		String name = "'name: " + this.before.source() + "'";
		String remedy = (this.before.kind() == Kind.FOLDER)
				? "mount " + this.before.source() + " there, by this absolute path"
				: "mount a volume there that has "
						+ (this.before.isAnonymousVolume() ? "'external: true' and " + name : name)
						+ " under 'volumes:'"
						+ (this.before.subpath().isEmpty()
								? (this.after.subpath().isEmpty() ? "" : ", without a subpath")
								: ", with the subpath " + this.before.subpath());
		return had() + ", and " + (isRenamed() ? "the new service " + this.service + " " : "") + "would get "
				+ this.after.describe() + " in its place: to keep the data, " + remedy
				+ (isOfFolders() ? ", or stop the service and move the folder." : ".");
	}

	String explainLoss(String home) {
		return had() + ((this.after.kind() == Kind.FOLDER)
				? ", and would start on an empty folder, because " + home + " has no " + this.after.source()
						+ ": move the data there, or correct the path."
				: ", and would start with an empty " + this.path + ", because that is gone or out of your reach: "
						+ "bring its host back, restore a backup, or ask an administrator for the data.");
	}

	boolean isOfFolders() {
		return this.before.kind() == Kind.FOLDER && this.after.kind() == Kind.FOLDER;
	}

	private boolean isRenamed() {
		return !this.service.equals(this.replica.service());
	}

	private String had() {
		return "The service " + this.replica.service() + " had its data at " + this.path + " in "
				+ this.before.describe();
	}

}
