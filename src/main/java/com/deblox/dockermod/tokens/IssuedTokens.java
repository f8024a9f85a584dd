package com.deblox.dockermod.tokens;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

import com.deblox.dockermod.cluster.MirroredMap;
import com.deblox.dockermod.cluster.WriteBarrier;
import com.deblox.dockermod.engine.Caller;
import com.deblox.dockermod.engine.EngineException;
import com.deblox.dockermod.engine.ErrorCode;
import com.deblox.dockermod.security.SignedToken;
import com.deblox.dockermod.security.SignedTokens;
import com.deblox.dockermod.security.TokenRegister;
import com.deblox.dockermod.web.BadRequests;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Issues tokens to people, lists and revokes them. All nodes share the records, and each
 * node remembers the revoked tokens itself. Thread-safe.
 */
public final class IssuedTokens implements TokenRegister {

	/** The longest time for which a token is valid, in days. */
	public static final int MOST_DAYS = 90;

	private static final int MOST_TOKENS = 10_000;

	private static final int MOST_GROUPS = 20;

	private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

	private static final Set<String> RESERVED = Set.of(Caller.TOKEN.name(), Caller.LOCAL.name(), Caller.METRICS.name(),
			Caller.NODE.name());

	/** The nodes' clocks differ, so a record stays for a while after its token. */
	private static final Duration KEPT = Duration.ofMinutes(5);

	private static final Logger logger = LoggerFactory.getLogger(IssuedTokens.class);

	private final SignedTokens signer;

	private final MirroredMap<TokenRecord> records;

	private final WriteBarrier barrier;

	private final RevocationFile file;

	private final Clock clock;

	/** The revoked tokens and names by id. Only time removes one, and no lost map. */
	private final Map<String, TokenRecord> revoked = new ConcurrentHashMap<>();

	private final Set<String> underRecord = ConcurrentHashMap.newKeySet();

	private final AtomicBoolean savePending = new AtomicBoolean();

	IssuedTokens(SignedTokens signer, MirroredMap<TokenRecord> records, WriteBarrier barrier, RevocationFile file,
			Clock clock) {
		this.signer = signer;
		this.records = records;
		this.barrier = barrier;
		this.file = file;
		this.clock = clock;
		file.read().forEach((record) -> this.revoked.put(record.id(), record));
		records.addListener((id, before, now) -> learn(now));
	}

