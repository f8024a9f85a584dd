package com.deblox.dockermod.base.docker;

import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import com.deblox.dockermod.Slow;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.Mockito.mock;

class HostDialerTests {

	@Slow
	@Test
	void dialSkipsAnAddressThatIsDownAndKeepsToTheOneThatAnswers() throws IOException {
		InetAddress first = InetAddress.ofLiteral("192.0.2.1");
		InetAddress second = InetAddress.ofLiteral("192.0.2.2");
		Set<InetAddress> down = new HashSet<>(Set.of(first));
		List<InetAddress> tried = new ArrayList<>();
		Dialer dialer = new HostDialer(() -> new InetAddress[] { first, second }, (address) -> () -> {
			tried.add(address);
			if (down.contains(address)) {
				throw new SocketException("refused");
			}
			return mock(Connection.class);
		});
		dialer.dial().close();
		dialer.dial().close();
		assertThat(tried).containsExactly(first, second, second);
		down.add(second);
		assertThatExceptionOfType(SocketException.class).isThrownBy(dialer::dial);
	}

}
