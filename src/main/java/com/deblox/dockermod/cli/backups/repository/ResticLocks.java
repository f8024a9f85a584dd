package com.deblox.dockermod.cli.backups.repository;

import java.time.DateTimeException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.output.CliJson;
import tools.jackson.core.JacksonException;

/** Reads and removes the locks of a repository. */
public final class ResticLocks {

	private final Function<List<String>, String> restic;

	/** A lock gets another id when it changes. */
	private final Map<String, ResticLock> known = new HashMap<>();

	public ResticLocks(Function<List<String>, String> restic) {
		this.restic = restic;
	}

	/**
	 * Removes what it can, and returns the locks that are left. It leaves a file that is
	 * no lock, as after a broken upload, to restic, which ignores an empty one.
	 */
	public List<ResticLock> clear(Predicate<ResticLock> isDead) {
		if (ids().isEmpty()) {
			return List.of();
		}
		String _ = this.restic.apply(List.of("unlock"));
		List<String> ids = ids();
		this.known.keySet().retainAll(ids);
		ids.forEach(this::read);
		List<ResticLock> locks = List.copyOf(this.known.values());
		// restic can only remove all locks
		if (!locks.isEmpty() && locks.size() == ids.size() && locks.stream().allMatch(isDead) && ids().equals(ids)) {
			String _ = this.restic.apply(List.of("unlock", "--remove-all"));
			ids = ids();
			this.known.keySet().retainAll(ids);
		}
		return List.copyOf(this.known.values());
	}

	private List<String> ids() {
		return this.restic.apply(List.of("list", "locks", "--no-lock"))
			.lines()
			.filter((id) -> !id.isBlank())
			.sorted()
			.toList();
	}

	private void read(String id) {
		try {
			this.known.computeIfAbsent(id,
					(same) -> ResticLock.of(CliJson.read(this.restic.apply(List.of("cat", "lock", id, "--no-lock")))));
		}
		catch (CommandException | JacksonException | DateTimeException ex) {
			// it has just gone, or is no lock
		}
	}

}
