package com.deblox.dockermod.features.problems;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;

import com.deblox.dockermod.base.outgoing.OutgoingHttp;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.membership.MirroredMap;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.cluster.replication.SealedFile;

import org.springframework.context.annotation.Bean;

/** The receivers of the cluster, for the tests of the API. */
public class ReceiverBeans {

	@Bean
	DurableMap<Receiver> receivers(TestNode node) throws IOException {
		Path folder = Files.createTempDirectory(Path.of("target"), "receivers");
		return new DurableMap<>(node.hazelcast, node.handlers, "receivers",
				new SealedFile(new DurableFile(folder.resolve("receivers")), TestMembers.SECRET), Receiver.class,
				node.nodes.self(), Clock.systemUTC());
	}

	@Bean
	Webhooks webhooks(TestNode node, DurableMap<Receiver> receivers, Problems problems) {
		return new Webhooks(new WebhookProperties(null, null, null), receivers,
				(id) -> WebhookState.open(id, node.hazelcast, MirroredMap::reload), problems,
				new OutgoingHttp(Map.of(), null), node.nodes.self(), Clock.systemUTC());
	}

	@Bean
	HeartbeatSender heartbeat(TestNode node, DurableMap<Receiver> receivers) {
		return new HeartbeatSender(receivers, node.hazelcast.getMap("heartbeat-claim"),
				new OutgoingHttp(Map.of(), null), Clock.systemUTC());
	}

}
