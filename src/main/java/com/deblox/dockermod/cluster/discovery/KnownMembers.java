package com.deblox.dockermod.cluster.discovery;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.storage.DurableFile;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers the addresses of members, in a file also for the next start. So a node finds
 * members that are not in its configuration. The file is only a hint, and may be lost.
 * Thread-safe.
 */
public final class KnownMembers implements MembershipListener {

	private static final Logger logger = LoggerFactory.getLogger(KnownMembers.class);

	/** The time for which this class remembers a former member. */
	private static final Duration RETENTION = Duration.ofDays(7);

	/** How often the file is rewritten to refresh the times of the present members. */
	private static final Duration RENEWAL = Duration.ofHours(12);

	/** The time for which this class counts a former member as just lost. */
	private static final Duration REUNION = Duration.ofMinutes(1);

	private static final int LIMIT = 256;

	private final DurableFile file;

	private final Clock clock;

	/** The last time of membership by {@code address:port}. */
	private final Map<String, Instant> seen = new ConcurrentHashMap<>();

	private volatile Set<String> current = Set.of();

	private final Map<String, Instant> lost = new ConcurrentHashMap<>();

	private Set<String> written = Set.of();

	private Instant writtenAt = Instant.MIN;

	private Set<Member> noted = Set.of();

	public KnownMembers(@Nullable Path file, Clock clock) {
		this.file = new DurableFile(file);
		this.clock = clock;
		read();
	}

	List<String> addresses() {
		return this.seen.keySet().stream().sorted().toList();
	}

	/** The {@code address:port} of each present member, this one included. */
	Set<String> current() {
		return this.current;
	}

	/** The {@code address:port} of each member that left less than a minute ago. */
	Set<String> justLost() {
		Instant then = this.clock.instant().minus(REUNION);
		this.lost.values().removeIf((time) -> time.isBefore(then));
		return Set.copyOf(this.lost.keySet());
	}

	@Override
	public void memberAdded(MembershipEvent event) {
		this.lost.remove(address(event.getMember()));
		this.current = addresses(event.getMembers());
	}

	@Override
	public void memberRemoved(MembershipEvent event) {
		this.lost.put(address(event.getMember()), this.clock.instant());
		this.current = addresses(event.getMembers());
	}

	private static Set<String> addresses(Collection<Member> members) {
		return members.stream().map(KnownMembers::address).collect(Collectors.toSet());
	}

	/**
	 * Remembers the present members, and writes the file if they have changed.
	 * @param members the members, this one included
	 */
	public synchronized void note(Set<Member> members) {
		Instant now = this.clock.instant();
		boolean isFresh = now.isBefore(this.writtenAt.plus(RENEWAL));
		if (isFresh && members.equals(this.noted)) {
			return;
		}
		this.noted = members;
		this.current = addresses(members);
		Set<String> others = members.stream()
			.filter((member) -> !member.localMember())
			.map(KnownMembers::address)
			.collect(Collectors.toSet());
		if (isFresh && others.equals(this.written)) {
			return;
		}
		others.forEach((address) -> this.seen.put(address, now));
		this.seen.values().removeIf((last) -> last.isBefore(now.minus(RETENTION)));
		forgetTooMany();
		this.written = others;
		this.writtenAt = now;
		write();
	}

	private static String address(Member member) {
		return member.getAddress().getHost() + ":" + member.getAddress().getPort();
	}

	private void read() {
		try {
			for (String line : this.file.read()) {
				String[] fields = line.split(" ", -1);
				if (fields.length == 2 && fields[0].matches("[0-9.]+:\\d{1,5}") && this.seen.size() < LIMIT) {
					this.seen.put(fields[0], Instant.parse(fields[1]));
				}
			}
		}
		catch (IOException | DateTimeException ex) {
			logger.warn("This node cannot read the addresses of former members from {}: {}", this.file,
					ex.getMessage());
		}
	}

	/** Keeps only the newest {@code LIMIT} entries. */
	private void forgetTooMany() {
		this.seen.entrySet()
			.stream()
			.sorted(Map.Entry.<String, Instant>comparingByValue().reversed())
			.skip(LIMIT)
			.toList()
			.forEach((entry) -> this.seen.remove(entry.getKey()));
	}

	private void write() {
		try {
			this.file
				.write(this.seen.entrySet().stream().map((entry) -> entry.getKey() + " " + entry.getValue()).toList());
		}
		catch (IOException ex) {
			logger.warn("This node cannot write the addresses of members to {}: {}", this.file, ex.toString());
		}
	}

}
