package com.deblox.dockermod.cluster.membership;

import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The name, the engine and the address of a host, and since when it has had all three. A
 * clone differs from its original in at least the address, so its age starts from zero,
 * even if it has a copy of the original's files. Its JSON is the format between nodes and
 * on their disks: other versions read the names of the components.
 *
 * @param name the name of its node
 * @param engineId the id of its daemon, or an empty string if that has never answered
 * @param address the address at which other nodes reach it, without a port
 * @param since the time at which it began to serve with these three, in milliseconds
 * since 1970, or {@link #NEVER}
 * @param replaced the time at which it got the name of an unregistered host, or 0
 * @param confirmed whether it has met another node since its address has changed
 * @param formerNames the earlier names of its node, each with the time of the rename
 */
record HostIdentity(String name, String engineId, String address, long since, long replaced, boolean confirmed,
		Map<String, Long> formerNames) {

	static final long NEVER = Long.MAX_VALUE;

	/** Returns {@code null} if the text is not a valid identity. */
	static @Nullable HostIdentity parse(String json) {
		try {
			return json.isEmpty() ? null : JsonMapper.shared().readValue(json, HostIdentity.class);
		}
		catch (JacksonException ex) {
			return null;
		}
	}

	HostIdentity {
		Objects.requireNonNull(name);
		Objects.requireNonNull(engineId);
		Objects.requireNonNull(address);
		formerNames = Map.copyOf(formerNames);
	}

	String toJson() {
		return JsonMapper.shared().writeValueAsString(this);
	}

	boolean is(String name, String engineId, String address) {
		return this.name.equals(name) && this.engineId.equals(engineId) && this.address.equals(address);
	}

	/** Whether this host began to serve before the other one. */
	boolean isOlderThan(HostIdentity other) {
		return this.since < other.since;
	}

	/**
	 * Whether this host gets a name that both want. The name of an unregistered host
	 * stays with the newer host, also if the older host comes back.
	 */
	boolean winsNameFrom(HostIdentity other) {
		return this.since != NEVER
				&& ((this.replaced != other.replaced) ? this.replaced > other.replaced : isOlderThan(other));
	}

	HostIdentity confirm() {
		return new HostIdentity(this.name, this.engineId, this.address, this.since, this.replaced, true,
				this.formerNames);
	}

}
