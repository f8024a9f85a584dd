package com.deblox.dockermod.features.problems;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.MirroredMap;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.tokens.IssuedTokens;
import com.deblox.dockermod.core.tokens.TokenRecord;
import com.deblox.dockermod.server.security.SignedToken;

/**
 * Finds the tokens that are in use and end soon, because a pipeline would only tell by
 * failing. Thread-safe.
 */
final class ExpiringTokens implements ProblemSource {

	private static final Duration WARNING = Duration.ofDays(14);

	/** A pipeline that has not run for this long may still be needed. */
	private static final Duration IN_USE = Duration.ofDays(45);

	private final IssuedTokens tokens;

	/** The last use of each token, in days since 1970. */
	private final MirroredMap<Long> uses;

	/** The same for this node, which so writes each token once a day. */
	private final Map<String, Long> noted = new ConcurrentHashMap<>();

	private final Nodes nodes;

	private final Clock clock;

	ExpiringTokens(IssuedTokens tokens, MirroredMap<Long> uses, Nodes nodes, Clock clock) {
		this.tokens = tokens;
		this.uses = uses;
		this.nodes = nodes;
		this.clock = clock;
	}

	/** Does not block. */
	void noteUse(SignedToken token) {
		long today = today();
		// who has asked for a short life needs no warning
		if (token.caller().share() == null && !token.isOfSignIn()
				&& Duration.between(token.issued(), token.expires()).compareTo(WARNING) > 0
				&& (token.renewal() == null || token.renewal().compareTo(WARNING) > 0)
				&& !Objects.equals(this.noted.put(token.id(), today), today)) {
			this.noted.values().removeIf((day) -> day != today);
			var _ = this.uses.shared().setAsync(token.id(), today, IN_USE.toDays(), TimeUnit.DAYS);
		}
	}

	private long today() {
		return TimeUnit.MILLISECONDS.toDays(this.clock.millis());
	}

	@Override
	public List<Problem> problems() {
		Instant limit = this.clock.instant().plus(WARNING);
		return this.tokens.all()
			.stream()
			.filter((record) -> !record.revoked() && record.token().expires().isBefore(limit))
			.map(TokenRecord::token)
			.filter((token) -> Objects.requireNonNullElse(this.uses.get(token.id()), 0L) > today() - IN_USE.toDays())
			.flatMap((token) -> this.nodes.allKnown().stream().limit(1).map((first) -> describe(token, first.name())))
			.toList();
	}

	/** It belongs to no host, but all nodes must name the same one. */
	private static Problem describe(SignedToken token, NodeName node) {
		Caller caller = token.caller();
		return Problem.of(Problem.Kind.TOKEN_EXPIRING, node, token.id(), caller.isAdmin() ? "" : caller.name(),
				token.expires().minus(WARNING),
				"it is in use, and ends on " + LocalDate.ofInstant(token.expires(), ZoneOffset.UTC)
						+ ": replace it with 'dockermod token create " + caller.name()
						+ "', and then run 'dockermod token revoke " + token.id() + "'",
				"");
	}

}
