package com.deblox.dockermod;

import java.time.Duration;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * How long all tests wait for a condition. JUnit finds this class by itself.
 */
public final class AwaitilityDefaults implements BeforeAllCallback {

	@Override
	public void beforeAll(ExtensionContext context) {
		// the threads of a killed member throw exceptions
		Awaitility.doNotCatchUncaughtExceptionsByDefault();
		Awaitility.setDefaultTimeout(Duration.ofSeconds(30));
		// the default waits 100 ms before each check, also before the first one
		Awaitility.setDefaultPollInterval((polls, previous) -> Duration.ofMillis(Math.min(10L * polls, 100)));
	}

}
