package com.deblox.dockermod.features.names;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;

import com.deblox.dockermod.base.linux.FirewallChain;

/**
 * The process of the name server. Its arguments are its folder and a {@link Mode}. It
 * takes its UDP socket from systemd if it gets one, so that no query is lost while it
 * restarts. Without a node, it also keeps the firewall rules that bring it the queries.
 */
public final class NameServerMain {

	/** How often the process looks whether it is still needed. */
	private static final Duration TICK = Duration.ofSeconds(1);

	/** The ticks after which it applies the rules again. */
	private static final int TICKS = 10;

	private NameServerMain() {
	}

	public static void main(String[] args) throws InterruptedException {
		StoredNames names = new StoredNames(Path.of(args[0]));
		StoredRules rules = new StoredRules(() -> names.read().firewall(), FirewallChain::apply);
		Mode mode = Mode.valueOf(args[1]);
		if (mode == Mode.FIREWALL) {
			rules.apply();
			return;
		}
		NameZone zone = new NameZone(names::read, NameTable::readDevices, NameServer.DNS_PORT, InstantSource.system());
		try (NameServer _ = NameServer.open(new InetSocketAddress("0.0.0.0", NameServer.PORT),
				(System.inheritedChannel() instanceof DatagramChannel inherited) ? inherited : null, zone)) {
			// a node waits for this line before it ends an older process
			System.err.println("The name server listens at the port " + NameServer.PORT);
			// a node or a unit that starts this process has seen to the rules, and a
			// node that it has not heard yet can be changing them
			for (long tick = (mode == Mode.ALWAYS) ? 0 : 1; mode == Mode.ALWAYS || names.exists(); tick++) {
				if (tick % TICKS == 0 && !zone.hasNode()) {
					rules.apply();
				}
				Thread.sleep(TICK);
			}
		}
		catch (IOException ex) {
			System.err.println("The name server cannot listen at the port " + NameServer.PORT + " (" + ex.getMessage()
					+ "): give the program that has this port another one");
			// each new start would fail, too
			Thread.sleep(TICK.multipliedBy(TICKS));
			System.exit(1);
		}
	}

	/** What the process does. Units and compose files name these. */
	enum Mode {

		/** It applies the firewall rules, and exits. */
		FIREWALL,

		/** It answers until the host has no spread network. */
		WHILE_NEEDED,

		/** It answers until it is stopped. */
		ALWAYS

	}

}
