package com.deblox.dockermod.core.routing;

import java.util.Map;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.cluster.membership.DiskSpace;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.index.NodeLoad;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of a node, the same in every API.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record NodeJson(String dockerInstance, String state, boolean registered, boolean draining, String since,
		String address, @Nullable Integer containers, @Nullable Integer running, int cpus, long memory,
		@Nullable Long diskFree, @Nullable Long diskUsed, @Nullable Long diskTotal, String engineVersion,
		String version, boolean leaving, @Nullable String page, Map<String, String> labels) {

	/**
	 * Describes a node. A user does not see its load.
	 */
	public static NodeJson of(Node node, NodeLoad load, Caller caller) {
		boolean seesLoad = caller.isAdmin() || caller.role() == Caller.Role.VIEWER;
		DaemonInfo engine = node.engine();
		DiskSpace disk = node.disk();
		return new NodeJson(node.name().value(), node.state().label(), node.registered(), node.draining(),
				node.since().toString(), node.address(), seesLoad ? load.containers() : null,
				seesLoad ? load.running() : null, (engine != null) ? engine.cpus() : 0,
				(engine != null) ? engine.memory() : 0, (disk != null) ? disk.free() : null,
				(disk != null) ? disk.used() : null, (disk != null) ? disk.total() : null,
				(engine != null) ? engine.version() : "", node.version(), node.leaving(),
				node.page().isEmpty() ? null : node.page(), node.labels());
	}

}
