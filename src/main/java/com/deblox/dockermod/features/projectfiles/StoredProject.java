package com.deblox.dockermod.features.projectfiles;

import java.util.Collection;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.core.projects.ProjectId;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The files that somebody last applied to a project. Its JSON is the format between nodes
 * and on their disks: other versions read these names.
 *
 * @param layout its location on the host
 * @param files the contents by file name. None if somebody has deleted them
 * @param changed the time of the change, in milliseconds since 1970
 * @param by the name of the user who made it
 * @param previous the files to roll back to, until a run has succeeded. Older nodes
 * neither read nor write them
 * @param mounted the files that containers mount on any host, also earlier versions.
 * Older nodes neither read nor write them
 * @param inFolder the versions that the folder on the host still has, as far as they are
 * known, if these files were deployed while that host was unavailable. Otherwise
 * {@code null}
 */
public record StoredProject(ProjectId project, ProjectLayout layout, Map<String, String> files, long changed, String by,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Map<String, String> previous,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<Mounted> mounted,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Map<String, String> inFolder) implements DurableMap.Value {

	/**
	 * Whether a text in the folder on the host is one that these files have superseded.
	 */
	public boolean supersedes(String name, String text) {
		return this.inFolder != null && Sha256.hex(text).equals(this.inFolder.get(name));
	}

	public List<MountedFile> mountedFiles() {
		return (this.mounted == null) ? List.of()
				: this.mounted.stream()
					.map((each) -> each.current()
							? each.file().withText(this.files.getOrDefault(each.file().name(), "")) : each.file())
					.toList();
	}

	StoredProject withMounted(Collection<MountedFile> mounted) {
		List<Mounted> all = mounted.stream().map((file) -> {
			boolean isCurrent = file.text().equals(this.files.get(file.name()));
			return new Mounted(isCurrent ? file.withText("") : file, isCurrent);
		}).toList();
		return new StoredProject(this.project, this.layout, this.files, this.changed, this.by, this.previous,
				all.isEmpty() ? null : all, this.inFolder);
	}

	/**
	 * Returns the files to roll back to. There are none if somebody has changed the
	 * applied files on the host.
	 * @param current the files of the project as they are now
	 */
	public Map<String, String> previousOf(Map<String, String> current) {
		return (this.previous != null && current.entrySet().containsAll(this.files.entrySet())) ? this.previous
				: Map.of();
	}

	@Override
	public String key() {
		return this.project.key();
	}

	String toJson() {
		return JsonMapper.shared().writeValueAsString(this);
	}

	/** Leaves out the files, which can hold secrets. */
	@Override
	public String toString() {
		return "StoredProject[" + this.project.key() + "]";
	}

	/**
	 * A mounted file, as it is stored.
	 *
	 * @param current whether the content equals the project's current file, so that it is
	 * not stored twice
	 */
	record Mounted(MountedFile file, boolean current) {
	}

}
