package com.deblox.dockermod.frontends.doctor;

import java.time.Duration;
import java.util.function.BooleanSupplier;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.docker.SecurityOptions;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.core.tokens.HasUsers;
import tools.jackson.core.JacksonException;

/**
 * Whether root in the containers of users is also root on this host. A user namespace of
 * the daemon prevents that.
 *
 * @param hasUsers whether the cluster has users
 */
record UserNamespaceCheck(HasUsers hasUsers, Engine daemon) implements BooleanSupplier {

	private static final Duration TIME = Duration.ofSeconds(3);

	@Override
	public boolean getAsBoolean() {
		return this.hasUsers.getAsBoolean() && !hasUserNamespace();
	}

	/** A daemon that does not answer is reported by another check. */
	private boolean hasUserNamespace() {
		try {
			SecurityOptions options = SecurityOptions.of(EngineClient.ofNode(this.daemon, TIME).info());
			return options.has("userns") || options.has("rootless");
		}
		catch (EngineException | DaemonError | JacksonException ex) {
			return true;
		}
	}

}
