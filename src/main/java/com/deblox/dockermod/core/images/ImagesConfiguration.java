package com.deblox.dockermod.core.images;

import java.nio.file.Path;
import java.time.Clock;
import java.util.Collection;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.docker.DaemonSubscription;
import com.deblox.dockermod.base.docker.DockerEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.base.storage.StateFiles;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import com.deblox.dockermod.cluster.replication.ShardedMaps;
import com.hazelcast.core.HazelcastInstance;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@Import(ImageTagFilter.class)
class ImagesConfiguration {

	@Bean
	HazelcastConfigCustomizer imageTagOnTheWire() {
		return (config) -> config.getSerializationConfig()
			.getCompactSerializationConfig()
			.addSerializer(new ImageTag.Serializer());
	}

	@Bean
	ShardedMap<ImageTag> imageTags(ShardedMaps maps) {
		return maps.open("image-tags", ImageTag::node);
	}

	@Bean
	ImageIndex imageIndex(ShardedMap<ImageTag> imageTags, Nodes nodes) {
		return new ImageIndex(imageTags, (name) -> isUnavailable(nodes.find(name), nodes.self()),
				(name) -> platform(nodes.find(name)));
	}

	/** A node that is stopping still finishes its own requests. */
	private static boolean isUnavailable(@Nullable Node node, NodeName self) {
		return node != null && (node.state() != NodeState.UP || (node.leaving() && !node.name().equals(self)));
	}

	private static String platform(@Nullable Node node) {
		DaemonInfo engine = (node != null) ? node.engine() : null;
		return (engine != null) ? engine.osType() + "/" + engine.architecture() : "";
	}

	@Bean
	ImageIdFilter imageIds(ShardedMap<ImageTag> imageTags, Nodes nodes) {
		return new ImageIdFilter(imageTags, () -> hasSeveralStores(nodes.all()));
	}

	/** The two image stores of Docker have storage drivers of different names. */
	static boolean hasSeveralStores(Collection<Node> nodes) {
		return nodes.stream()
			.map(Node::engine)
			.filter(Objects::nonNull)
			.map(DaemonInfo::storageDriver)
			.distinct()
			.count() > 1;
	}

	@Bean(initMethod = "start")
	ImageExportFilter imageExports(NodeName self, DockerEngine engine, Nodes nodes, StateFiles files) {
		return new ImageExportFilter(self, engine, (name) -> hasClassicStore(nodes.find(name)),
				Objects.requireNonNullElseGet(files.inCache("image-copies").path(),
						() -> Path.of(System.getProperty("java.io.tmpdir"), ImageReference.COPY + UUID.randomUUID())));
	}

	private static boolean hasClassicStore(@Nullable Node node) {
		DaemonInfo engine = (node != null) ? node.engine() : null;
		return engine != null && engine.storageDriver().equals(DaemonImages.LAYERED_STORE);
	}

	@Bean
	ImagePruneFilter imagePrunes(NodeName self, ObjectProvider<NeededImages> features) {
		return new ImagePruneFilter(self, () -> features.stream().flatMap(NeededImages::references));
	}

	@Bean
	OwnTags ownTags(NodeName self, ShardedMap<ImageTag> imageTags, StateFiles files) {
		return new OwnTags(self, imageTags, files.inCache("image-tags"));
	}

	@Bean
	DaemonImages daemonImages(DockerEngine engine, NodeName self, Clock clock, Nodes nodes) {
		return new DaemonImages(engine, self, clock, () -> hasSeveralStores(nodes.all()));
	}

	@Bean
	ImageTracker imageTracker(NodeName self, DaemonImages images, IdentityGuard identity, OwnTags tags,
			ImageIndex index, ImageIdFilter ids, HazelcastInstance hazelcast) {
		return new ImageTracker(images, self, identity, tags, index, ids, hazelcast.getCluster()::getClusterTime);
	}

	@Bean(initMethod = "start")
	ImageTrackerTrigger imageTrigger(ImageTracker tracker, DaemonSubscription events, IdentityGuard identity,
			Nodes nodes, ShardedMap<ImageTag> imageTags) {
		ImageTrackerTrigger trigger = new ImageTrackerTrigger(tracker);
		AtomicBoolean wereSeveral = new AtomicBoolean();
		nodes.addListener(() -> {
			boolean areSeveral = hasSeveralStores(nodes.all());
			if (wereSeveral.getAndSet(areSeveral) != areSeveral) {
				trigger.reconcileSoon();
			}
		});
		events.addListener(trigger);
		identity.onServingAgain(trigger::reconcileSoon);
		imageTags.onEdited((key) -> trigger.reconcileSoon());
		imageTags.addListener((key, before, now) -> {
			if (now != null && tracker.mayRespell(now)) {
				trigger.reconcileSoon();
			}
		});
		return trigger;
	}

}
