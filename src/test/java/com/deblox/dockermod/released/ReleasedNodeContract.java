package com.deblox.dockermod.released;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.cluster.membership.NodePool;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/**
 * The comparisons with the releases that need a whole node. A start takes many seconds,
 * so a test class that has a node runs them. The node must have a state folder and no
 * daemon.
 */
public interface ReleasedNodeContract {

	ApplicationContext node();

	/** Returns the metrics in the format of Prometheus, after at least one request. */
	String metrics();

	@Test
	default void releasedRoutesExist() throws IOException {
		Released.assertListed("routes", Inventory.routes(node()));
	}

	@Test
	default void releasedMetricsKeepTheirTypesAndLabels() throws IOException {
		Released.assertListed("metrics", Inventory.metrics(metrics()));
	}

	@Test
	default void releasedMapsTopicsExecutorsAndAttributesExist() throws IOException {
		// The executor of the barrier exists only after the first write.
		node().getBean(NodePool.class).undrain(node().getBean(Nodes.class).self().value());
		// Hazelcast adds this executor itself.
		Released.assertListed("hazelcast", Inventory.hazelcast(node().getBean(HazelcastInstance.class)),
				(entry) -> !entry.equals("executor default"));
	}

	@Test
	default void releasedStateFilesKeepTheirNames() throws IOException {
		Released.assertListed("state-files", Inventory.stateFiles(node()));
	}

	@Test
	default void releasedCompactTypesKeepTheirFieldsKindsAndBytes() throws IOException {
		new CompactSamples((HazelcastInstanceProxy) node().getBean(HazelcastInstance.class)).assertKept();
	}

	@Slow
	@Test
	default void releasedCallsOfOtherNodesReachTheirHandlers() throws IOException {
		Engine host = node().getBean("hostEngine", Engine.class);
		List<Sample> calls = new ArrayList<>(Released.samples("host-calls"));
		// A renewal would change the answers to the calls of the next release.
		calls.sort(Comparator.comparing((call) -> call.text("path").equals("/host/lease/renew")));
		for (Sample call : calls) {
			EngineRequest request = Requests.request(call.text("method"), DockerPath.parse(call.text("path")))
				.withBody(Requests.bytes(call.text("body")));
			// An unknown verb gets an error response, and no exception.
			try (EngineResponse response = host.execute(request)) {
				call.assertKept("outcome", "status " + response.status());
				if (!response.isError()) {
					call.assertWritten(Requests.text(response));
				}
			}
			catch (EngineException ex) {
				call.assertKept("outcome", ex.errorCode().name());
			}
		}
	}

}
