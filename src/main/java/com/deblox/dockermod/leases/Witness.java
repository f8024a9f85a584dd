package com.deblox.dockermod.leases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

import com.deblox.dockermod.discovery.CacheFile;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * This node as a witness: it remembers which hosts have a lease. A promise also holds
 * after a restart of this node, because each term is on the disk before the first answer.
 * Thread-safe.
 */
final class Witness {

	private static final Logger logger = LoggerFactory.getLogger(Witness.class);

	/** Limits the memory and the file. */
	private static final int MOST_TERMS = 5_000;

	private final CacheFile file;

	private final LongSupplier clock;

	/** The promises by the ids of their terms. */
	private final Map<String, Promise> promises = new HashMap<>();

	/** Until then, a promise of an earlier process can last that this one lacks. */
	private long ignorantUntil;

	private final Object writing = new Object();

	/** Counts the changes that the file needs. */
	private long changes;

	private volatile long stored;

	/**
	 * Reads the promises of the last process.
	 * @param clock tells milliseconds since the start of this process
	 * @param lease the usual length of a lease
	 */
	Witness(CacheFile file, LongSupplier clock, Duration lease) {
		this.file = file;
		this.clock = clock;
		this.ignorantUntil = LeaseProperties.PLANNED.plus(LeaseProperties.MARGIN).toMillis();
		try {
			for (String line : file.read()) {
				Renewal renewal = JsonMapper.shared().readValue(line, Renewal.class);
				// the last process can have renewed it just before this one began
				this.promises.put(renewal.term(), new Promise(renewal, renewal.millis(), 0));
			}
			Path path = file.path();
			if (path != null) {
				this.ignorantUntil = Files.exists(path) ? 0 : lease.plus(LeaseProperties.MARGIN).toMillis();
			}
		}
		catch (IOException | JacksonException ex) {
			logger.warn("{} cannot be read, so this node names no holders of leases for two minutes: {}", file,
					ex.toString());
		}
	}

	/**
	 * Extends a lease.
	 * @return {@code false} if the term is over
	 * @throws IOException if the promise would not survive a restart
	 */
	boolean renew(Renewal renewal) throws IOException {
		long change;
		synchronized (this) {
			long now = this.clock.getAsLong();
			removeOld(now);
			Promise known = this.promises.get(renewal.term());
			if (!renewal.isNew() && (known == null || now > known.until())) {
				return false;
			}
			if (known == null && this.promises.size() >= MOST_TERMS) {
				throw new IOException("it has " + MOST_TERMS + " leases already");
			}
			Promise promise = promise(known, renewal, now);
			this.promises.put(renewal.term(), promise);
			change = promise.change();
		}
		store(change);
		return true;
	}

	/** Only a later renewal can shorten a lease: its host has shortened it before. */
	private Promise promise(@Nullable Promise known, Renewal renewal, long now) {
		if (known != null && renewal.sent() <= known.renewal().sent() && renewal.millis() <= known.renewal().millis()) {
			return new Promise(known.renewal(), Math.max(known.until(), now + renewal.millis()), known.change());
		}
		boolean isStored = known != null && known.renewal().millis() == renewal.millis()
				&& known.renewal().address().equals(renewal.address());
		return new Promise(renewal, now + renewal.millis(),
				(known != null && isStored) ? known.change() : ++this.changes);
	}

	private void removeOld(long now) {
		if (this.promises.values().removeIf((promise) -> now > promise.until() + LeaseProperties.MARGIN.toMillis())) {
			// the next process would take these terms for living ones
			long change = ++this.changes;
			Thread.ofVirtual().name("store-leases").start(() -> storeQuietly(change));
		}
	}

	private void storeQuietly(long change) {
		try {
			store(change);
		}
		catch (IOException ex) {
			logger.debug("{} keeps leases that are over: {}", this.file, ex.toString());
		}
	}

	/** A slow disk delays only the renewals that it has to store. */
	private void store(long change) throws IOException {
		if (this.stored >= change) {
			return;
		}
		synchronized (this.writing) {
			List<Promise> all;
			long last;
			synchronized (this) {
				all = List.copyOf(this.promises.values());
				last = this.changes;
			}
			if (this.stored < change) {
				this.file.writeToDisk(
						all.stream().map(Promise::renewal).map(JsonMapper.shared()::writeValueAsString).toList());
				this.stored = last;
			}
		}
	}

	/**
	 * Names the hosts whose lease has not ended, or only just.
	 * @return their addresses by their names, or {@code null} if this node cannot know
	 * them yet
	 */
	synchronized @Nullable Map<String, String> holders() {
		long now = this.clock.getAsLong();
		removeOld(now);
		Map<String, String> holders = new TreeMap<>();
		this.promises.values().forEach((promise) -> holders.put(promise.renewal().host(), promise.renewal().address()));
		return (now < this.ignorantUntil) ? null : holders;
	}

	/** Whether a host depends on the next answer of this witness. */
	synchronized boolean isNeeded() {
		long now = this.clock.getAsLong();
		return this.promises.values()
			.stream()
			.anyMatch((promise) -> now < promise.until()
					&& promise.renewal().millis() < LeaseProperties.PLANNED.toMillis());
	}

	/**
	 * The lease of one term.
	 *
	 * @param renewal the last renewal
	 * @param until the end by this node's clock
	 * @param change the number of the change with which the file has it
	 */
	private record Promise(Renewal renewal, long until, long change) {
	}

}
