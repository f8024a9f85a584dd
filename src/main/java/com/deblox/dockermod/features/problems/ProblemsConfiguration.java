package com.deblox.dockermod.features.problems;

import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.docker.DaemonMonitor;
import com.deblox.dockermod.base.docker.DaemonSubscription;
import com.deblox.dockermod.base.docker.DockerEngine;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.outgoing.OutgoingHttp;
import com.deblox.dockermod.cluster.membership.HostNotices;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import com.deblox.dockermod.cluster.membership.Membership;
import com.deblox.dockermod.cluster.membership.MirroredMap;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import com.deblox.dockermod.cluster.replication.ShardedMaps;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.tokens.IssuedTokens;
import com.deblox.dockermod.features.secrets.SecretStore;
import com.hazelcast.core.HazelcastInstance;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(WebhookProperties.class)
@Import({ ProblemsController.class, WebhookController.class, FailedStarts.class, ContainerFailures.class,
		ProblemsCheck.class, Announcements.class })
class ProblemsConfiguration {

	@Bean
	HazelcastConfigCustomizer problemsOnTheWire() {
		return (config) -> config.getSerializationConfig()
			.getCompactSerializationConfig()
			.addSerializer(new Problem.Serializer());
	}

	@Bean
	ShardedMap<Problem> reportedProblems(ShardedMaps maps) {
		return maps.open("problems", Problem::node);
	}

	@Bean
	Problems problems(Nodes nodes, ShardedMap<Problem> reported, ContainerIndex index, List<ProblemSource> sources,
			SecretStore secrets, Clock clock) {
		return new Problems(nodes, reported, index, new ProblemSource() {

			@Override
			public List<Problem> problems() {
				return sources.stream()
					.flatMap((source) -> source.problems().stream())
					.map((problem) -> problem.concealed(secrets))
					.toList();
			}

			@Override
			public String explainLoss(NodeName node) {
				return sources.stream().map((source) -> source.explainLoss(node)).collect(Collectors.joining());
			}

		}, clock);
	}

	@Bean
	ProblemSource problemsOfHosts(HostNotices notices) {
		return () -> notices.all().stream().map(Problem::of).toList();
	}

	@Bean
	ProblemSource problemsOfChanges(Holds holds) {
		return () -> holds.troubled().stream().map(Problem::of).toList();
	}

	@Bean
	ProblemSource problemsOfTokens(IssuedTokens tokens, HazelcastInstance hazelcast, Membership membership, Nodes nodes,
			Clock clock) {
		MirroredMap<Long> uses = new MirroredMap<>(hazelcast, "token-uses");
		membership.maintain(uses, (day) -> false);
		ExpiringTokens expiring = new ExpiringTokens(tokens, uses, nodes, clock);
		tokens.onUse(expiring::noteUse);
		return expiring;
	}

	@Bean
	ContainerWatch containerWatch(NodeName self, DockerEngine daemon, ShardedMap<ContainerEntry> containers,
			ShardedMap<Problem> reported, DaemonSubscription events, IdentityGuard identity, SecretStore secrets,
			Clock clock) {
		ContainerWatch watch = new ContainerWatch(self, clientOf(daemon), containers, reported, secrets, clock);
		events.addListener(watch);
		identity.onServingAgain(watch::shareAgain);
		reported.onEdited((key) -> watch.shareAgain());
		return watch;
	}

	@Bean
	DiskWatch diskWatch(DockerEngine daemon, DaemonMonitor monitor, Membership membership, Environment settings,
			Clock clock) {
		String address = settings.getProperty("dockermod.docker.host", "unix:");
		DiskWatch watch = new DiskWatch(new DataRoot(clientOf(daemon), address, Path.of("/")), clock);
		monitor.addListener(watch);
		membership.publishDisk(watch::disk);
		return watch;
	}

	@Bean
	@Nullable Webhook webhook(WebhookProperties properties, NodeName self, Clock clock) {
		URI address = properties.address();
		return (address != null)
				? new Webhook(address, Objects.requireNonNullElse(properties.format(), WebhookFormat.guess(address)),
						new OutgoingHttp(System.getenv(), null), self, Webhook.PATIENCE, clock)
				: null;
	}

	@Bean
	@Nullable WebhookCheck webhookCheck(ObjectProvider<Webhook> configured, HazelcastInstance hazelcast, NodeName self,
			Clock clock) {
		Webhook webhook = configured.getIfAvailable();
		return (webhook != null)
				? new WebhookCheck(webhook, hazelcast.getMap("webhook-failures-" + webhook.id()), self, clock) : null;
	}

	@Bean
	@Nullable WebhookTrigger webhookTrigger(ObjectProvider<Webhook> configured, ObjectProvider<WebhookCheck> check,
			Problems problems, HazelcastInstance hazelcast, Membership membership, Clock clock) {
		Webhook webhook = configured.getIfAvailable();
		if (webhook == null) {
			return null;
		}
		// nodes can have different receivers, and each receiver gets all changes
		MirroredMap<Problem> told = new MirroredMap<>(hazelcast, "webhook-told-" + webhook.id());
		membership.maintain(told, (problem) -> true);
		return new WebhookTrigger(problems, told, hazelcast.getMap("webhook-claim-" + webhook.id()), webhook,
				check.getObject(), clock);
	}

	@Bean
	ProblemsScheduler problemsScheduler(IdentityGuard identity, ContainerWatch containers, DiskWatch disk,
			ObjectProvider<WebhookTrigger> webhook, DockerEngine daemon, NodeName self) {
		DiskConsumers consumers = new DiskConsumers(
				clientOf(daemon).withDeadlines(() -> Deadline.in(Duration.ofMinutes(5))), self);
		List<Runnable> tasks = new ArrayList<>(List.of(containers, disk, () -> disk.explain(consumers)));
		webhook.ifAvailable(tasks::add);
		return new ProblemsScheduler(identity, tasks);
	}

	static EngineClient clientOf(Engine daemon) {
		return EngineClient.ofNode(daemon, Duration.ofSeconds(5))
			.onRefusal((request, answer) -> new EngineException(ErrorCode.ENGINE_BROKE_OFF, answer.node(),
					"The Docker engine answered " + answer.status() + " to " + request.path()));
	}

}
