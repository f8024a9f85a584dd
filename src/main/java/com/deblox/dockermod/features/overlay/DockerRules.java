package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.docker.DaemonEvent;
import com.deblox.dockermod.base.docker.EventListener;
import com.deblox.dockermod.base.linux.FirewallChain;
import com.deblox.dockermod.base.linux.NetworkPrograms;
import com.deblox.dockermod.base.storage.DurableFile;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that another program has removed Docker's firewall rules, which the daemon adds
 * only at its start. A daemon can also be set to write none, or write them where the node
 * cannot read them. So they count as lost only if the node has seen them since the host's
 * boot and the daemon's last restart, or if a part of them is left. Thread-safe.
 */
final class DockerRules implements EventListener {

	private static final Logger logger = LoggerFactory.getLogger(DockerRules.class);

	private static final Pattern JUMP = Pattern.compile("(?m)^-A FORWARD .*-j DOCKER(?!-USER)");

	private static final Pattern NAT_JUMP = Pattern.compile("(?m)^-A PREROUTING .*-j DOCKER$");

	private static final Pattern CHAIN = Pattern.compile("(?m)^:DOCKER ");

	/** The bridge of a network whose containers reach the internet. */
	private static final Pattern MASQUERADED = Pattern
		.compile("(?m)^-A POSTROUTING -s \\S+ ! -o (docker0|br-[0-9a-f]{12}) -j MASQUERADE$");

	private static final Pattern FORWARDED = Pattern
		.compile("(?m)^-A (?:FORWARD|DOCKER-FORWARD) -i (\\S+) .*-j ACCEPT$");

	/** The daemon needs a moment for the rules of one network. */
	private static final Duration CHANGE_TIME = Duration.ofMillis(500);

	private final Source source;

	/** Has the id of the boot in which the node has seen the rules. */
	private final DurableFile seen;

	private final List<String> boot;

	private volatile boolean isDaemonDown;

	private volatile boolean hasRestarted;

	private boolean wereSeen;

	DockerRules(Source source, DurableFile seen, String boot) {
		this.source = source;
		this.seen = seen;
		this.boot = List.of(boot);
	}

	static DockerRules ofThisHost(DurableFile seen) {
		try {
			return new DockerRules(DockerRules::read, seen,
					Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip());
		}
		catch (IOException ex) {
			// only Linux has such rules
			return new DockerRules(() -> null, seen, "");
		}
	}

	private static @Nullable String read() throws IOException {
		if (!OverlayCheck.findMissingRight().isEmpty()) {
			return null;
		}
		String saved = NetworkPrograms.run(List.of(), FirewallChain.program("-save"));
		return (CHAIN.matcher(saved).find() || NetworkPrograms.find("nft") == null) ? saved
				: NetworkPrograms.run(List.of(), "nft", "list", "tables");
	}

	boolean areLost() {
		if (!areMissing()) {
			return false;
		}
		LockSupport.parkNanos(CHANGE_TIME.toNanos());
		return areMissing();
	}

	private synchronized boolean areMissing() {
		try {
			String saved = this.isDaemonDown ? null : this.source.read();
			if (saved == null) {
				return false;
			}
			if (this.hasRestarted) {
				this.hasRestarted = false;
				this.wereSeen = false;
				this.seen.delete();
			}
			this.wereSeen = this.wereSeen || this.seen.read().equals(this.boot);
			// with its nftables backend, Docker has a table of its own
			if ((JUMP.matcher(saved).find() && NAT_JUMP.matcher(saved).find())
					|| saved.contains("table ip docker-bridges")) {
				if (!this.wereSeen) {
					this.wereSeen = true;
					this.seen.write(this.boot);
				}
				// a new network brings some rules back, but not those of the others
				return !bridges(FORWARDED, saved).containsAll(bridges(MASQUERADED, saved));
			}
			// a flush of one table leaves a half that no daemon writes
			return this.wereSeen || JUMP.matcher(saved).find() || NAT_JUMP.matcher(saved).find();
		}
		catch (IOException ex) {
			logger.debug("Docker's firewall rules are unknown: {}", ex.toString());
			return false;
		}
	}

	private static Set<String> bridges(Pattern rule, String saved) {
		return rule.matcher(saved).results().map((match) -> match.group(1)).collect(Collectors.toSet());
	}

	@Override
	public void broken(String reason) {
		this.isDaemonDown = true;
	}

	@Override
	public void subscribed() {
		if (this.isDaemonDown) {
			this.hasRestarted = true;
		}
		this.isDaemonDown = false;
	}

	@Override
	public void event(DaemonEvent event) {
		// no event tells of the rules
	}

	/** Reads the rules of the host. */
	interface Source {

		/** Returns {@code null} if the node may not read them. */
		@Nullable String read() throws IOException;

	}

}
