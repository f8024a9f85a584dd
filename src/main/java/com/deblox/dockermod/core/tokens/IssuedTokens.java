package com.deblox.dockermod.core.tokens;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.cluster.membership.MirroredMap;
import com.deblox.dockermod.cluster.membership.WriteBarrier;
import com.deblox.dockermod.server.security.CertificateAuthority;
import com.deblox.dockermod.server.security.SignedToken;
import com.deblox.dockermod.server.security.SignedTokens;
import com.deblox.dockermod.server.security.TokenRegister;
import com.deblox.dockermod.server.web.BadRequests;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.Assert;

/**
 * Issues tokens to people, lists and revokes them. All nodes share the records, and each
 * node remembers the revoked tokens itself. Thread-safe.
 */
public final class IssuedTokens implements TokenRegister {

	/** The longest time for which a token is valid, in days. */
	public static final int MOST_DAYS = 90;

	static final int MOST_TOKENS = 10_000;

	/**
	 * A node that is cut off does not learn of a revocation, and goes on renewing tokens.
	 * So a revocation of renewable tokens lasts longer than any token.
	 */
	private static final Duration BEYOND_RENEWALS = Duration.ofDays(2L * MOST_DAYS);

	/** The nodes' clocks differ, so a record stays for a while after its token. */
	private static final Duration KEPT = Duration.ofMinutes(5);

	private static final Logger logger = LoggerFactory.getLogger(IssuedTokens.class);

	private final SignedTokens signer;

	private final MirroredMap<TokenRecord> records;

	private final WriteBarrier barrier;

	private final RevocationFile file;

	private final Clock clock;

	/**
	 * The revoked tokens and names by id. An entry goes only when it expires, not when
	 * the shared map is lost.
	 */
	private final Map<String, TokenRecord> revoked = new ConcurrentHashMap<>();

	private final Set<String> underRecord = ConcurrentHashMap.newKeySet();

	private final AtomicBoolean savePending = new AtomicBoolean();

