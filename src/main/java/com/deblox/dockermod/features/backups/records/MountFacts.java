package com.deblox.dockermod.features.backups.records;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

import com.deblox.dockermod.base.formats.DockerFormat;
import org.jspecify.annotations.Nullable;

/**
 * What a backup has found in a volume or a folder. An empty text is unknown. Its JSON is
 * a stored format.
 *
 * @param source the name of the volume, or the path on the host
 * @param places where containers mount it, each as {@link #place} names it
 * @param fileSystem identifies the file system under a folder, also after a boot that
 * numbers the devices anew
 * @param birth when the folder of a volume or of a database was created
 * @param created the same as Docker says it of a volume, for file systems without a birth
 * @param servers the id of each database server in it
 * @param vanished whether this data was gone when a backup last looked
 */
public record MountFacts(String source, List<String> places, boolean database, boolean hasFiles, String fileSystem,
		String birth, String created, List<String> servers, boolean vanished) {

	public MountFacts {
		servers = Objects.requireNonNullElse(servers, List.of());
	}

	/** Names a path in a service, or in a container outside projects. */
	public static String place(String service, String path) {
		return service + ":" + path;
	}

	/** Whether it has places, and each passes a test of its service and its path. */
	public boolean isOnlyAt(BiPredicate<String, String> test) {
		return !this.places.isEmpty() && this.places.stream()
			.map((place) -> place.split(":", 2))
			.allMatch((parts) -> test.test(parts[0], parts[1]));
	}

	boolean isAnonymous() {
		return DockerFormat.isId(this.source);
	}

	/**
	 * Says why this data is gone, if it is.
	 * @param all what a later backup has found on the same host
	 * @param known the sources that earlier backups have found there
	 */
	Optional<String> explainLoss(List<MountFacts> all, Set<String> known) {
		MountFacts now = findIn(all);
		if (!this.hasFiles) {
			// new files are not the former ones
			return (this.vanished && now != null) ? Optional.of("it has lost all its files") : Optional.empty();
		}
		if (now == null) {
			List<MountFacts> heirs = all.stream().filter(this::sharesPlaceWith).toList();
			// other anonymous volumes come and go with their containers
			return (this.database && isAnonymous() && !heirs.isEmpty()
					&& heirs.stream().allMatch((one) -> one.isAnonymous() && !known.contains(one.source)))
							? Optional.of("the database has got a new anonymous volume") : Optional.empty();
		}
		return explainOtherStorage(now)
			.or(() -> now.hasFiles ? Optional.empty() : Optional.of("it has no files any more"));
	}

	/**
	 * Whether a loss is only that somebody has deleted the files, as people do with
	 * uploads, and programs with a spool.
	 */
	boolean isOnlyEmptied(List<MountFacts> all) {
		MountFacts now = findIn(all);
		return !this.database && now != null && !now.database && explainOtherStorage(now).isEmpty();
	}

	private @Nullable MountFacts findIn(List<MountFacts> all) {
		return all.stream().filter((one) -> one.source.equals(this.source)).findFirst().orElse(null);
	}

	private Optional<String> explainOtherStorage(MountFacts now) {
		if (differ(this.fileSystem, now.fileSystem)) {
			return Optional.of("it lies on another file system, as after a boot without its disk");
		}
		// one of several servers in a mount can be stopped, or new
		if (!now.servers.containsAll(this.servers) && !this.servers.containsAll(now.servers)) {
			return Optional.of("its database was initialised anew");
		}
		boolean isNew = (this.birth.isEmpty() || now.birth.isEmpty()) ? differ(this.created, now.created)
				: differ(this.birth, now.birth);
		return isNew ? Optional.of("it was removed, and created anew") : Optional.empty();
	}

	private static boolean differ(String before, String now) {
		return !before.isEmpty() && !now.isEmpty() && !before.equals(now);
	}

	boolean sharesPlaceWith(MountFacts other) {
		return !Collections.disjoint(this.places, other.places);
	}

	/** Storage that is missing can come back with its files, unlike an emptied one. */
	MountFacts asVanished(List<MountFacts> all) {
		MountFacts now = findIn(all);
		return new MountFacts(this.source, this.places, this.database,
				this.hasFiles && (now == null || explainOtherStorage(now).isPresent()), this.fileSystem, this.birth,
				this.created, this.servers, true);
	}

	/** A backup does not look for the ids of servers that are stopped. */
	MountFacts after(List<MountFacts> before) {
		MountFacts former = findIn(before);
		return (former == null || !this.servers.isEmpty()) ? this : new MountFacts(this.source, this.places,
				this.database, this.hasFiles, this.fileSystem, this.birth, this.created, former.servers, this.vanished);
	}

	/** Returns what holds for a copy on another host. A loss stays one. */
	MountFacts ofCopy() {
		return this.vanished ? this : new MountFacts(this.source, this.places, this.database, this.hasFiles, "", "", "",
				this.servers, false);
	}

	/** Returns what still holds after a restore has put this data back. */
	MountFacts afterRollback() {
		return this.vanished ? this : new MountFacts(this.source, this.places, this.database, this.hasFiles,
				this.fileSystem, this.source.startsWith("/") ? "" : this.birth, "", this.servers, false);
	}

}
