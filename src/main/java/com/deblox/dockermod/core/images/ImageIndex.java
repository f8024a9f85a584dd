package com.deblox.dockermod.core.images;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import org.jspecify.annotations.Nullable;

/**
 * The index of tags, as this node knows it. A tag means one image in the whole cluster:
 * the one that was tagged last. The index also knows the tags of lost nodes. Any thread
 * may read it, without a lock.
 */
public final class ImageIndex {

	/** Limits the memory. */
	private static final int MAX_REMOVED = 10_000;

	private final ShardedMap<ImageTag> map;

	private final Predicate<NodeName> isUnavailable;

	private final Function<NodeName, String> platform;

	/** The images that a node removed, by the keys of their tags, with their times. */
	private final Map<String, Long> removed = new ConcurrentHashMap<>();

	/**
	 * Follows the shared map of tags.
	 * @param isUnavailable whether a node is lost or stopping, or its daemon is down
	 * @param platform returns the platform of a node's daemon, as in {@code linux/x86_64}
	 */
	ImageIndex(ShardedMap<ImageTag> map, Predicate<NodeName> isUnavailable, Function<NodeName, String> platform) {
		this.map = map;
		this.isUnavailable = isUnavailable;
		this.platform = platform;
		map.addListener((key, before, now) -> {
			if (before != null && now == null) {
				remember(before);
			}
		});
	}

	private void remember(ImageTag removed) {
		if (this.removed.size() > MAX_REMOVED) {
			this.removed.clear();
		}
		// other nodes may have got the tag from the same request a moment later
		this.removed.put(removed.key(), Math.max(removed.changed(), lastChange(removed.tag())));
	}

	/**
	 * Adds a listener for changes of any tag.
	 * @param listener runs on any thread, and must not block
	 */
	public void onChange(Runnable listener) {
		this.map.addListener((key, before, now) -> listener.run());
	}

	/**
	 * Whether a node has another image under a tag than the newest one.
	 * @return {@code false} if the node has the newest image, or none
	 */
	public boolean isOutdated(String reference, NodeName node) {
		String tag = ImageReference.toTag(reference);
		ImageTag own = (tag != null) ? this.map.get(ImageTag.prefix(tag) + node) : null;
		return own != null && isOutdated(own, newest(own.tag()));
	}

	/** A registry can have another image for each platform under one tag. */
	private boolean isOutdated(ImageTag tag, @Nullable ImageTag newest) {
		if (newest == null || newest.content().equals(tag.content())) {
			return false;
		}
		String platform = this.platform.apply(tag.node());
		if (tag.isLocal() || newest.isLocal() || platform.equals(this.platform.apply(newest.node()))) {
			return true;
		}
		ImageTag comparable = newest(all(tag.tag()).stream()
			.filter((entry) -> this.platform.apply(entry.node()).equals(platform) && !entry.isLocal())
			.toList());
		return comparable != null && !comparable.content().equals(tag.content());
	}

	/**
	 * Whether an image was created on a host of the cluster, and an available node has
	 * it. Its newest version then comes from that node and not from a registry.
	 */
	public boolean isLocal(String reference) {
		String tag = ImageReference.toTag(reference);
		ImageTag newest = (tag != null) ? newest(tag) : null;
		return newest != null && newest.isLocal() && !holders(newest.tag()).isEmpty();
	}

	/**
	 * Whether an image was created on a host of the cluster, and nobody pushed it. A
	 * registry can have another image of this name.
	 * @param repository the name of the image, without a tag
	 * @param tag the tag or the digest
	 * @return whether a node has such an image, even an unavailable one
	 */
	public boolean isOnlyInCluster(String repository, String tag) {
		// a pull of a digest gives no tag to its image
		String full = (tag.indexOf(':') < 0) ? ImageReference.toTag(repository + ":" + tag) : null;
		if (full == null) {
			return false;
		}
		List<ImageTag> entries = all(full);
		// a node that got a copy from another node can mistake it for a local build
		Set<String> ofRegistry = entries.stream()
			.filter((entry) -> !entry.isLocal() || entry.isPushed())
			.map(ImageTag::content)
			.collect(Collectors.toSet());
		ImageTag newest = newest(full);
		return ((newest != null) ? List.of(newest) : entries).stream()
			.anyMatch((entry) -> !ofRegistry.contains(entry.content()));
	}

	/**
	 * Whether an image counts as created in the cluster only because no daemon knows
	 * where it comes from.
	 * @param tag the tag as daemons list it
	 * @return {@code false} if a node saw it being created
	 */
	public boolean isOriginUnknown(String tag) {
		return newestOf(tag).noneMatch(ImageTag::isBuiltInCluster);
	}

