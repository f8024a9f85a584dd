package com.deblox.dockermod.features.leases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.DurableFile;

/**
 * A node with real files, which has held the container "web" since its last process. Its
 * time stands still, and its witnesses answer when the test lets them.
 */
final class LeasingNode implements LeaseTransport {

	static final NodeName NAME = new NodeName("a");

	static final Duration LENGTH = Duration.ofSeconds(20);

	final ManualClock clock = new ManualClock();

	/** The answer of all witnesses to all renewals. */
	final CompletableFuture<Boolean> answer = new CompletableFuture<>();

	final Path folder;

	final Lease lease;

	final Witness witness;

	LeasingNode(Path folder) throws IOException {
		this.folder = folder;
		this.clock.set(1_000);
		Files.writeString(Files.createDirectory(folder.resolve("node")).resolve("lease"),
				"0123456789abcdef 2000 open\nweb a b c\n");
		setGuard("open");
		this.lease = newLease();
		this.witness = new Witness(new WitnessFile(new DurableFile(Files.createFile(folder.resolve("leases"))), LENGTH),
				this.clock::now, Runnable::run);
	}

	Lease newLease() {
		return new Lease(NAME, new Guard(this.folder, this.clock), this, LENGTH);
	}

	void setGuard(String state) throws IOException {
		Files.writeString(this.folder.resolve("status"),
				this.clock.now() / HostClock.TICK + " " + state + " 0123456789abcdef /sys/fs/cgroup/guarded /guarded");
	}

	@Override
	public String ownAddress() {
		return "a:1";
	}

	@Override
	public CompletableFuture<Boolean> renew(String witness, LeaseRenewal renewal) {
		return this.answer;
	}

	@Override
	public CompletableFuture<Map<String, String>> holders(String witness) {
		return new CompletableFuture<>();
	}

	@Override
	public CompletableFuture<Lease.Possession> has(String host, String address, Set<String> lineages) {
		return new CompletableFuture<>();
	}

}
