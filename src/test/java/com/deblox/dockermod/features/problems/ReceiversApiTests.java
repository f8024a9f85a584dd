package com.deblox.dockermod.features.problems;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.outgoing.OutgoingHttp;
import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cluster.membership.MirroredMap;
import com.deblox.dockermod.cluster.membership.TestClock;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.frontends.api.ServedApi;
import com.hazelcast.map.IMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/** The command and the API that connect the cluster to a chat. */
class ReceiversApiTests extends ServedApi {

	@Autowired
	private DurableMap<Receiver> receivers;

	@Autowired
	private Webhooks webhooks;

	private TestReceiver chat;

	@BeforeEach
	void listen() throws IOException {
		this.chat = new TestReceiver();
	}

	@AfterEach
	void removeAll() {
		send("DELETE", "/cluster/receivers/webhook");
		send("DELETE", "/cluster/receivers/heartbeat");
		this.chat.close();
	}

	@Test
	void setTriesAndStoresBothAndShowsOnlyTheirHosts() {
		assertThat(this.webhooks.run()).extracting(Finding::severity).containsExactly(Finding.Severity.HINT);
		CommandResult set = run("set", this.chat.url("/hidden"), "--format", "google-chat", "--heartbeat",
				this.chat.url("/hidden-too"));
		assertThat(set.out()).as(set.err())
			.contains("took a test message in the format google-chat", "took a heartbeat");
		assertThat(this.chat.calls).containsExactly(
				"POST /hidden {\"text\":\"This is a test message from DockerMod on node1.\"}", "GET /hidden-too");
		assertThat(this.webhooks.run()).isEmpty();
		assertThat(run("list").out()).contains("webhook", "heartbeat", "127.0.0.1");
		assertThat(get("/cluster/receivers").body()).doesNotContain("hidden");
		assertThat(run("remove", "--dry-run").status()).isZero();
		assertThat(run("remove").status()).isZero();
		assertThat(run("list").out()).contains("heartbeat").doesNotContain("webhook");
		assertThat(run("remove").err()).contains("The cluster has no webhook");
		assertThat(this.webhooks.chats()).isEmpty();
	}

	@Test
	void setWhenUrlDoesNotWorkKeepsTheOldOne() {
		assertThat(run("set", this.chat.url("/hidden")).status()).isZero();
		assertThat(run("set", this.chat.url("/gone")).err()).contains("is not stored", "it answers 404");
		assertThat(run("set", "--heartbeat", this.chat.url("/gone")).err()).contains("is not stored", "it answers 404");
		assertThat(run("set", "chat.example.com/hidden").err()).contains("is no HTTP address").doesNotContain("hidden");
		assertThat(run("set", this.chat.url("/other"), "--format", "irc").err()).contains("use json, slack");
		assertThat(run("set").status()).isEqualTo(2);
		assertThat(run("set", this.chat.url("/other"), "--dry-run").status()).isZero();
		assertThat(Receiver.find(this.receivers, Receiver.WEBHOOK).map(Receiver::url))
			.hasValue(this.chat.url("/hidden"));
		assertThat(Receiver.find(this.receivers, Receiver.HEARTBEAT)).isEmpty();
	}

	@Test
	void webhookOfTheSettingsIsCalledTooButNoReceiverTwice() {
		Webhooks both = new Webhooks(new WebhookProperties(this.chat.url("/own"), null, null), this.receivers,
				(id) -> WebhookState.open(id, this.node.hazelcast, MirroredMap::reload), mock(),
				new OutgoingHttp(Map.of(), null), this.node.nodes.self(), Clock.systemUTC());
		run("set", this.chat.url("/hidden"));
		assertThat(both.chats()).hasSize(2);
		run("set", this.chat.url("/own"));
		assertThat(both.chats()).hasSize(1);
	}

	@Test
	void oneNodeCallsTheHeartbeatEachMinuteAndAnotherIfThatFails() {
		TestClock clock = new TestClock();
		IMap<String, Boolean> claims = this.node.hazelcast.getMap("heartbeat-test");
		List<HeartbeatSender> nodes = Stream
			.generate(() -> new HeartbeatSender(this.receivers, claims, new OutgoingHttp(Map.of(), null), clock))
			.limit(2)
			.toList();
		this.receivers.write(new Receiver(Receiver.HEARTBEAT, this.chat.url("/alive"), "", 0));
		nodes.forEach(HeartbeatSender::run);
		claims.clear();
		clock.goOn(Duration.ofSeconds(59));
		nodes.forEach(HeartbeatSender::run);
		assertThat(this.chat.calls).containsExactly("GET /alive");
		this.receivers.write(new Receiver(Receiver.HEARTBEAT, this.chat.url("/gone"), "", 0));
		clock.goOn(Duration.ofSeconds(1));
		nodes.forEach(HeartbeatSender::run);
		assertThat(this.chat.calls).containsExactly("GET /alive", "GET /gone", "GET /gone");
	}

	private CommandResult run(String... words) {
		return CommandResult.with(Map.of(), false,
				Stream.concat(Stream.of("--node", "http://localhost:" + this.port, "webhook"), Stream.of(words))
					.toArray(String[]::new));
	}

}
