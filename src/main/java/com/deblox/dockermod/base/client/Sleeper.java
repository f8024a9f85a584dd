package com.deblox.dockermod.base.client;

import java.time.Duration;

/** Lets a client pause. Tests replace it. */
@FunctionalInterface
public interface Sleeper {

	void sleep(Duration time) throws InterruptedException;

}