	/**
	 * Finds the nodes that have the newest image of a tag, and can provide it.
	 * @param tag the tag as daemons list it
	 */
	public List<NodeName> holders(String tag) {
		return newestOf(tag).map(ImageTag::node).filter(this.isUnavailable.negate()).toList();
	}

	/** Returns the tag that a reference names, or those of the image with this id. */
	Set<String> tags(String reference) {
		String tag = ImageReference.toTag(reference);
		String id = reference.startsWith("sha256:") ? reference : "sha256:" + reference;
		return this.map.values()
			.stream()
			.filter((entry) -> entry.tag().equals(tag) || entry.id().startsWith(id))
			.map(ImageTag::tag)
			.collect(Collectors.toSet());
	}

	/**
	 * Finds the tags that an image has on any node.
	 * @param id its full id
	 */
	public List<String> tagsOf(String id) {
		return this.map.values().stream().filter((entry) -> entry.id().equals(id)).map(ImageTag::tag).toList();
	}

	/**
	 * Finds a tag under which a node can provide an image that was created in the
	 * cluster.
	 * @param reference the id of the image, or at least 12 digits of it
	 * @return the tag, or {@code null} if there is none, or if the reference is a name
	 */
	public @Nullable String tagOf(String reference, NodeName node) {
		String digits = reference.replaceFirst("^sha256:", "");
		if (digits.length() < DockerFormat.SHORT_ID || !DockerFormat.isIdOrBeginning(digits)) {
			return null;
		}
		return this.map.values()
			.stream()
			.filter((entry) -> entry.node().equals(node) && entry.isBuiltInCluster()
					&& entry.id().startsWith("sha256:" + digits) && !isOutdated(entry.tag(), node))
			.map(ImageTag::tag)
			.findFirst()
			.orElse(null);
	}

	/**
	 * Whether any node, even an unavailable one, has an image under a tag.
	 * @param tag the tag as daemons list it
	 */
	public boolean isKnown(String tag) {
		return !all(tag).isEmpty();
	}

	/** Whether any other node, even an unavailable one, has an image under a tag. */
	boolean isKnownElsewhere(String tag, NodeName node) {
		return all(tag).stream().anyMatch((entry) -> !entry.node().equals(node));
	}

	/**
	 * Whether a node's image of a tag may have been in a registry.
	 * @param tag the tag as daemons list it
	 * @return {@code false} if a host created it and nobody pushed it, or if the index
	 * does not have it yet. For a node without the tag, the newest image counts
	 */
	public boolean mayBeOfRegistry(String tag, NodeName node) {
		ImageTag own = this.map.get(ImageTag.prefix(tag) + node);
		ImageTag asked = (own != null) ? own : newest(tag);
		return asked != null && all(tag).stream()
			.anyMatch((entry) -> entry.content().equals(asked.content())
					&& (!entry.isBuiltInCluster() || entry.isPushed()));
	}

	/**
	 * Finds a node with the newest image of a tag, if all such nodes are unavailable and
	 * no registry has the image.
	 * @return the node, or {@code null} if another node or a registry can provide the
	 * image
	 */
	@Nullable NodeName onlyHolderIfUnavailable(String reference) {
		List<NodeName> holders = onlyHolders(reference);
		return holders.stream().allMatch(this.isUnavailable) ? holders.stream().findFirst().orElse(null) : null;
	}

	/**
	 * Finds the nodes that have the newest image of a tag, unavailable ones included, if
	 * no registry has it.
	 */
	public List<NodeName> onlyHolders(String reference) {
		String tag = ImageReference.toTag(reference);
		List<ImageTag> newest = (tag != null) ? newestOf(tag).toList() : List.of();
		return newest.stream().allMatch((entry) -> entry.isLocal() && !entry.isPushed())
				? newest.stream().map(ImageTag::node).toList() : List.of();
	}

	/** Finds the tags under which a node has an older image, and needs the newest one. */
	public List<String> outdated(NodeName node) {
		return this.map.values()
			.stream()
			.filter((entry) -> entry.node().equals(node) && isToReplace(entry))
			.map(ImageTag::tag)
			.toList();
	}

	/**
	 * Finds the tags under which nodes have older images, each with the nodes that need
	 * the newest one.
	 */
	public Map<String, List<NodeName>> outdated() {
		Map<String, List<NodeName>> outdated = new TreeMap<>();
		for (ImageTag entry : this.map.values()) {
			if (isToReplace(entry)) {
				outdated.computeIfAbsent(entry.tag(), (tag) -> new ArrayList<>()).add(entry.node());
			}
		}
		return outdated;
	}

