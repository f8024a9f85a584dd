package com.deblox.dockermod.core.images;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import org.jspecify.annotations.Nullable;

/**
 * Writes the tags of this node's daemon into the shared map, with the time at which a
 * client gave each tag to its image. It writes only differences. Thread-safe: each method
 * waits for the others, and for the daemon.
 */
final class ImageTracker {

	private final DaemonImages images;

	private final NodeName self;

	private final IdentityGuard identity;

	private final OwnTags tags;

	private final ImageIndex index;

	private final ImageIdFilter ids;

	private final LongSupplier clusterTime;

	/** The tags of this daemon whose images have several spellings. */
	private volatile Set<String> ambiguous = Set.of();

	/** The events since the last successful reconciliation, by tag. */
	private final Map<String, DaemonImages.Given> given = new HashMap<>();

	/** The tags that clients pushed since then. */
	private final Set<String> pushed = new HashSet<>();

	/** The entries of this node, which it writes again if the map has lost them. */
	private Map<String, ImageTag> mine = Map.of();

	private boolean isStarted;

	/**
	 * Creates a tracker that has not read the daemon yet.
	 * @param ids gets the ids of the images, and their contents
	 * @param clusterTime the clock of the cluster, in milliseconds
	 */
	ImageTracker(DaemonImages images, NodeName self, IdentityGuard identity, OwnTags tags, ImageIndex index,
			ImageIdFilter ids, LongSupplier clusterTime) {
		this.images = images;
		this.self = self;
		this.identity = identity;
		this.tags = tags;
		this.index = index;
		this.ids = ids;
		this.clusterTime = clusterTime;
	}

	/** Compares the tags of the daemon with the map, and writes the differences. */
	synchronized void reconcile() {
		this.images.given().forEach(this::remember);
		write(null);
	}

	/**
	 * Reconciles, and waits until all nodes see the differences.
	 */
	void publish() {
		reconcile();
		this.tags.await();
	}

	/** Notes that a registry has the images of some tags, and waits for all nodes. */
	void publishPushed(Collection<String> tags) {
		synchronized (this) {
			this.images.given().forEach(this::remember);
			this.pushed.addAll(tags);
			write(null);
		}
		this.tags.await();
	}

	private void remember(DaemonImages.Given event) {
		if (event.isPush()) {
			this.pushed.add(event.tag());
		}
		else {
			this.given.put(event.tag(), event);
			this.pushed.remove(event.tag());
		}
	}

	/**
	 * Gives a tag to an image that was copied from another node. The tag stays with its
	 * image if a client has changed it since the copy began.
	 * @param id the id of the image
	 * @param tagging gives the tag to the image
	 * @return the response of the daemon, or {@code null} if the tag stays
	 */
	synchronized @Nullable EngineResponse tagCopy(String tag, String id, Supplier<EngineResponse> tagging) {
		reconcile();
		if (this.mine.containsKey(tag) && !this.index.isOutdated(tag, this.self)) {
			return null;
		}
		String copy = this.ids.inCluster().idOfDaemon(id);
		String content = contentOf(tag, copy);
		if (content != null) {
			this.ids.add(copy, ImageTag.image(tag, content));
		}
		EngineResponse response = tagging.get();
		boolean isCopied = false;
		for (DaemonImages.Given event : this.images.given()) {
			if (event.tag().equals(tag) && event.id().equals(copy)) {
				isCopied = true;
			}
			else {
				remember(event);
				if (event.tag().equals(tag) && !isCopied && !event.isPush()) {
					// a client gave the tag to another image a moment before
					this.images.tag(event);
				}
			}
		}
		write(this.given.containsKey(tag) ? null : tag);
		return response;
	}

	/** Returns the layers of each image that a copy need not contain. */
	synchronized List<Map<String, List<String>>> layers() {
		return this.images.layers();
	}

