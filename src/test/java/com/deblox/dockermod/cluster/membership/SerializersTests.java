package com.deblox.dockermod.cluster.membership;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.linux.Inodes;
import com.hazelcast.config.SerializationConfig;
import com.hazelcast.core.HazelcastInstance;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the records of this package in the format between nodes.
 */
class SerializersTests {

	private static HazelcastInstance hazelcast;

	@BeforeAll
	static void start() {
		hazelcast = TestMembers.start("a", null);
	}

	@AfterAll
	static void stop() {
		hazelcast.getLifecycleService().terminate();
	}

	@Test
	void copyOfNodeRecordIsEqual() {
		NodeRecord node = new NodeRecord(new NodeName("node1"), UUID.randomUUID(), "10.0.0.1:8080",
				Map.of("zone", "a", "", "\u00e9"), true, Instant.parse("2026-01-02T03:04:05.678901234Z"), Instant.EPOCH,
				new DaemonInfo("id", "28.1", "1.49", "1.24", "host", 4, 1L << 40, "Debian", "x86_64", "6.1", "zfs",
						"linux", Map.of("storage", "ssd")),
				"2.0.0",
				new TrackingStatus(Duration.ofSeconds(10), false, Instant.parse("2026-01-02T03:04:06Z"),
						Duration.ofSeconds(3)),
				true, "https://node1.example", new DiskSpace(1, 18, 20, new Inodes(3, 40), Instant.EPOCH, ""),
				new HostIdentity("node1", "id", "10.0.0.1", 5, 4, true, Map.of("old", 3L)));
		assertThat(TestMembers.copy(hazelcast, node)).isEqualTo(node);
	}

	@Test
	void copyOfNodeRecordWithoutOptionalFieldsIsEqual() {
		NodeRecord node = new NodeRecord(new NodeName("node1"), UUID.randomUUID(), "", Map.of(), false, Instant.EPOCH,
				null, null, "", TrackingStatus.NONE, false, "", null, null);
		assertThat(TestMembers.copy(hazelcast, node)).isEqualTo(node);
	}

	@Test
	void copyOfPoolEntryIsEqual() {
		PoolEntry entry = new PoolEntry(false, true, UUID.randomUUID(), Instant.parse("2026-01-02T03:04:05.678Z"));
		assertThat(TestMembers.copy(hazelcast, entry)).isEqualTo(entry);
		assertThat(TestMembers.copy(hazelcast, PoolEntry.DEFAULT)).isEqualTo(PoolEntry.DEFAULT);
	}

	@Test
	void javaSerializationIsFiltered() {
		SerializationConfig config = hazelcast.getConfig().getSerializationConfig();
		assertThat(config.getJavaSerializationFilterConfig()).isNotNull();
		assertThat(config.getJavaSerializationFilterConfig().isDefaultsDisabled()).isTrue();
	}

}
