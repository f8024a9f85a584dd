package com.deblox.dockermod.features.problems;

import java.net.URI;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.Check;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.outgoing.OutgoingHttp;
import com.deblox.dockermod.cluster.replication.DurableMap;
import org.jspecify.annotations.Nullable;

/**
 * The webhooks that this node calls: that of the cluster, and that of its own settings.
 * Each gets all changes. Thread-safe, but only one thread may call {@link #announce}.
 */
public final class Webhooks implements Check {

	private final DurableMap<Receiver> receivers;

	private final WebhookState ofCluster;

	private final Problems problems;

	private final OutgoingHttp http;

	private final NodeName self;

	private final Clock clock;

	private final @Nullable Connection configured;

	private @Nullable Receiver storedReceiver;

	private @Nullable Connection stored;

	Webhooks(WebhookProperties settings, DurableMap<Receiver> receivers, Function<String, WebhookState> states,
			Problems problems, OutgoingHttp http, NodeName self, Clock clock) {
		this.receivers = receivers;
		this.ofCluster = states.apply("cluster");
		this.problems = problems;
		this.http = http;
		this.self = self;
		this.clock = clock;
		URI address = settings.address();
		Webhook own = (address != null) ? webhook(address, settings.formatFor(address)) : null;
		this.configured = (own != null) ? connection(own, states.apply(own.id())) : null;
	}

	private Webhook webhook(URI address, WebhookFormat format) {
		return new Webhook(address, format, this.http, this.self, Webhook.PATIENCE, this.clock);
	}

	private Connection connection(Webhook webhook, WebhookState state) {
		WebhookCheck check = new WebhookCheck(webhook, state.failures(), this.self, this.clock);
		return new Connection(webhook, check, new WebhookTrigger(this.problems, state, webhook, check, this.clock));
	}

	private synchronized List<Connection> all() {
		Receiver receiver = Receiver.find(this.receivers, Receiver.WEBHOOK).orElse(null);
		if (!Objects.equals(receiver, this.storedReceiver)) {
			this.storedReceiver = receiver;
			// a newer node can know more formats
			this.stored = (receiver == null) ? null
					: connection(
							webhook(receiver.address(), WebhookFormat.of(receiver.format()).orElse(WebhookFormat.JSON)),
							this.ofCluster);
		}
		boolean isSame = receiver != null && this.configured != null
				&& this.configured.webhook().calls(receiver.address());
		return Stream.of(this.stored, isSame ? null : this.configured).filter(Objects::nonNull).toList();
	}

	/** Sends what is due. */
	void announce() {
		all().forEach((connection) -> connection.trigger().run());
	}

	/** Returns the webhooks that take a text without a problem. */
	List<Webhook> chats() {
		return all().stream()
			.map(Connection::webhook)
			.filter((webhook) -> webhook.format() != WebhookFormat.ALERTMANAGER)
			.toList();
	}

	/**
	 * Sends a test message, and makes its receiver the cluster's if it has arrived.
	 * @return {@code null} if it has arrived
	 */
	@Nullable WebhookFailure connect(URI address, WebhookFormat format) {
		WebhookFailure failure = webhook(address, format).sendTest(this.problems.count());
		if (failure == null) {
			boolean isKnown = Receiver.find(this.receivers, Receiver.WEBHOOK)
				.filter((before) -> before.address().equals(address) && before.format().equals(format.label()))
				.isPresent();
			this.receivers.write(new Receiver(Receiver.WEBHOOK, address.toString(), format.label(), 0));
			if (isKnown) {
				this.ofCluster.failures().clear();
			}
			else {
				this.ofCluster.forget();
			}
		}
		return failure;
	}

	/** Sends each a test message, and returns {@code null} if all have taken it. */
	@Nullable Finding test() {
		List<Connection> all = all();
		if (all.isEmpty()) {
			return Finding.error(WebhookCheck.NAME, this.self.value(), this.self + " has no webhook",
					"No test message was sent.", "dockermod webhook set URL");
		}
		int total = this.problems.count();
		List<Finding> failures = all.stream()
			.flatMap((connection) -> Stream.ofNullable(connection.check().test(total)))
			.toList();
		return failures.isEmpty() ? null : failures.getFirst();
	}

	@Override
	public List<Finding> run() {
		List<Connection> all = all();
		if (all.isEmpty()) {
			return List.of(new Finding(Finding.Severity.HINT, WebhookCheck.NAME, "", "The cluster has no webhook",
					"No problem reaches your chat, unless another node has a webhook in its own settings.",
					"dockermod webhook set URL"));
		}
		return all.stream().flatMap((connection) -> connection.check().run().stream()).toList();
	}

	private record Connection(Webhook webhook, WebhookCheck check, WebhookTrigger trigger) {
	}

}
