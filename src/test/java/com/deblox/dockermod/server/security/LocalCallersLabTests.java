package com.deblox.dockermod.server.security;

import java.util.List;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a user of a host in a cluster needs no token at {@code localhost:8080} if
 * the user may use Docker there, and that all other programs of the host need one.
 */
@Tag("lab")
class LocalCallersLabTests extends LabTests {

	private static final String LIST = "curl -s localhost:8080/containers/json";

	private static final String AS_NOBODY = "setpriv --reuid nobody --regid nogroup --clear-groups ";

	@Test
	void requestWhenUserMayUseDockerIsServed() {
		assertThat(onHost(LIST)).isEqualTo("[]");
	}

	@Test
	void requestWhenUserMayNotUseDockerIsRefused() {
		assertThat(onHost(AS_NOBODY + LIST))
			.contains("The user nobody (65534) may not use Docker on this host: send a token");
		assertThat(onHost(
				AS_NOBODY + "curl -s -H 'Authorization: Bearer " + lab.token() + "' localhost:8080/containers/json"))
			.isEqualTo("[]");
	}

	/** Its root is the host's, and still it may not use Docker. */
	@Test
	void requestWhenItComesFromContainerIsRefused() {
		String request = "printf 'GET /containers/json HTTP/1.1\\r\\nHost: localhost\\r\\nConnection: close\\r\\n\\r\\n' | nc 127.0.0.1 8080";
		Docker refused = Docker.run(lab.engineSocket("node1"), null, "run", "--rm", "--network", "host", "busybox",
				"sh", "-c", request);
		assertThat(refused.output()).contains("This request comes from a container, which may not use Docker");
	}

	@Test
	void requestWhenHostIsNotLoopbackNeedsToken() {
		assertThat(onHost(LIST + " -H 'Host: evil.example'")).contains("Credentials are missing");
		assertThat(onHost(LIST + " -H 'X-Forwarded-For: 10.0.0.1'")).contains("Credentials are missing");
	}

	/** A proxy that names the host arrives at this address, too. */
	@Test
	void requestWhenHostNamesItselfAsDebianDoesIsServedWithToken() {
		String withToken = "curl -sk -H 'Authorization: Bearer " + lab.token() + "' ";
		assertThat(onHost("getent hosts host-a")).startsWith("127.0.1.1");
		assertThat(onHost(withToken + "host-a:8080/containers/json")).isEqualTo("[]");
		assertThat(onHost(withToken + "https://host-a:2376/containers/json")).isEqualTo("[]");
		assertThat(onHost("curl -s -H 'Host: localhost' host-a:8080/containers/json"))
			.contains("Credentials are missing");
	}

	/**
	 * Each of them ends before the next one begins, so their ports are used again and
	 * again.
	 */
	@Test
	@Tag("release-load")
	void manyShortConnectionsOfTwoUsersAreToldApart() {
		String many = "for i in $(seq 300); do curl -s -o /dev/null -w '%{http_code}\\n' localhost:8080/containers/json; done | sort | uniq -c";
		List<String> statuses = onHost(
				"(" + AS_NOBODY + "bash -c \"" + many.replace("$", "\\$") + "\") & " + many + "; wait")
			.lines()
			.map(String::strip)
			.toList();
		assertThat(statuses).containsExactlyInAnyOrder("300 200", "300 401");
	}

	private static String onHost(String line) {
		return lab.run("shell", "node1", "bash", "-c", line).strip();
	}

}
