package com.deblox.dockermod.base.linux;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;

import com.deblox.dockermod.TestPorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Whether addresses can be connected to.
 */
@Timeout(30)
class PortProbeTests {

	@Test
	void probeWhenAddressesDifferReportsUnreachableOnes() throws IOException {
		try (ServerSocket listening = new ServerSocket(TestPorts.reserve(), 1, InetAddress.getLoopbackAddress())) {
			Map<String, String> failures = PortProbe.failures(Map.of("there", "127.0.0.1:" + listening.getLocalPort(),
					"odd", "127.0.0.1:port", "short", "127.0.0.1", "not", "127.0.0.1:1"));
			assertThat(failures).containsOnlyKeys("odd", "short", "not");
			assertThat(failures.get("short")).isEqualTo("127.0.0.1 (it has no port: use host:port)");
			assertThat(failures.get("not")).startsWith("127.0.0.1:1 (").contains("refused");
		}
	}

	@Test
	void probeWhenManyAddressesAreSilentTakesAsLongAsOne() {
		Map<String, String> addresses = new TreeMap<>();
		for (int i = 0; i < 50; i++) {
			addresses.put("host" + i, "10.0.0." + i + ":5701");
		}
		// none of these finishes before all have started
		CountDownLatch begun = new CountDownLatch(addresses.size());
		assertThat(PortProbe.outcomes(addresses, (address) -> {
			begun.countDown();
			try {
				begun.await();
				return "no answer from " + address;
			}
			catch (InterruptedException ex) {
				return "interrupted";
			}
		})).hasSize(50).containsEntry("host7", "no answer from 10.0.0.7:5701");
	}

}
