package com.deblox.dockermod.cluster.membership;

import java.io.IOException;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.base.storage.FullDisk;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the {@link HostIdentity} under which this node last served. Not thread-safe.
 */
final class HostFile {

	private static final Logger logger = LoggerFactory.getLogger(HostFile.class);

	private static final int MOST_NAMES = 10;

	private final DurableFile file;

	private final Clock clock;

	private @Nullable HostIdentity last;

	/** The identity of a new host whose daemon has not answered yet. No file has it. */
	private @Nullable HostIdentity provisional;

	HostFile(DurableFile file, Clock clock) {
		this.file = file;
		this.clock = clock;
		try {
			this.last = HostIdentity.parse(String.join("", file.read()));
		}
		catch (IOException ex) {
			logger.warn("This node cannot read {} ({}), so it takes its host for a new one: make the file readable",
					file, ex.toString());
		}
	}

	@Nullable HostIdentity last() {
		return this.last;
	}

	/**
	 * Returns the identity that this host would serve with.
	 * @param engineId the id of the daemon, or {@code null} while it does not answer
	 */
	HostIdentity find(String name, @Nullable String engineId, String address) {
		HostIdentity last = this.last;
		if (last != null && last.is(name, Objects.requireNonNullElse(engineId, last.engineId()), address)) {
			return last;
		}
		return (engineId == null && this.provisional != null) ? this.provisional : new HostIdentity(name,
				Objects.requireNonNullElse(engineId, ""), address, HostIdentity.NEVER, 0, false, Map.of());
	}

	/**
	 * Stores a new identity, whose age counts from now.
	 * @param replaces whether its name is that of an unregistered host
	 */
	HostIdentity begin(HostIdentity next, boolean replaces) {
		HostIdentity last = this.last;
		// the clock of a clone can be behind that of its original
		long now = Math.max(this.clock.millis(), (last != null) ? last.since() + 1 : 0);
		boolean keepsName = last != null && last.name().equals(next.name());
		long replaced = replaces ? now : Math.max((last != null && keepsName) ? last.replaced() : 0,
				(this.provisional != null) ? this.provisional.replaced() : 0);
		boolean confirmed = last == null || (last.confirmed() && last.address().equals(next.address()));
		return write(new HostIdentity(next.name(), next.engineId(), next.address(), now, replaced, confirmed,
				(last != null) ? formerNames(last, next, now) : Map.of()));
	}

	/** A host stays the same while only one of its name, engine and address changes. */
	private static Map<String, Long> formerNames(HostIdentity last, HostIdentity next, long now) {
		if (last.name().equals(next.name())) {
			return last.formerNames();
		}
		Map<String, Long> names = new HashMap<>();
		if (last.is(last.name(), next.engineId(), next.address()) && last.confirmed()) {
			last.formerNames()
				.entrySet()
				.stream()
				.sorted(Map.Entry.<String, Long>comparingByValue().reversed())
				.limit(MOST_NAMES - 1L)
				.forEach((name) -> names.put(name.getKey(), name.getValue()));
			names.put(last.name(), now);
		}
		return names;
	}

	HostIdentity write(HostIdentity identity) {
		if (identity.engineId().isEmpty()) {
			this.provisional = identity;
			return identity;
		}
		this.last = identity;
		try {
			this.file.writeToDisk(List.of(identity.toJson()));
		}
		catch (IOException ex) {
			logger.warn("This node cannot write {} ({}), so a clone of its host could take its name: {}", this.file,
					ex.toString(), FullDisk.remedy(ex));
		}
		return identity;
	}

}
