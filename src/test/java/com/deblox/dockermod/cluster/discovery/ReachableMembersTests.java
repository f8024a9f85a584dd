package com.deblox.dockermod.cluster.discovery;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import com.deblox.dockermod.TestPorts;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ReachableMembersTests {

	private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

	@Test
	void filterKeepsListeningAddresses() throws IOException {
		try (ServerSocket open = new ServerSocket(TestPorts.reserve(), 1, LOOPBACK)) {
			String there = "127.0.0.1:" + open.getLocalPort();
			String gone = "127.0.0.1:" + TestPorts.reserve();
			Set<String> members = Set.of("10.0.0.1:5701");
			assertThat(new ReachableMembers(() -> members, Set::of, 5701).filter(List.of(gone, there, "10.0.0.1")))
				.containsExactly(there, "10.0.0.1");
			assertThat(new ReachableMembers(Set::of, Set::of, 5701).filter(List.of(gone, there)))
				.as("before it is a member")
				.containsExactly(gone, there);
		}
	}

	@Test
	void filterWhenOnlySomeOfTheMembersJustLostAreReachableKeepsNoneOfThem() {
		Set<String> listening = new HashSet<>(Set.of("10.0.0.2:5701", "10.0.0.9:5701"));
		ReachableMembers members = new ReachableMembers(() -> Set.of("10.0.0.1:5701"),
				() -> Set.of("10.0.0.2:5701", "10.0.0.3:5701"), 5701,
				(address) -> listening.contains(address) ? "" : "no answer");
		List<String> all = List.of("10.0.0.2", "10.0.0.2:5701", "10.0.0.3:5701", "10.0.0.9");
		assertThat(members.filter(all)).containsExactly("10.0.0.9");
		listening.add("10.0.0.3:5701");
		assertThat(members.filter(all)).isEqualTo(all);
	}

}
