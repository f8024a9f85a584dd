package com.deblox.dockermod.core.placement;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ResourceEntry;
import org.jspecify.annotations.Nullable;

/**
 * Finds the container whose name a new container gets, and tells whether the new one
 * needs the files of the old one.
 *
 * @param properties knows the folders that are the same on all hosts
 * @param home the home of the order's compose project, or {@code null}
 */
record Predecessor(CreateOrder order, LocalityFilter.Index index, PlacementProperties properties,
		@Nullable NodeName home) {

	/**
	 * While compose replaces a container, one of the two has this name: the old short id,
	 * and then the name of the replica.
	 */
	private static final Pattern REPLACING = Pattern.compile("([0-9a-f]{12})_(.+)");

	/**
	 * Returns the old container, or {@code null} if nothing ties the new one to its host.
	 */
	@Nullable ContainerEntry find() {
		String name = (this.order.instances() == null) ? this.order.name() : null;
		ContainerEntry replaced = (name != null) ? findReplaced(name) : null;
		if (name == null || replaced == null || !this.index.isKnown(replaced.node())) {
			return null;
		}
		boolean belongsThere = (this.home != null) ? !isOutdated(replaced)
				: this.index.containers().wasSharedBy(name, replaced.node());
		return (belongsThere || hasFilesOf(replaced)) ? replaced : null;
	}

	/**
	 * Whether a container outside the home node is gone, and its replacement would reach
	 * nobody there, or miss the files of the home.
	 */
	private boolean isOutdated(ContainerEntry old) {
		if (old.node().equals(this.home) || this.index.containers().on(old.node(), old.id()) != null) {
			return false;
		}
		Set<String> networks = this.order.networks();
		return (!networks.isEmpty() && networks.stream().noneMatch((name) -> hasNetwork(old, name)))
				|| (this.order.asked() != null && !withoutShared(this.order.files()).isEmpty());
	}

	private boolean hasNetwork(ContainerEntry old, String name) {
		return this.index.resources().nodes(ResourceEntry.Kind.NETWORK, name, this.order.caller()).contains(old.node());
	}

	/**
	 * Whether the new container mounts what the old one did. An update can add, remove or
	 * change some of it. Another container that only has the name has other files.
	 */
	private boolean hasFilesOf(ContainerEntry replaced) {
		Set<String> files = withoutShared(this.order.files());
		if (files.isEmpty() || (this.order.asked() == null && this.order.volumes().isEmpty())) {
			// a request of the JSON API or the message bus means the folders of any host
			return false;
		}
		if (replaced.files() == null) {
			return true;
		}
		Set<String> old = withoutShared(replaced.files());
		return old.stream().anyMatch(files::contains);
	}

	private Set<String> withoutShared(Collection<String> files) {
		Set<String> own = new HashSet<>(files);
		own.removeIf(this.properties::isShared);
		return own;
	}

	private @Nullable ContainerEntry findReplaced(String name) {
		ContainerIndex containers = this.index.containers();
		Matcher replacing = REPLACING.matcher(name);
		if (replacing.matches()) {
			List<ContainerEntry> old = containers.byPrefix(replacing.group(1), 2, this.order.caller());
			return (old.size() == 1) ? old.getFirst() : null;
		}
		List<ContainerEntry> same = containers.byName(name).stream().filter(this::isOfSameProject).toList();
		ContainerEntry missing = same.isEmpty() ? null : findMissing(name, same);
		if (missing != null) {
			return missing;
		}
		ContainerEntry former = (same.size() == 1) ? same.getFirst() : containers.formerly(name);
		return (former != null && isOfSameProject(former)) ? former : null;
	}

	/**
	 * Several hosts can have had containers of the name, created directly at their
	 * daemons. Finds one of those that were removed together, on a node without such a
	 * container now.
	 */
	private @Nullable ContainerEntry findMissing(String name, List<ContainerEntry> present) {
		List<ContainerEntry> missing = this.index.containers()
			.formerlyShared(name)
			.stream()
			.filter((former) -> isOfSameProject(former) && this.index.isKnown(former.node())
					&& present.stream().noneMatch((container) -> container.node().equals(former.node())))
			.toList();
		return missing.stream()
			.filter((former) -> former.node().equals(this.order.asked()))
			.findFirst()
			.orElse(missing.isEmpty() ? null : missing.getFirst());
	}

	/** A project that was removed and created again elsewhere has another home. */
	private boolean isOfSameProject(ContainerEntry container) {
		String project = this.order.project();
		return this.order.caller().owns(container.owner()) && container.project().equals(project)
				&& (project.isEmpty() || this.index.homes().present(container).equals(this.home));
	}

}
