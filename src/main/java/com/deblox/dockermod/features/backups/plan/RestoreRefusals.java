package com.deblox.dockermod.features.backups.plan;

import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HostPaths;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.server.web.BadRequests;

/** The refusals that several steps of a restore share. */
public final class RestoreRefusals {

	private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{1,254}");

	private RestoreRefusals() {
	}

	public static EngineException because(String reason) {
		return DataHost.refusal("Nothing was restored, because " + reason);
	}

	static EngineException elsewhere(String data, NodeName holder, NodeName host) {
		return because(data + " is on " + holder + ", and the project would run without it on " + host + ": name "
				+ holder + " after the file, or move that data first");
	}

	static EngineException occupied(String path, NodeName host) {
		return because(
				path + " on " + host + " has files: move them away, or let the restore set them aside (--replace)");
	}

	public static void checkName(String kind, String name) {
		if (!NAME.matcher(name).matches()) {
			throw BadRequests.badRequest("The manifest.json names the " + kind + " \"" + BadRequests.shown(name)
					+ "\": use letters, digits, '_', '.' and '-'");
		}
	}

	/**
	 * Refuses unsafe paths. These include nested folders, because in a forged archive the
	 * outer one could be a link that leads the inner one anywhere.
	 */
	static void checkPath(String path, List<String> all) {
		if (!path.startsWith("/") || !UnixPaths.clean(path).equals(path) || HostPaths.isOfHost(path)
				|| all.stream().filter((other) -> UnixPaths.isIn(path, List.of(other))).count() > 1) {
			throw BadRequests.badRequest("The manifest.json names the folder \"" + BadRequests.shown(path)
					+ "\", which a restore does not write: leave it out (--leave), and unpack it with tar");
		}
	}

	/** Refuses a volume that some hosts have, unless the restore can replace it. */
	static void checkHolders(String name, Collection<NodeName> holders, RestoreRequest request, HostFacts facts) {
		for (NodeName node : holders) {
			if (facts.lost().contains(node)) {
				throw because(node + " is lost, and can return with its volume " + name
						+ ". If that host is gone for good, run 'dockermod nodes unregister " + node + "'");
			}
			if (!request.options().replaces()) {
				throw DataHost.refusal(HostVolumes.exists(name, node).getMessage() + (request.options().starts()
						? ", or let the restore set its data aside (--replace)"
						: node.equals(request.home()) ? "" : ", or keep both (--leave " + node + "/" + name + ")"));
			}
		}
	}

	/** Refuses to write beside files that differ from those of the backup. */
	public static void checkNoneDiffer(String different, NodeName host) {
		if (!different.isEmpty()) {
			throw because("these files on " + host + " differ from the backup, and only --replace writes over files: "
					+ different + ". Move them away, or keep them (--leave PATH)");
		}
	}

}
