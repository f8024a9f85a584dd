package com.deblox.dockermod.frontends.doctor;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.linux.FirewallKind;
import com.deblox.dockermod.cluster.membership.CompactFields;
import com.deblox.dockermod.cluster.membership.TaskHandlers;
import com.hazelcast.nio.serialization.compact.CompactReader;
import com.hazelcast.nio.serialization.compact.CompactSerializer;
import com.hazelcast.nio.serialization.compact.CompactWriter;
import com.hazelcast.spring.context.SpringAware;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * The report that a node sends about itself when another node checks the cluster. An
 * empty text means that the node found no problem.
 *
 * @param node its name
 * @param member the address where it is a member
 * @param version its version of DockerMod
 * @param engineId its engine's id
 * @param conflict the reason if the node serves no requests
 * @param clock the time by its clock at the end of its examination
 * @param busy the duration of its examination
 * @param templates the digest of each template by name
 * @param unreadable a sentence for each template that cannot be used
 * @param unreachable the nodes to which this node cannot connect: name → address and
 * reason
 * @param sharesRoot whether root in the containers of users is root on its host
 * @param openTo the programs of its host that can use it without a token and without
 * Docker's rights: program → way to keep it out
 * @param overlays the problems of networks that span hosts, each with its fix after the
 * last colon
 * @param signIn the result of its check of the sign-in provider; empty without a provider
 * @param tls why its TLS port is closed although its settings enable it
 * @param firewall the firewall of its host
 * @param compose why its host cannot run compose for a deploy
 */
record NodeReport(String node, String member, String version, String engineId, String conflict, Instant clock,
		Duration busy, Map<String, String> templates, List<String> unreadable, Map<String, String> unreachable,
		boolean sharesRoot, Map<String, String> openTo, List<String> overlays, Map<String, String> signIn, String tls,
		FirewallKind firewall, String compose) {

	/**
	 * Serializes a report for Hazelcast.
	 */
	static final class Serializer implements CompactSerializer<NodeReport> {

		@Override
		public NodeReport read(CompactReader reader) {
			return new NodeReport(CompactFields.text(reader, "node"), CompactFields.text(reader, "member"),
					CompactFields.text(reader, "version"), CompactFields.text(reader, "engineId"),
					CompactFields.text(reader, "conflict"), Instant.ofEpochMilli(reader.readInt64("clock")),
					Duration.ofMillis(reader.readInt64("busy")), CompactFields.map(reader, "templates"),
					CompactFields.list(reader, "unreadable"), CompactFields.map(reader, "unreachable"),
					reader.readBoolean("sharesRoot"), CompactFields.map(reader, "openTo"),
					CompactFields.list(reader, "overlays"), CompactFields.map(reader, "signIn"),
					CompactFields.text(reader, "tls"), FirewallKind.named(CompactFields.text(reader, "firewall")),
					CompactFields.text(reader, "compose"));
		}

		@Override
		public void write(CompactWriter writer, NodeReport nodeReport) {
			writer.writeString("node", nodeReport.node());
			writer.writeString("member", nodeReport.member());
			writer.writeString("version", nodeReport.version());
			writer.writeString("engineId", nodeReport.engineId());
			writer.writeString("conflict", nodeReport.conflict());
			writer.writeInt64("clock", nodeReport.clock().toEpochMilli());
			writer.writeInt64("busy", nodeReport.busy().toMillis());
			CompactFields.map(writer, "templates", nodeReport.templates());
			CompactFields.list(writer, "unreadable", nodeReport.unreadable());
			CompactFields.map(writer, "unreachable", nodeReport.unreachable());
			writer.writeBoolean("sharesRoot", nodeReport.sharesRoot());
			CompactFields.map(writer, "openTo", nodeReport.openTo());
			CompactFields.list(writer, "overlays", nodeReport.overlays());
			CompactFields.map(writer, "signIn", nodeReport.signIn());
			writer.writeString("tls", nodeReport.tls());
			writer.writeString("firewall", nodeReport.firewall().name());
			writer.writeString("compose", nodeReport.compose());
		}

		@Override
		public String getTypeName() {
			return "dockermod.checkup";
		}

		@Override
		public Class<NodeReport> getCompactClass() {
			return NodeReport.class;
		}

	}

	/**
	 * Makes a member examine itself.
	 */
	@SpringAware
	static final class Task implements Callable<@Nullable NodeReport> {

		private @Nullable TaskHandlers handlers;

		/** hazelcast-spring calls this on the node that runs the task. */
		@Autowired
		void setHandlers(TaskHandlers handlers) {
			this.handlers = handlers;
		}

		/** Runs on the member. Returns null while the node is starting. */
		@Override
		public @Nullable NodeReport call() {
			Reporter reporter = (this.handlers != null) ? this.handlers.find(Reporter.class) : null;
			return (reporter != null) ? reporter.report() : null;
		}

		/**
		 * Examines the node of this member.
		 */
		interface Reporter {

			NodeReport report();

		}

		/**
		 * Serializes the task, which has no fields.
		 */
		static final class Serializer implements CompactSerializer<Task> {

			@Override
			public Task read(CompactReader reader) {
				return new Task();
			}

			@Override
			public void write(CompactWriter writer, Task task) {
				// no fields
			}

			@Override
			public String getTypeName() {
				return "dockermod.checkup-task";
			}

			@Override
			public Class<Task> getCompactClass() {
				return Task.class;
			}

		}

	}

}
