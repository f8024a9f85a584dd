package com.deblox.dockermod.features.ingress;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.features.ingress.IngressEntry.Attempt;
import org.jspecify.annotations.Nullable;

/**
 * The {@link DnsOrder orders} in the {@link IngressStore}, with the attempts to renew
 * them. The result of a renewal counts only if its order has not changed meanwhile.
 */
record StoredOrders(IngressStore store) {

	static final String ATTEMPT = "order-attempt/";

	private static final String ORDER = "order/";

	Stream<DnsOrder> all() {
		return this.store.all(ORDER, IngressEntry::order);
	}

	@Nullable DnsOrder find(String name) {
		return this.store.find(ORDER + name, IngressEntry::order);
	}

	/** Returns the order that renews a certificate. */
	@Nullable DnsOrder of(SiteCertificate certificate) {
		return certificate.source().equals(SiteCertificate.OWN) ? find(certificate.names().getFirst()) : null;
	}

	/** It also replaces an order that has the same names with another first one. */
	void put(DnsOrder order, SiteCertificate certificate) {
		this.store.putOwn(order.name(), certificate);
		this.store.putOnDisk(ORDER + order.name(), order);
		this.store.putOnDisk(ATTEMPT + order.name(), null);
		all()
			.filter((other) -> !other.name().equals(order.name())
					&& Set.copyOf(other.names()).equals(Set.copyOf(order.names())))
			.forEach((other) -> {
				end(other.name());
				this.store.putOwn(other.name(), null);
			});
	}

	void putRenewed(DnsOrder order, SiteCertificate certificate) {
		if (isCurrent(order)) {
			this.store.putOwn(order.name(), certificate);
			this.store.putOnDisk(ATTEMPT + order.name(), null);
		}
	}

	/** Forgets an order with its credentials, if there is one. Its certificate stays. */
	void end(String name) {
		if (find(name) != null) {
			this.store.putOnDisk(ORDER + name, null);
			this.store.putOnDisk(ATTEMPT + name, null);
		}
	}

	/** Asks for a renewal now, also during a pause. */
	void renew(DnsOrder order) {
		Attempt before = attempt(order);
		putAttempt(order, new Attempt((before != null) ? before.orders() : 0, 0, null, null));
	}

	void replaceKeys() {
		all().map(DnsOrder::withNewAccount).forEach((order) -> {
			this.store.putOnDisk(ORDER + order.name(), order);
			renew(order);
		});
	}

	@Nullable Attempt attempt(DnsOrder order) {
		return this.store.find(ATTEMPT + order.name(), IngressEntry::attempt);
	}

	/** Returns whether the order is still the stored one. */
	boolean putAttempt(DnsOrder order, Attempt attempt) {
		boolean isCurrent = isCurrent(order);
		if (isCurrent) {
			this.store.putOnDisk(ATTEMPT + order.name(), attempt);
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