	private void write(@Nullable String copied) {
		if (!this.identity.verify()) {
			return;
		}
		Map<String, ImageTag> actual = new HashMap<>();
		Map<String, Set<String>> images = new HashMap<>();
		List<DaemonImages.Tagged> listed = this.images.list();
		this.ambiguous = listed.stream()
			.filter((image) -> spellingsOf(image).size() > 1)
			.map(DaemonImages.Tagged::tag)
			.collect(Collectors.toSet());
		Map<DaemonImages.Tagged, String> contents = new LinkedHashMap<>();
		for (DaemonImages.Tagged image : listed) {
			String content = contentOf(image.tag(), image.id());
			if (content != null) {
				contents.put(image, content);
				images.computeIfAbsent(image.id(), (id) -> new HashSet<>()).add(ImageTag.image(image.tag(), content));
			}
		}
		contents.forEach((image, content) -> {
			String id = this.ids.idOf(List.of(ImageTag.image(image.tag(), content)),
					this.ids.idOf(images.getOrDefault(image.id(), Set.of()), image.id()));
			actual.put(image.tag(), entry(image, content, id, image.tag().equals(copied)));
		});
		this.tags.write(actual.values());
		this.mine = actual;
		this.ids.set(images);
		this.isStarted = true;
		this.given.clear();
		this.pushed.clear();
	}

	/**
	 * Whether an entry may spell an image of this host in another way. Does not block.
	 */
	boolean mayRespell(ImageTag entry) {
		return this.ambiguous.contains(entry.tag()) && !entry.node().equals(this.self)
				&& this.index.differs(entry, this.self);
	}

	/** Returns the identity of an image as the other nodes spell it. */
	private @Nullable String contentOf(String tag, String id) {
		if (tag.contains("@")) {
			// a digest in the name is the same on all nodes
			return tag.substring(tag.indexOf('@') + 1);
		}
		DaemonImages.Content content = this.images.content(id);
		if (content == null) {
			return null;
		}
		return this.index.all(tag)
			.stream()
			.filter((entry) -> content.spellings().contains(entry.content()))
			.max(Comparator.comparingLong(ImageTag::changed))
			.map(ImageTag::content)
			.orElse(content.identity());
	}

	private List<String> spellingsOf(DaemonImages.Tagged image) {
		DaemonImages.Content content = image.tag().contains("@") ? null : this.images.content(image.id());
		return (content != null) ? content.spellings() : List.of();
	}

	private ImageTag entry(DaemonImages.Tagged image, String content, String id, boolean isCopy) {
		String tag = image.tag();
		DaemonImages.Given event = this.given.get(tag);
		ImageTag before = entryBefore(image, content);
		if (event == null && before != null && before.content().equals(content)) {
			// nodes that start together write different ids, and the one that counts must
			// outlast its node
			ImageTag kept = before.withId(this.ids.idOf(List.of(before.image()), before.id()));
			return this.pushed.contains(tag) ? kept.pushed() : kept;
		}
		ImageOrigin origin = (event == null) ? this.images.origin(image)
				: event.isPull() ? ImageOrigin.REGISTRY : ImageOrigin.CLUSTER;
		if (isCopy || (before == null && !this.isStarted)) {
			// the index knows a partial original only by its digest
			ImageTag original = Stream.concat(Stream.of(content), image.digests().stream())
				.map((known) -> this.index.find(tag, known))
				.filter(Objects::nonNull)
				.findFirst()
				.orElse(null);
			return (original != null)
					? new ImageTag(tag, this.self, content, id, original.isLocal(), original.changed(),
							original.isPushed(), original.isAssumed())
					: new ImageTag(tag, this.self, content, id, origin != ImageOrigin.REGISTRY, 0, false,
							origin == ImageOrigin.UNKNOWN);
		}
		return new ImageTag(tag, this.self, content, id, origin != ImageOrigin.REGISTRY, now(tag),
				this.pushed.contains(tag), origin == ImageOrigin.UNKNOWN);
	}

	/** An image is no newer one because it has become whole, or has another spelling. */
	private @Nullable ImageTag entryBefore(DaemonImages.Tagged image, String content) {
		ImageTag before = this.isStarted ? this.mine.get(image.tag()) : this.tags.former(image.tag());
		return (before != null
				&& (before.content().equals(image.id()) || spellingsOf(image).contains(before.content())))
						? before.withContent(content) : before;
	}

	/** Later than the last change of the tag, even if the nodes' clocks differ. */
	private long now(String tag) {
		return Math.max(this.clusterTime.getAsLong(), this.index.lastChange(tag) + 1);
	}

}
