package com.deblox.dockermod.features.deploys.checks;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.plan.DeployPlan;
import com.deblox.dockermod.features.deploys.request.DeployRequest;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.Origin;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import org.jspecify.annotations.Nullable;

/**
 * Finds the files that git tracks, that have changed since the last deploy, and that no
 * service would get, because they lie in a folder to which one may write.
 */
record UndeliveredFiles(ProjectFiles files, DeployPlan plan) {

	private static final int MOST_NAMED = 5;

	/**
	 * Reports them, unless somebody has brought them to the host.
	 * @param last the last deploy that has succeeded
	 */
	void report(@Nullable Deploy last, RequestContext context) {
		DeployRequest request = this.plan.request();
		Map<String, String> wanted = request.options().tracked();
		Map<String, String> before = (last != null) ? DeployOptions.of(last.files()).tracked() : Map.of();
		// a stored deploy can lack the digests
		boolean isRepeated = before.isEmpty() && last != null
				&& last.described().commit().equals(request.extras().commit());
		if (request.origin() != Origin.OTHER_FOLDER || request.extras().commit().isEmpty() || isRepeated) {
			return;
		}
		List<String> changed = Stream.concat(wanted.keySet().stream(), before.keySet().stream().filter(this::isUnsent))
			.filter((name) -> !Objects.equals(wanted.get(name), before.get(name)))
			.distinct()
			.sorted()
			.toList();
		List<String> stale = withoutDelivered(changed, wanted, context);
		if (!stale.isEmpty()) {
			this.plan.findings()
				.report(FindingKind.UNDELIVERED_FILE, "No service would get your version of "
						+ stale.stream().limit(MOST_NAMED).collect(Collectors.joining(", "))
						+ ((stale.size() > MOST_NAMED) ? " and " + (stale.size() - MOST_NAMED) + " more" : "")
						+ ", because a folder that a service may write to is not sent: add :ro to its mounts, and mount "
						+ "what the service writes separately. Or make the same change in "
						+ this.plan.layout().folder() + " on " + this.plan.project().node() + ".");
		}
	}

	/** Whether a service would still see the host's version of a path. */
	private boolean isUnsent(String name) {
		DeployRequest request = this.plan.request();
		return !request.draft().files().containsKey(name) && !request.options().isInSnapshot(name) && UnixPaths
			.isIn(UnixPaths.resolve(this.plan.layout().folder(), name), this.plan.model().writtenPaths());
	}

	/** Only administrators may look at the folders of a host. */
	private List<String> withoutDelivered(List<String> names, Map<String, String> wanted, RequestContext context) {
		List<String> comparable = names.stream()
			.filter((name) -> !name.endsWith("/") && !UnixPaths.isIn(name, List.of("..")))
			.toList();
		if (comparable.isEmpty() || !context.caller().isAdmin() || !this.files.isHome(this.plan.project())) {
			return names;
		}
		Map<String, String> there = this.files.digestOnHost(this.plan.layout().folder(), comparable, context);
		return names.stream().filter((name) -> {
			String digest = wanted.get(name);
			return !comparable.contains(name)
					|| ((digest != null) ? !there.getOrDefault(name, "").startsWith(digest) : there.containsKey(name));
		}).toList();
	}

}
