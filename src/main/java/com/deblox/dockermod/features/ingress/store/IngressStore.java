package com.deblox.dockermod.features.ingress.store;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.features.ingress.sites.Grant;
import com.deblox.dockermod.features.ingress.sites.Middleware;
import com.deblox.dockermod.features.ingress.sites.Site;
import com.deblox.dockermod.features.ingress.sites.SiteCertificate;
import com.deblox.dockermod.features.ingress.sites.TrustedProxies;
import com.deblox.dockermod.features.ingress.store.IngressEntry.Account;
import com.deblox.dockermod.features.ingress.store.IngressEntry.Attempt;
import com.deblox.dockermod.features.ingress.store.IngressEntry.Report;
import org.jspecify.annotations.Nullable;

/**
 * All that the nodes share about domains. Each node keeps it encrypted on its disk. Reads
 * come from memory, and writes wait for the other nodes. Thread-safe.
 */
public final class IngressStore {

	private static final String HOST = "host/";

	private static final String ACCOUNT = "account";

	private static final String TRUSTED = "trusted-proxies";

	private static final String REPORT = "report/";

	private static final String GRANT = "grant/";

	private static final String MIDDLEWARE = "middleware/";

	private static final String ISSUED = "issued/";

	private static final String OWN = "own/";

	private static final String ATTEMPT = "attempt/";

	/** How long an expired certificate, or an attempt that nobody repeats, is kept. */
	private static final Duration KEPT = Duration.ofDays(30);

	private final DurableMap<IngressEntry> map;

	private final NodeName self;

	private final Clock clock;

	public IngressStore(DurableMap<IngressEntry> map, NodeName self, Clock clock) {
		this.map = map;
		this.self = self;
		this.clock = clock;
		map.expire((entry) -> isObsolete(entry, clock.instant().minus(KEPT)));
	}

	private static boolean isObsolete(IngressEntry entry, Instant limit) {
		return entry.key().startsWith(ATTEMPT) ? entry.changed() < limit.toEpochMilli()
				: entry.key().startsWith(ISSUED) && entry.certificate() != null && entry.certificate().hasEnded(limit);
	}

	public static boolean outlivesHosts(String key) {
		return Stream.of(HOST, REPORT, ATTEMPT, StoredOrders.ATTEMPT).noneMatch(key::startsWith);
	}

	/** Whether an entry is more than what the nodes can find out or order again. */
	static boolean isSetting(String key) {
		return Stream.of(REPORT, ISSUED, ATTEMPT).noneMatch(key::startsWith);
	}

	/** The listener must not block. */
	public void onChange(Runnable listener) {
		this.map.copy().addListener((key, before, now) -> listener.run());
	}

	/** Like {@link #onChange}, only for the hosts and the grants. */
	public void onSetupChange(Runnable listener) {
		this.map.copy().addListener((key, before, now) -> {
			if (key.startsWith(HOST) || key.startsWith(GRANT)) {
				listener.run();
			}
		});
	}

	/** Returns the ingress hosts, sorted by name. */
	public List<NodeName> hosts() {
		return all(HOST, IngressEntry::host).map(NodeName::new).toList();
	}

	/** Returns when a host has got its role, in seconds since 1970. */
	long hostSince(NodeName host) {
		return TimeUnit.MILLISECONDS
			.toSeconds(Objects.requireNonNullElse(find(HOST + host, IngressEntry::changed), 0L));
	}

	public boolean isOwnHost() {
		return find(HOST + this.self, IngressEntry::host) != null;
	}

	/** Adds ingress hosts. Without an address, the account keeps its contact. */
	public synchronized void addHosts(List<NodeName> hosts, @Nullable String email) {
		Account before = account();
		List<IngressEntry> entries = new ArrayList<>();
		if (before == null || email != null) {
			Account account = (before != null) ? before : Account.create();
			entries.add(IngressEntry.of(ACCOUNT,
					new Account(Objects.toString(email, ""), account.publicKey(), account.privateKey())));
		}
		hosts.forEach((host) -> entries.add(IngressEntry.of(HOST + host, host.value())));
		put(entries);
	}

