package com.deblox.dockermod.app.systemd;

import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

/**
 * That datagrams reach the service manager.
 */
@EnabledOnOs(OS.LINUX)
class NotifySocketTests {

	@TempDir
	private Path folder;

	@Test
	void sendArrivesInOneDatagram() throws Throwable {
		assertArrives(this.folder.resolve("notify").toString());
	}

	@Test
	void sendWhenNameIsAbstractArrives() throws Throwable {
		assertArrives("@dockermod-" + UUID.randomUUID());
	}

	private static void assertArrives(String path) throws Throwable {
		try (NotifyReceiver receiver = new NotifyReceiver(path)) {
			NotifySocket socket = new NotifySocket(path);
			socket.send("READY=1", "STATUS=Grüße of two lines");
			socket.send("WATCHDOG=1");
			await().until(() -> receiver.heard().size() == 2);
			assertThat(receiver.heard()).containsExactly("READY=1\nSTATUS=Grüße of two lines", "WATCHDOG=1");
		}
	}

	@Test
	void tellWhenNobodyListensSaysWhereAndWhy() {
		String path = this.folder.resolve("notify").toString();
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> new NotifySocket(path).send("READY=1"))
			.withMessage("The service manager at " + path + " cannot be told: error 2 of the system");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "/", "@", "notify", "vsock:2:1234" })
	void createWhenItIsNoUnixSocketIsRefused(String path) {
		assertThatIllegalArgumentException().isThrownBy(() -> new NotifySocket(path))
			.withMessage("NOTIFY_SOCKET is '" + path + "': use an absolute path, or @ and a name");
	}

	@Test
	void createWhenThePathIsLongerThanTheKernelTakesIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> new NotifySocket("/" + "x".repeat(107)));
	}

}
