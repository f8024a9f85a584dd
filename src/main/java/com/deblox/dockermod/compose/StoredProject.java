package com.deblox.dockermod.compose;

import java.util.Map;

import com.deblox.dockermod.replication.DurableMap;
import tools.jackson.databind.json.JsonMapper;

/**
 * The files that somebody last applied to a project. Its JSON is the format between nodes
 * and on their disks: other versions read these names.
 *
 * @param project the project
 * @param layout its place on the host
 * @param files the texts by name. None if somebody has deleted them
 * @param changed the time of the change, in milliseconds since 1970
 * @param by the name of the caller who made it
 */
record StoredProject(Project project, Layout layout, Map<String, String> files, long changed,
		String by) implements DurableMap.Value {

	@Override
	public String key() {
		return this.project.key();
	}

	String toJson() {
		return JsonMapper.shared().writeValueAsString(this);
	}

	/** Never shows the files. */
	@Override
	public String toString() {
		return "StoredProject[" + this.project.key() + "]";
	}

}