	/**
	 * Gives the account, and so the CA of private names, a new key. Whoever has read the
	 * old key has also read those of the issued certificates, so each needs a successor.
	 */
	public synchronized void replaceKeys() {
		Account before = account();
		Account next = Account.create();
		List<IngressEntry> entries = new ArrayList<>();
		entries.add(IngressEntry.of(ACCOUNT,
				new Account((before != null) ? before.email() : "", next.publicKey(), next.privateKey())));
		all(ISSUED, (entry) -> (entry.certificate() != null) ? entry.key().substring(ISSUED.length()) : null)
			.filter((domain) -> attempt(domain) == null)
			.forEach((domain) -> entries.add(IngressEntry.of(ATTEMPT + domain, new Attempt(0, 0, null, null))));
		entries.addAll(orders().withNewKeys());
		put(entries);
	}

	public StoredOrders orders() {
		return new StoredOrders(this);
	}

	/**
	 * Gives this host the role that it had under a former name.
	 * @param presentName finds today's name of the node that had a name at some second
	 */
	public void followRename(BiFunction<NodeName, Long, NodeName> presentName) {
		all(HOST, (entry) -> (entry.host() != null)
				? Map.entry(new NodeName(entry.host()), TimeUnit.MILLISECONDS.toSeconds(entry.changed())) : null)
			.filter((host) -> !host.getKey().equals(this.self)
					&& presentName.apply(host.getKey(), host.getValue()).equals(this.self))
			.forEach((host) -> put(List.of(IngressEntry.of(HOST + this.self, this.self.value()),
					IngressEntry.of(HOST + host.getKey(), null))));
	}

	public void removeHost(NodeName host) {
		put(HOST + host, null);
	}

	public @Nullable Account account() {
		return find(ACCOUNT, IngressEntry::account);
	}

	public TrustedProxies trusted() {
		TrustedProxies trusted = find(TRUSTED, IngressEntry::trusted);
		return (trusted != null) ? trusted : TrustedProxies.NONE;
	}

	public void putTrusted(TrustedProxies trusted) {
		put(TRUSTED, trusted);
	}

	public Stream<Grant> grants() {
		return all(GRANT, IngressEntry::grant);
	}

	/** Finds the closest grant that covers a domain. Only that one counts. */
	@Nullable Grant grantOf(String domain) {
		return Grant.namesFor(domain)
			.map((name) -> find(GRANT + name, IngressEntry::grant))
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
	}

	/**
	 * Whether the containers of an owner may have a domain. Those of the administrators
	 * may have any.
	 */
	public boolean allows(String owner, String domain) {
		Grant grant = grantOf(domain);
		return owner.isEmpty() || (grant != null && grant.owner().equals(owner));
	}

	/** Grants a name, or takes it back if there is no owner. */
	public void putGrant(String name, @Nullable String owner) {
		put(GRANT + name, (owner != null) ? new Grant(name, owner) : null);
	}

	public Stream<Middleware> middlewares() {
		return all(MIDDLEWARE, IngressEntry::middleware);
	}

	public @Nullable Middleware middleware(String name) {
		return find(MIDDLEWARE + name, IngressEntry::middleware);
	}

	/** Sets a middleware, or removes it if there is no definition. */
	public void putMiddleware(String name, @Nullable String definition) {
		put(MIDDLEWARE + name, (definition != null) ? new Middleware(name, definition) : null);
	}

	/** Whether a certificate for a domain stays within the limit of its grant. */
	public boolean hasRoomFor(Site site) {
		String domain = site.address().domain();
		Grant grant = site.owner().isEmpty() ? null : grantOf(domain);
		if (grant == null || attempt(domain) != null || certificate(domain) != null) {
			return true;
		}
		return Stream.of(ISSUED, ATTEMPT)
			.flatMap((prefix) -> all(prefix, (entry) -> entry.key().substring(prefix.length())))
			.distinct()
			.filter((other) -> grant.equals(grantOf(other)))
			.count() < Grant.MOST_DOMAINS;
	}

	public Stream<Report> reports() {
		return all(REPORT, IngressEntry::report);
	}

	public @Nullable Report report(NodeName node) {
		return find(REPORT + node, IngressEntry::report);
	}

	/** Sets or removes the report of this node. */
	public void publish(@Nullable Report report) {
		if (!Objects.equals(report, report(this.self))) {
			put(REPORT + this.self, report);
		}
	}

	/**
	 * Finds the certificate of a domain. An administrator's comes first until it ends. Of
	 * several, it is the one that Traefik would choose.
	 */
	public @Nullable SiteCertificate certificate(String domain) {
		SiteCertificate own = ownCertificates().filter((each) -> each.covers(domain))
			.max(Comparator.comparing((SiteCertificate each) -> !each.hasEnded(this.clock.instant()))
				.thenComparing(SiteCertificate::rank)
				.thenComparingLong(SiteCertificate::end))
			.orElse(null);
		SiteCertificate issued = issued(domain);
		return (own != null && (issued == null || !own.hasEnded(this.clock.instant()))) ? own : issued;
	}

