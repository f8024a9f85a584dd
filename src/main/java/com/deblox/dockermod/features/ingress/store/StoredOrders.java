package com.deblox.dockermod.features.ingress.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.features.ingress.sites.IngressProblem;
import com.deblox.dockermod.features.ingress.sites.SiteCertificate;
import com.deblox.dockermod.features.ingress.store.IngressEntry.Attempt;
import org.jspecify.annotations.Nullable;

/**
 * The {@link DnsOrder orders} in the {@link IngressStore}, with the attempts to renew
 * them. The result of a renewal counts only if its order has not changed meanwhile.
 */
public record StoredOrders(IngressStore store) {

	public static final String ATTEMPT = "order-attempt/";

	private static final String ORDER = "order/";

	public Stream<DnsOrder> all() {
		return this.store.all(ORDER, IngressEntry::order);
	}

	public @Nullable DnsOrder find(String name) {
		return this.store.find(ORDER + name, IngressEntry::order);
	}

	/** Returns the order that renews a certificate. */
	public @Nullable DnsOrder of(SiteCertificate certificate) {
		return certificate.source().equals(SiteCertificate.OWN) ? find(certificate.names().getFirst()) : null;
	}

	/** It also replaces an order that has the same names with another first one. */
	public void put(DnsOrder order, SiteCertificate certificate) {
		List<IngressEntry> entries = new ArrayList<>(List.of(IngressStore.ownEntry(order.name(), certificate),
				IngressEntry.of(ORDER + order.name(), order), IngressEntry.of(ATTEMPT + order.name(), null)));
		all()
			.filter((other) -> !other.name().equals(order.name())
					&& Set.copyOf(other.names()).equals(Set.copyOf(order.names())))
			.forEach((other) -> {
				entries.addAll(ending(other.name()));
				entries.add(IngressStore.ownEntry(other.name(), null));
			});
		this.store.put(entries);
	}

	public void putRenewed(DnsOrder order, SiteCertificate certificate) {
		if (isCurrent(order)) {
			this.store.put(List.of(IngressStore.ownEntry(order.name(), certificate),
					IngressEntry.of(ATTEMPT + order.name(), null)));
		}
	}

	/** Returns the entries that forget an order with its credentials, if there is one. */
	List<IngressEntry> ending(String name) {
		return (find(name) == null) ? List.of()
				: List.of(IngressEntry.of(ORDER + name, null), IngressEntry.of(ATTEMPT + name, null));
	}

	/** Asks for a renewal now, also during a pause. */
	public void renew(DnsOrder order) {
		putAttempt(order, dueAttempt(order));
	}

	private Attempt dueAttempt(DnsOrder order) {
		Attempt before = attempt(order);
		return new Attempt((before != null) ? before.orders() : 0, 0, null, null);
	}

	/** Returns the entries that give each order a new account, and renew it. */
	List<IngressEntry> withNewKeys() {
		return all().flatMap((order) -> Stream.of(IngressEntry.of(ORDER + order.name(), order.withNewAccount()),
				IngressEntry.of(ATTEMPT + order.name(), dueAttempt(order))))
			.toList();
	}

	public @Nullable Attempt attempt(DnsOrder order) {
		return this.store.find(ATTEMPT + order.name(), IngressEntry::attempt);
	}

	/** Returns whether the order is still the stored one. */
	public boolean putAttempt(DnsOrder order, Attempt attempt) {
		boolean isCurrent = isCurrent(order);
		if (isCurrent) {
			this.store.put(ATTEMPT + order.name(), attempt);
		}
		return isCurrent;
	}

	private boolean isCurrent(DnsOrder order) {
		return order.equals(find(order.name()));
	}

	Stream<IngressProblem> problems() {
		return all().flatMap((order) -> problemOf(order).stream());
	}

	Optional<IngressProblem> problemOf(DnsOrder order) {
		return Optional.ofNullable(attempt(order)).map(Attempt::problem);
	}

}
