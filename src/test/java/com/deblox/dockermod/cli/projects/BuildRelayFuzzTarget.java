package com.deblox.dockermod.cli.projects;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;

import com.deblox.dockermod.fuzz.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A request is cut off, or the node gets one head with the token, and with the host if it
 * builds.
 */
class BuildRelayFuzzTarget extends FuzzTarget {

	@Override
	protected boolean check(byte[] input) {
		String head;
		try {
			head = BuildRelay.readHead(new ByteArrayInputStream(input));
		}
		catch (IOException ex) {
			return false;
		}
		String sent = BuildRelay.rewrite(head, "host-b", "host-a:2376", "$1\\");
		assertThat(sent).contains("\r\nAuthorization: Bearer $1\\\r\n");
		assertThat(sent.indexOf("\r\n\r\n")).isEqualTo(sent.length() - 4);
		if (head.startsWith("POST /build?")) {
			assertThat(sent).startsWith("POST /build?node=host-b&");
		}
		return true;
	}

	@Override
	protected List<byte[]> samples() {
		return utf8("POST /build?t=shop HTTP/1.1\r\nHost: docker\r\nContent-Length: 2\r\n\r\n{}",
				"POST /v1.47/grpc HTTP/1.1\r\nHost: docker\r\nUpgrade: h2c\r\n\r\n");
	}

	@Override
	protected List<byte[]> tokens() {
		return utf8("\r\n", "\r", "\n", "Host:", "Upgrade:", "/session", "?", "$1");
	}

}
