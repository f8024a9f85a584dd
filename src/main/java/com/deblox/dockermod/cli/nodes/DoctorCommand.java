package com.deblox.dockermod.cli.nodes;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.findings.Finding.Severity;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.connection.NodeOptions;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.DoctorReport;
import com.deblox.dockermod.frontends.doctor.HostCheck;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.util.ClassUtils;

/**
 * {@code dockermod doctor}: checks this host's node and the cluster, and suggests fixes.
 */
@Command(name = "doctor",
		description = "Checks this host's node and the cluster. For each problem, it prints the reason and a command that fixes "
				+ "it.",
		exitCodeList = { "0:no problems", "1:there are errors", "2:wrong usage", "4:there are only warnings" },
		footer = { "", "The command first checks this host by its settings, even if its node does not run:",
				"- The settings are readable, and the templates are JSON.",
				"- Docker runs, is new enough, and answers this user. Rootless Docker and SELinux are untested.",
				"- The ports are free or used by the node, and the address is not that of a Docker bridge.",
				"- The secret and the token exist, are long enough, and cannot be read by other users.", "",
				"It then checks the cluster through any running node, which asks all others at that moment. "
						+ "It reports:",
				"- lost nodes, nodes and Docker daemons that do not answer, and configured addresses "
						+ "without a node",
				"- different versions of DockerMod, and clocks that differ by more than a second",
				"- two nodes with the same name or the same Docker daemon",
				"- hosts that were cloned, were rolled back to a snapshot, or changed their address",
				"- nodes whose port another node cannot reach, or whose port for TLS belongs to another " + "program",
				"- programs that can use a node without a token",
				"- templates that are not readable, or that differ between the nodes",
				"- a provider for the sign-in that a node cannot use, or that differs between the nodes",
				"- users without limits, and limits that differ between the nodes",
				"- hosts without userns-remap, where root in a user's container is root on the host",
				"- hosts that lack what deploys need: compose 2.26, Perl or Landlock",
				"- hosts that cannot run the builder of a user, or whose builders lack a proxy, a CA or their node",
				"- hosts where spread networks do not work: a missing capability, program or kernel "
						+ "module, a route that overlaps a subnet, a closed UDP port, a forward policy that drops, "
						+ "ndots with a search domain, or a name that the wrong network answers",
				"- containers that wait for their failover, and witnesses that are lost or unknown",
				"- a missing webhook, and one whose receiver does not take the problems",
				"- tags that stand for an older image on some hosts",
				"- ingress hosts, sites and certificates that do not work",
				"- full disks, unfinished changes, and backups that have failed or are overdue",
				"- the administrators' containers that fail, restart or are unhealthy, and their failed deploys and updates" })
public final class DoctorCommand implements Callable<Integer> {

	private static final Path INSTALLED = Path.of("/etc/dockermod");

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Option(names = "--directory", paramLabel = "FOLDER",
			description = "The folder with the settings and templates of this host's node. Default: the current folder if it has "
					+ "settings, else /etc/dockermod. If --node or " + NodeOptions.NODE
					+ " names a node on another host, the default is to check only the cluster")
	private @Nullable Path directory;

	@Option(names = "--json",
			description = "Print {\"findings\": [{severity, check, node, what, why, fix}], \"nodes\": […]}")
	private boolean json;

	@Option(names = "--test-webhook",
			description = "Also let the node that you are connected to send a test message through each of its webhooks. The JSON then has webhookDelivered")
	private boolean testWebhook;

	@Override
	public Integer call() {
		List<Finding> findings = new ArrayList<>();
		// the search for a server over ssh can fail, which is a finding
		boolean isLocal = !this.parent.options.address(this.parent.environment()).isSsh()
				&& this.parent.node().address().isLocal();
		// the file of 'dockermod download' lacks the libraries of a node
		boolean checksHosts = ClassUtils.isPresent("com.hazelcast.config.Config", null);
		if (this.directory != null && !checksHosts) {
			throw new CommandException(ExitStatus.USAGE,
					"A downloaded command checks only the cluster: leave out --directory, or use the command that is installed on the host");
		}
		if (checksHosts && (this.directory != null || isLocal)) {
			findings.addAll(HostCheck.of((this.directory != null) ? this.directory : defaultFolder()));
		}
		// a delivered message ends the cluster's finding about the webhook, so it goes
		// first
		String sender = this.testWebhook ? testWebhook(findings) : null;
		JsonNode cluster = checkCluster(findings);
		cluster.path("findings").forEach((finding) -> findings.add(Finding.of(finding)));
		if (this.json) {
			ObjectNode report = JsonNodeFactory.instance.objectNode();
			ArrayNode list = report.putArray("findings");
			findings.forEach((finding) -> list.add(finding.json()));
			report.set("hints", cluster.path("hints").isArray() ? cluster.path("hints") : report.arrayNode());
			report.set("nodes", cluster.path("nodes").isArray() ? cluster.path("nodes") : report.arrayNode());
			if (this.testWebhook) {
				report.put("webhookDelivered", sender != null);
			}
			this.parent.out().printNow(CliJson.pretty(report));
		}
		else {
			if (sender != null) {
				this.parent.out().print("The webhook took a test message from " + sender + ".");
			}
			cluster.path("hints").forEach((hint) -> DoctorReport.print(Finding.of(hint), this.parent.out()));
			new DoctorReport(findings).print(cluster.path("nodes").size(), this.parent.out());
		}
		return new DoctorReport(findings).status();
	}

	private static Path defaultFolder() {
		Path current = Path.of("");
		boolean hasSettings = Stream.of("application.yaml", "config", "hazelcast.yaml")
			.map(current::resolve)
			.anyMatch(Files::exists);
		return (hasSettings || !Files.exists(INSTALLED)) ? current : INSTALLED;
	}

	/** Returns the node whose message arrived, or adds a finding. */
	private @Nullable String testWebhook(List<Finding> findings) {
		DockerPath path = DockerPath.of("cluster", "webhook", "test");
		try {
			JsonNode result = this.parent.node().post(path);
			if (result.path("delivered").asBoolean(false)) {
				return result.path("dockerInstance").asString("");
			}
			if (!result.has("finding")) {
				throw this.parent.node().notDockerMod(null);
			}
			findings.add(Finding.of(result.path("finding")));
		}
		catch (CommandException ex) {
			findings.add(Finding.error("webhook", "", ex.getMessage(), "The webhook was not tested.",
					"follow this message, and run the command again"));
		}
		return null;
	}

	/** Returns an empty object, and adds a finding, if no node answers. */
	private JsonNode checkCluster(List<Finding> findings) {
		try {
			return this.parent.node().get(DockerPath.of("cluster", "doctor"));
		}
		catch (CommandException ex) {
			boolean closed = this.parent.options.closedSocket(this.parent.environment()) != null;
			boolean down = ex.status() == ExitStatus.NO_NODE && !closed;
			String start = defaultFolder().equals(INSTALLED) ? "systemctl start dockermod" : "java -jar dockermod.jar";
			findings.add(new Finding((down || closed) ? Severity.WARNING : Severity.ERROR, "node", "", ex.getMessage(),
					"Only a running node can check members, versions, clocks, addresses and templates.",
					down ? "start it: " + start + ", or name another with --node"
							: "follow this message, and run the command again"));
			return JsonNodeFactory.instance.objectNode();
		}
	}

}
