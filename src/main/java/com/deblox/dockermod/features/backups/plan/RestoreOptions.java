package com.deblox.dockermod.features.backups.plan;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a backup that a restore brings back.
 *
 * @param folders whether it writes the folders of the host, too
 * @param leave the paths of the folders and the names of the volumes that it leaves out
 * @param starts whether it starts the compose project, which needs the folders
 * @param copy the name under which it starts the project, or {@code null} for its own
 * @param skipped the services that stay stopped, or that a copy lacks
 * @param replaces whether the project's containers are replaced, and its data is set
 * aside
 * @param services the services whose data is replaced, or none for all
 * @param loads the commands that load the dumps in place of the labels, by service
 * @param unpacked the volume that has the backup in place of an upload, or {@code null}
 */
public record RestoreOptions(boolean folders, List<String> leave, boolean starts, @Nullable String copy,
		List<String> skipped, boolean replaces, List<String> services, Map<String, String> loads, boolean dryRun,
		@Nullable String unpacked) {

	/** The parameter that names the volume with a backup between nodes. */
	public static final String UNPACKED = "unpacked";

	public RestoreOptions {
		if (copy != null && !ProjectId.isName(copy)) {
			throw BadRequests.badRequest("The name of the copy is \"" + BadRequests.shown(copy)
					+ "\": use lower-case letters, digits, '-' and '_'");
		}
		checkReplacement(replaces, copy, services);
		starts = starts || replaces || copy != null;
		if (!starts && !loads.isEmpty()) {
			throw BadRequests
				.badRequest("Only a restore that starts the project loads a dump: add --start, or leave out --load");
		}
		if (!starts && !skipped.isEmpty()) {
			throw BadRequests.badRequest(
					"Only a restore that starts the project can skip a service: add --start, or leave out --skip");
		}
		folders = folders || starts;
		leave = leave.stream().map(UnixPaths::clean).toList();
	}

	public RestoreOptions(boolean folders, List<String> leave, boolean starts, @Nullable String copy,
			List<String> skipped) {
		this(folders, leave, starts, copy, skipped, false, List.of(), Map.of(), false, null);
	}

	private static void checkReplacement(boolean replaces, @Nullable String copy, List<String> services) {
		if (replaces ? (copy != null) : !services.isEmpty()) {
			throw BadRequests.badRequest(replaces ? "A copy replaces nothing: use either --as or --replace"
					: "--service chooses the data to replace: add --replace");
		}
	}

	/** Reads what {@link #addTo} has written. */
	public static RestoreOptions of(EngineRequest request) {
		DockerPath path = request.path();
		return new RestoreOptions(request.flag("folders"), path.values("leave"), request.flag("start"),
				path.parameter("as"), path.values("skip"), request.flag("replace"), path.values("service"),
				parseLoads(path.values("load")), request.flag("dryRun"), path.parameter(UNPACKED));
	}

	static Map<String, String> parseLoads(List<String> values) {
		Map<String, String> loads = new TreeMap<>();
		for (String value : values) {
			String[] parts = value.split("=", 2);
			if (parts.length < 2 || parts[1].isBlank() || loads.put(parts[0], parts[1].strip()) != null) {
				throw BadRequests.badRequest("--load needs one command for a service: write SERVICE=COMMAND");
			}
		}
		return loads;
	}

	/** Whether the restore replaces existing data that some services mount. */
	boolean replacesDataOf(List<String> users) {
		return this.replaces && (this.services.isEmpty() || users.stream().anyMatch(this.services::contains));
	}

	/** Whether it replaces the containers, but no data. */
	public boolean onlyFills() {
		return this.services.equals(List.of(BackupTrailer.NO_SERVICE));
	}

	/** Whether it is the copy with which a nightly run tries a backup. */
	public boolean isNightly() {
		return this.skipped.equals(List.of(BackupTrailer.SKIP_AS_NEEDED));
	}

	/** Returns what is left to choose once the archive is that of the copy. */
	public RestoreOptions ofCopy() {
		return new RestoreOptions(true, List.of(), true, null, List.of(), false, List.of(), this.loads, this.dryRun,
				null);
	}

	public RestoreOptions from(String volume) {
		return new RestoreOptions(this.folders, this.leave, this.starts, this.copy, this.skipped, this.replaces,
				this.services, this.loads, this.dryRun, volume);
	}

	public DockerPath addTo(DockerPath path) {
		DockerPath result = path.with("folders", this.folders ? true : null).with("start", this.starts ? true : null);
		for (String left : this.leave) {
			result = result.with("leave", left);
		}
		for (String service : this.skipped) {
			result = result.with("skip", service);
		}
		for (String service : this.services) {
			result = result.with("service", service);
		}
		for (Map.Entry<String, String> load : this.loads.entrySet()) {
			result = result.with("load", load.getKey() + "=" + load.getValue());
		}
		return result.with("as", this.copy)
			.with("replace", this.replaces ? true : null)
			.with("dryRun", this.dryRun ? true : null)
			.with(UNPACKED, this.unpacked);
	}

	/** Returns the words for the audit. */
	public String describe() {
		return (this.starts ? " start=true" : "") + ((this.copy != null) ? " as=" + this.copy : "")
				+ (this.replaces ? " replace=true" : "") + ((this.unpacked != null) ? " undo=" + this.unpacked : "")
				+ (this.loads.isEmpty() ? "" : " load=" + String.join(",", this.loads.keySet()));
	}

	/** The parameters of a client. */
	@SuppressWarnings("ArrayRecordComponent")
	public record Query(@Nullable Boolean folders, @Nullable Boolean start, @Nullable List<String> leave,
			@Nullable String as, @Nullable List<String> skip, @Nullable Boolean replace, @Nullable List<String> service,
			String @Nullable [] load, @Nullable Boolean dryRun, @Nullable String undo) {

		public RestoreOptions toSelection() {
			return new RestoreOptions(Boolean.TRUE.equals(this.folders),
					Objects.requireNonNullElse(this.leave, List.of()), Boolean.TRUE.equals(this.start), this.as,
					Objects.requireNonNullElse(this.skip, List.of()),
					Boolean.TRUE.equals(this.replace) || this.undo != null,
					Objects.requireNonNullElse(this.service, List.of()),
					parseLoads((this.load != null) ? List.of(this.load) : List.of()), Boolean.TRUE.equals(this.dryRun),
					this.undo);
		}

	}

}