	public boolean hasValidCertificate(String domain) {
		SiteCertificate certificate = certificate(domain);
		return certificate != null && !certificate.hasEnded(this.clock.instant());
	}

	/**
	 * Returns the certificates of some domains, and the valid ones of domains that have
	 * no container now.
	 */
	public List<SiteCertificate> certificatesFor(Stream<String> domains) {
		Predicate<SiteCertificate> isValid = (each) -> !each.hasEnded(this.clock.instant());
		Stream<String> former = all(ISSUED, IngressEntry::certificate).filter(isValid)
			.map((each) -> each.names().getFirst());
		return Stream.concat(
				Stream.concat(domains, former).distinct().flatMap((domain) -> Stream.ofNullable(certificate(domain))),
				ownCertificates().filter(isValid))
			.distinct()
			.toList();
	}

	/** Whether a domain has no other valid certificate than this one. */
	public boolean dependsOn(String domain, SiteCertificate own) {
		return Stream.concat(ownCertificates(), Stream.ofNullable(issued(domain)))
			.filter((each) -> each.covers(domain) && !each.hasEnded(this.clock.instant()))
			.toList()
			.equals(List.of(own));
	}

	public @Nullable SiteCertificate issued(String domain) {
		return find(ISSUED + domain, IngressEntry::certificate);
	}

	public Stream<SiteCertificate> ownCertificates() {
		return all(OWN, IngressEntry::certificate);
	}

	public @Nullable SiteCertificate own(String name) {
		return find(OWN + name, IngressEntry::certificate);
	}

	/**
	 * Refuses a certificate if one of some domains would lose the one with the same first
	 * name.
	 */
	public void checkReplacement(List<String> names, List<String> domains) {
		String name = names.getFirst();
		List<String> dropped = domains.stream()
			.filter((domain) -> !SiteCertificate.covers(names, domain)
					&& ownCertificates().filter((each) -> each.covers(domain) && !each.hasEnded(this.clock.instant()))
						.map((each) -> each.names().getFirst())
						.toList()
						.equals(List.of(name)))
			.toList();
		if (!dropped.isEmpty()) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"The certificate would replace your one for " + name + ", but does not cover "
							+ String.join(", ", dropped)
							+ ": send one that does, or first run \"dockermod certificates remove '" + name + "'\"");
		}
	}

	/**
	 * Sets or removes an administrator's certificate, by its first name. That ends its
	 * order, and the attempts of some domains.
	 */
	public void putOwn(String name, @Nullable SiteCertificate certificate, String... domains) {
		List<IngressEntry> entries = new ArrayList<>(orders().ending(name));
		entries.add(ownEntry(name, certificate));
		Stream.of(domains)
			.filter((domain) -> attempt(domain) != null)
			.forEach((domain) -> entries.add(IngressEntry.of(ATTEMPT + domain, null)));
		put(entries);
	}

	static IngressEntry ownEntry(String name, @Nullable SiteCertificate certificate) {
		return IngressEntry.of(OWN + name, certificate);
	}

	public void putIssued(String domain, SiteCertificate certificate) {
		put(ISSUED + domain, certificate);
		putAttempt(domain, null);
	}

	public @Nullable Attempt attempt(String domain) {
		return find(ATTEMPT + domain, IngressEntry::attempt);
	}

	public void putAttempt(String domain, @Nullable Attempt attempt) {
		if (!Objects.equals(attempt, attempt(domain))) {
			put(ATTEMPT + domain, attempt);
		}
	}

	<T> @Nullable T find(String key, Function<IngressEntry, @Nullable T> value) {
		IngressEntry entry = this.map.copy().get(key);
		return (entry != null) ? value.apply(entry) : null;
	}

	<T> Stream<T> all(String prefix, Function<IngressEntry, @Nullable T> value) {
		List<T> values = new ArrayList<>();
		for (IngressEntry entry : this.map.copy().all().subMap(prefix, prefix + Character.MAX_VALUE).values()) {
			T one = value.apply(entry);
			if (one != null) {
				values.add(one);
			}
		}
		return values.stream();
	}

	void put(String key, @Nullable Object value) {
		this.map.write(IngressEntry.of(key, value));
	}

	void put(List<IngressEntry> entries) {
		this.map.write(entries);
	}

}