	/**
	 * Issues a token. All nodes accept it at once.
	 * @param person the name, the role and the groups
	 * @param days the time for which the token is valid
	 * @return the token, which is stored nowhere
	 * @throws EngineException if a name or the time is not allowed, or if there are too
	 * many tokens
	 */
	public Issued issue(Caller person, int days) {
		check(person, days);
		if (this.records.all().size() >= MOST_TOKENS) {
			throw new EngineException(ErrorCode.CONFLICT, null, "There are " + MOST_TOKENS
					+ " tokens, the most that the cluster remembers: wait until some have expired");
		}
		Instant now = now();
		TokenRecord all = this.revoked.get(person.name());
		// a revocation also covers the tokens of its own second
		Instant issued = (all != null && !now.isAfter(all.token().issued())) ? all.token().issued().plusSeconds(1)
				: now;
		String id = person.name() + TokenRecord.SEPARATOR
				+ HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong(), 12);
		SignedToken token = new SignedToken(id, person, issued, issued.plus(days, ChronoUnit.DAYS));
		String text = this.signer.sign(token);
		write(Map.of(id, new TokenRecord(token, false)));
		return new Issued(text, token);
	}

	private static void check(Caller person, int days) {
		checkName("name", person.name());
		person.groups().forEach((group) -> checkName("group", group));
		if (person.groups().size() > MOST_GROUPS) {
			throw BadRequests.badRequest("There are " + person.groups().size() + " groups: use at most " + MOST_GROUPS);
		}
		if (days < 1 || days > MOST_DAYS) {
			throw BadRequests.badRequest("The token would be valid for " + days + " days: use 1 to " + MOST_DAYS);
		}
	}

	private static void checkName(String what, String name) {
		if (!NAME.matcher(name).matches()) {
			throw BadRequests.badRequest("The " + what + " is \"" + BadRequests.shown(name)
					+ "\": use letters, digits, '.', '_' and '-', at most 63, and begin with a letter or a digit");
		}
		if (RESERVED.contains(name)) {
			throw BadRequests.badRequest("The " + what + " is \"" + name
					+ "\", which the audit log uses for callers without a name: use another");
		}
	}

	/**
	 * Lists the tokens that have not expired.
	 * @return the tokens, sorted by name
	 */
	public List<TokenRecord> all() {
		Instant now = now();
		return this.records.values()
			.stream()
			.filter((record) -> !record.isOfName() && record.token().expires().isAfter(now))
			.toList();
	}

	/**
	 * Revokes a token, or all tokens that were issued to a name so far. No node accepts
	 * them any more.
	 * @param idOrName the id of the token, or the name
	 * @return the known tokens that were valid until now
	 * @throws EngineException if there is no such token
	 */
	public List<TokenRecord> revoke(String idOrName) {
		boolean isName = idOrName.indexOf(TokenRecord.SEPARATOR) < 0;
		List<TokenRecord> known = all().stream()
			.filter((record) -> isName ? record.token().caller().name().equals(idOrName) : record.id().equals(idOrName))
			.toList();
		Map<String, TokenRecord> changed = new HashMap<>();
		known.forEach((record) -> changed.put(record.id(), record.asRevoked()));
		if (isName) {
			checkName("name", idOrName);
			Instant until = known.stream().map((record) -> record.token().issued()).reduce(now(), IssuedTokens::later);
			changed.put(idOrName, new TokenRecord(
					new SignedToken(idOrName, new Caller(idOrName), until, until.plus(MOST_DAYS, ChronoUnit.DAYS)),
					true));
		}
		else if (known.isEmpty()) {
			throw new EngineException(ErrorCode.NOT_FOUND, null,
					"No such token: " + BadRequests.shown(idOrName) + ". 'dockermod token list' shows the known ones. "
							+ "A name in place of the id revokes all tokens of that person, also unknown ones");
		}
		// this thread writes the file, and not one that hears of the change
		this.savePending.set(true);
		try {
			write(changed);
		}
		finally {
			save();
		}
		return known.stream().filter((record) -> !record.revoked()).toList();
	}

	/** Returns when all nodes know the records. */
	private void write(Map<String, TokenRecord> changed) {
		this.records.putAll(changed);
		this.barrier.written(changed.keySet());
		this.barrier.await();
	}

	private static Instant later(Instant one, Instant other) {
		return one.isAfter(other) ? one : other;
	}

	@Override
	public boolean admits(SignedToken token) {
		TokenRecord all = this.revoked.get(token.caller().name());
		if (this.revoked.containsKey(token.id()) || (all != null && !token.issued().isAfter(all.token().issued()))) {
			return false;
		}
		if (this.records.get(token.id()) == null && this.underRecord.add(token.id())) {
			Thread.ofVirtual().name("record-token").start(() -> record(token));
		}
		return true;
	}

	/** After a restart of all nodes, a token is known again as soon as it is used. */
	private void record(SignedToken token) {
		try {
			if (this.records.all().size() < MOST_TOKENS) {
				this.records.shared().putIfAbsent(token.id(), new TokenRecord(token, false));
			}
		}
		catch (HazelcastException | HazelcastInstanceNotActiveException ex) {
			logger.debug("The token {} could not be recorded: {}", token.id(), ex.toString());
		}
		finally {
			this.underRecord.remove(token.id());
		}
	}

	/** May run on Hazelcast's threads, so another thread writes the file. */
	private void learn(@Nullable TokenRecord now) {
		if (now == null || !now.revoked()) {
			return;
		}
		TokenRecord before = this.revoked.get(now.id());
		if (before != null && !now.coversMoreThan(before)) {
			return;
		}
		this.revoked.merge(now.id(), now, (one, other) -> other.coversMoreThan(one) ? other : one);
		if (this.savePending.compareAndSet(false, true)) {
			Thread.ofVirtual().name("save-revoked").start(this::save);
		}
	}

	/** A change that comes during the writing causes another one. */
	private void save() {
		this.savePending.set(false);
		this.revoked.values().removeIf(this::isOver);
		this.file.write(this.revoked.values());
	}

	/**
	 * Writes the records that the shared map lacks, as after a merge or a loss, and
	 * removes those that are over. Blocks.
	 */
	void restore() {
		this.revoked.values().removeIf(this::isOver);
		Map<String, TokenRecord> own = new HashMap<>(this.records.all());
		own.putAll(this.revoked);
		Map<String, TokenRecord> shared = own.isEmpty() ? Map.of() : this.records.shared().getAll(own.keySet());
		own.forEach((id, record) -> {
			TokenRecord there = shared.get(id);
			if (there != null && isOver(there)) {
				this.records.remove(id);
			}
			else if (record.revoked() && !isOver(record) && (there == null || record.coversMoreThan(there))) {
				this.records.put(id, record);
			}
			else if (there == null && !isOver(record)) {
				this.records.shared().putIfAbsent(id, record);
			}
		});
	}

	private boolean isOver(TokenRecord record) {
		return now().isAfter(record.token().expires().plus(KEPT));
	}

	/** Tokens have times in whole seconds. */
	private Instant now() {
		return this.clock.instant().truncatedTo(ChronoUnit.SECONDS);
	}

	/**
	 * A token that was just issued.
	 *
	 * @param text the token as its owner sends it
	 * @param token what it says
	 */
	public record Issued(String text, SignedToken token) {

		/** Never shows the token. */
		@Override
		public String toString() {
			return "Issued[" + this.token.id() + "]";
		}

	}

}