	private volatile Consumer<SignedToken> onUse = (token) -> {
	};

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
		return issue(person, days(days), false);
	}

	/**
	 * Issues a token. All nodes accept it at once.
	 * @param person the name, the role and the groups
	 * @param life the time for which the token is valid, at most {@value #MOST_DAYS} days
	 * @param renewable whether its holder can renew it
	 * @return the token, which is stored nowhere
	 * @throws EngineException if a name is not allowed, or if there are too many tokens
	 */
	public Issued issue(Caller person, Duration life, boolean renewable) {
		return register(plan(person, life, renewable), null);
	}

	/** Makes the checks of an issue, and returns the claims. Changes nothing. */
	public SignedToken plan(Caller person, Duration life, boolean renewable) {
		Assert.isTrue(life.toSeconds() > 0 && life.compareTo(Duration.ofDays(MOST_DAYS)) <= 0, "No such life");
		Assert.isNull(person.share(), "Only a share makes a reader");
		TokenNames.check(person);
		if (size() >= MOST_TOKENS) {
			throw new EngineException(ErrorCode.CONFLICT, null, "There are " + MOST_TOKENS
					+ " tokens, the most that the cluster remembers: wait until some have expired");
		}
		Instant issued = nextIssue(person.name());
		Duration whole = life.truncatedTo(ChronoUnit.SECONDS);
		String id = person.name() + TokenRecord.SEPARATOR + (renewable ? TokenRecord.RENEWABLE : "")
				+ TokenRecord.randomId();
		return new SignedToken(id, person, issued, issued.plus(whole), renewable ? whole : null);
	}

	/**
	 * Checks the lifetime of a token.
	 * @throws EngineException if a token cannot be valid for this time
	 */
	public static Duration days(int days) {
		if (days < 1 || days > MOST_DAYS) {
			throw BadRequests.badRequest("The token would be valid for " + days + " days: use 1 to " + MOST_DAYS);
		}
		return Duration.ofDays(days);
	}

	/**
	 * Renews a token. The new one has the same id and time of issue, so it needs no new
	 * record, and each revocation covers both.
	 * @param token the client's token, or {@code null} if the client has sent none
	 * @throws EngineException if the token is not renewable
	 */
	public Issued renew(@Nullable SignedToken token) {
		SignedToken renewed = planRenewal(token);
		String text = this.signer.sign(renewed);
		extend(renewed);
		this.barrier.written(Set.of(renewed.id()));
		this.barrier.await();
		return new Issued(text, renewed);
	}

	/** Makes the checks of a renewal, and returns the claims. Changes nothing. */
	public SignedToken planRenewal(@Nullable SignedToken token) {
		Duration life = (token != null) ? token.renewal() : null;
		if (token == null || life == null) {
			throw new EngineException(ErrorCode.FORBIDDEN, null, "This request has no renewable token: "
					+ "an administrator issues one with 'dockermod token create NAME --renewable'");
		}
		return token.until(later(token.expires(), now().plus(life)));
	}

	/** Signs a token without a record. */
	Issued sign(SignedToken token) {
		return new Issued(this.signer.sign(token), token);
	}

	int size() {
		return this.records.all().size();
	}

	/**
	 * Counts the shares of a person, including records that stay for a while after their
	 * token has expired.
	 */
	long sharesOf(String name) {
		return this.records.values()
			.stream()
			.filter((record) -> record.token().caller().share() != null && record.token().caller().name().equals(name)
					&& !isOver(record))
			.count();
	}

	/** A revocation of a name also covers the tokens of its own second. */
	Instant nextIssue(String name) {
		TokenRecord all = this.revoked.get(name);
		return (all != null) ? later(now(), all.token().issued().plusSeconds(1)) : now();
	}

	Issued register(SignedToken token, @Nullable CertificateAuthority authority) {
		String text = this.signer.sign(token, authority);
		write(Map.of(token.id(), new TokenRecord(token, false)));
		return new Issued(text, token);
	}

	/**
	 * Lists the tokens that have not expired, sorted by name.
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
			.filter((record) -> isName ? record.token().caller().name().equals(idOrName)
					: (record.id().equals(idOrName) || TokenRecord.parentOf(record.id()).equals(idOrName)))
			.toList();
		Map<String, TokenRecord> changed = new HashMap<>();
		known.forEach((record) -> changed.put(record.id(), revocationOf(record)));
		if (isName) {
			TokenNames.checkName(idOrName);
			Instant until = known.stream().map((record) -> record.token().issued()).reduce(now(), IssuedTokens::later);
			changed.put(idOrName, new TokenRecord(
					new SignedToken(idOrName, new Caller(idOrName), until, until.plus(BEYOND_RENEWALS)), true));
		}
		else if (known.isEmpty()) {
			throw new EngineException(ErrorCode.NOT_FOUND, null,
					"No such token: " + BadRequests.shown(idOrName) + ". 'dockermod token list' shows the known ones. "
							+ "A name in place of the id revokes all tokens of that person, also unknown ones");
		}
		// this thread writes the file, not the listener's thread
		this.savePending.set(true);
		try {
			write(changed);
		}
		finally {
			save();
		}
		return known.stream().filter((record) -> !record.revoked()).toList();
	}

	private TokenRecord revocationOf(TokenRecord record) {
		SignedToken token = record.token();
		return new TokenRecord(record.isRenewable() ? token.until(now().plus(BEYOND_RENEWALS)) : token, true);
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

	/** Sets what learns of each admitted token. It must not block. */
	public void onUse(Consumer<SignedToken> listener) {
		this.onUse = listener;
	}

	@Override
	public boolean admits(SignedToken token) {
		TokenRecord all = this.revoked.get(token.caller().name());
		if (this.revoked.containsKey(token.id()) || this.revoked.containsKey(TokenRecord.parentOf(token.id()))
				|| (all != null && !token.issued().isAfter(all.token().issued()))) {
			return false;
		}
		TokenRecord known = this.records.get(token.id());
		if ((known == null || isRenewed(known, token)) && !token.isOfSignIn() && this.underRecord.add(token.id())) {
			Thread.ofVirtual().name("record-token").start(() -> record(token));
		}
		this.onUse.accept(token);
		return true;
	}

	/** After a restart of all nodes, a token is known again as soon as it is used. */
	private void record(SignedToken token) {
		try {
			extend(token);
		}
		catch (HazelcastException | HazelcastInstanceNotActiveException ex) {
			logger.debug("The token {} could not be recorded: {}", token.id(), ex.toString());
		}
		finally {
			this.underRecord.remove(token.id());
		}
	}

	/** Writes the record of a token, or its later expiry, but never over a revocation. */
	private void extend(SignedToken token) {
		TokenRecord record = new TokenRecord(token, false);
		TokenRecord there = (size() < MOST_TOKENS) ? this.records.shared().putIfAbsent(token.id(), record)
				: this.records.shared().get(token.id());
		if (there != null && isRenewed(there, token)) {
			this.records.shared().replace(token.id(), there, record);
		}
	}

	private static boolean isRenewed(TokenRecord known, SignedToken token) {
		return !known.revoked() && token.expires().isAfter(known.token().expires());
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
	 * removes those that have expired. Blocks.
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

	/** Returns all records, also the revocations of names. */
	Collection<TokenRecord> known() {
		Map<String, TokenRecord> known = new TreeMap<>(this.records.all());
		known.putAll(this.revoked);
		return known.values();
	}

	/** Adds the records of a backup. It takes no revocation back. */
	void merge(List<TokenRecord> saved) {
		saved.forEach(this::learn);
		save();
		restore();
		saved.stream().filter((record) -> !record.revoked()).forEach((record) -> extend(record.token()));
		this.barrier.written(saved.stream().map(TokenRecord::id).toList());
		this.barrier.await();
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
	 * @param token its claims
	 */
	public record Issued(String text, SignedToken token) {

		/** Never shows the token. */
		@Override
		public String toString() {
			return "Issued[" + this.token.id() + "]";
		}

	}

}