	private boolean isToReplace(ImageTag entry) {
		return isOutdated(entry, newest(entry.tag())) && canRun(entry.node(), entry.tag());
	}

	/** A host may be unable to run what only hosts with other platforms have. */
	private boolean canRun(NodeName node, String tag) {
		String platform = this.platform.apply(node);
		return newestOf(tag).anyMatch((entry) -> this.platform.apply(entry.node()).equals(platform));
	}

	/**
	 * Finds the images that were created on other hosts of the same platform, and that a
	 * node lacks. The images of users are copied only for their containers.
	 * @param isNew whether to leave out the images that the node had and removed
	 * @return their tags, the newest first
	 */
	public List<String> missing(NodeName node, int limit, boolean isNew) {
		return this.map.values()
			.stream()
			.filter((entry) -> entry.isBuiltInCluster() && this.map.get(ImageTag.prefix(entry.tag()) + node) == null)
			// a daemon lists a partial image under its bare digest, which no copy can get
			.filter((entry) -> !ImageReference.isPrivate(entry.tag()) && !entry.tag().equals(entry.content()))
			.filter((entry) -> !isNew
					|| entry.changed() > this.removed.getOrDefault(ImageTag.prefix(entry.tag()) + node, -1L))
			.sorted(Comparator.comparingLong(ImageTag::changed).reversed())
			.map(ImageTag::tag)
			.distinct()
			.filter((tag) -> !holders(tag).isEmpty() && canRun(node, tag))
			.limit(limit)
			.toList();
	}

	private Stream<ImageTag> newestOf(String tag) {
		ImageTag newest = newest(tag);
		return (newest != null) ? all(tag).stream().filter((entry) -> entry.content().equals(newest.content()))
				: Stream.empty();
	}

	/**
	 * Returns the entry of the image that got a tag last; {@code null} if no node has the
	 * tag, or if the nodes have different images and nobody knows the newest one.
	 */
	@Nullable ImageTag newest(String tag) {
		return newest(all(tag));
	}

	private @Nullable ImageTag newest(List<ImageTag> entries) {
		ImageTag newest = null;
		boolean isUnknown = false;
		for (ImageTag entry : entries) {
			if (isWholeElsewhere(entry, entries)) {
				continue;
			}
			if (newest == null || entry.changed() > newest.changed()) {
				newest = entry;
				isUnknown = false;
			}
			else if (entry.changed() == 0 && newest.changed() == 0 && !entry.content().equals(newest.content())) {
				isUnknown = true;
			}
		}
		return isUnknown ? null : newest;
	}

	/**
	 * Whether a node has only a part of an image, and another one all of it. The
	 * containerd store pulls no layer that it has unpacked before, and then can neither
	 * inspect nor send the image. Only its digest shows which image it is.
	 * @param entries those of the same tag
	 */
	private boolean isWholeElsewhere(ImageTag part, List<ImageTag> entries) {
		return part.hasOnlyDigest() && entries.stream()
			.anyMatch((other) -> !other.hasOnlyDigest()
					&& (other.id().equals(part.content()) || hasDigest(other.node(), part.content())));
	}

	private boolean hasDigest(NodeName node, String digest) {
		return this.map.values()
			.stream()
			.anyMatch((entry) -> entry.node().equals(node) && entry.tag().endsWith("@" + digest));
	}

	/** Returns the newest entry of a tag with a content, or {@code null}. */
	@Nullable ImageTag find(String tag, String content) {
		return all(tag).stream()
			.filter((entry) -> entry.content().equals(content))
			.max(Comparator.comparingLong(ImageTag::changed))
			.orElse(null);
	}

	/**
	 * Returns the time of the last change of a tag on any node.
	 * @param tag the tag as daemons list it
	 * @return the time in milliseconds, or 0 if nobody knows it
	 */
	public long lastChange(String tag) {
		return all(tag).stream().mapToLong(ImageTag::changed).max().orElse(0);
	}

	/** Whether a node lacks the tag of an entry, or has another content under it. */
	boolean differs(ImageTag entry, NodeName node) {
		ImageTag own = this.map.get(ImageTag.prefix(entry.tag()) + node);
		return own == null || !own.content().equals(entry.content());
	}

	/** Returns the entries of a tag, in the order of their nodes. */
	List<ImageTag> all(String tag) {
		List<ImageTag> entries = new ArrayList<>();
		for (ImageTag entry : this.map.all().tailMap(ImageTag.prefix(tag), true).values()) {
			if (!entry.tag().equals(tag)) {
				break;
			}
			entries.add(entry);
		}
		return entries;
	}

}
