package com.deblox.dockermod.cli.install;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.HostAddress;
import com.deblox.dockermod.cli.host.ClusterSettings;
import org.jspecify.annotations.Nullable;

/**
 * What an installation will do.
 *
 * @param cluster the name of the cluster
 * @param steps one for each server, in the user's order
 * @param others the nodes of the cluster whose servers the user has not named
 */
record Plan(Goal goal, String cluster, int clientPort, int nodePort, List<Step> steps, List<ListedNode> others,
		BackupChoice backups, List<String> warnings) {

	Step first() {
		return this.steps.getFirst();
	}

	List<Step> newcomers() {
		return this.steps.stream().filter((step) -> !step.facts().isMember()).toList();
	}

	/**
	 * Returns the members in the order of an upgrade. No node that works restarts before
	 * those that are down, or were upgraded earlier, are well.
	 */
	List<Step> members() {
		return this.steps.stream()
			.filter((step) -> step.facts().isMember())
			.sorted(Comparator.comparing((Step step) -> step.facts().findOwnNode().isPresent())
				.thenComparing(Step::restartsNode))
			.toList();
	}

	boolean opensFirewall(Step step) {
		Facts facts = step.facts();
		return facts.has("firewall")
				&& (!newcomers().isEmpty() || !facts.has("opened") || !facts.all("admits").containsAll(peersOf(step)));
	}

	/** Returns the addresses of all other servers. */
	List<String> peersOf(Step step) {
		return Stream.concat(
				this.steps.stream().filter((other) -> !other.equals(step)).map((other) -> other.address().address()),
				this.others.stream().map(ListedNode::address))
			.toList();
	}

	/** The context can use each server, where its user needs the node's socket. */
	boolean addsUserToGroup(Step step) {
		return !this.goal.preparesOnly() && !step.facts().has("socket");
	}

	List<String> describe(Step step) {
		Facts facts = step.facts();
		List<String> changes = new ArrayList<>();
		if (opensFirewall(step)) {
			changes.add("open the nodes' ports in " + facts.get("firewall") + " for the other servers");
		}
		if (!step.packages().isEmpty()) {
			changes.add("install " + String.join(", ", step.packages()));
		}
		if (step.file() != null) {
			changes.add("install DockerMod " + step.version()
					+ (facts.has("version") ? " in place of " + facts.get("version") : ""));
		}
		if (step.restartsNode()) {
			changes.add("restart the node, and wait until it is well");
		}
		if (!facts.isMember() && !this.goal.preparesOnly()) {
			changes.add((step.equals(first()) ? "create" : "join") + " the cluster " + this.cluster
					+ (step.isTlsOnly() ? ", with only encrypted ports at this public address" : ""));
		}
		if (addsUserToGroup(step)) {
			changes.add("add your user to the group docker, which gives it root access to all servers");
		}
		if (this.goal.ingress()) {
			changes.add("serve domains at ports 80 and 443"
					+ (facts.has("firewall") ? ", and open them in " + facts.get("firewall") : ""));
		}
		this.backups.describe(facts).ifPresent(changes::add);
		return changes;
	}

	/**
	 * What the user has asked for.
	 *
	 * @param files the packages of one version. Without any, each server keeps its
	 * version
	 * @param backups the repository, if the user has named one
	 */
	record Goal(List<PackageFile> files, @Nullable String name, @Nullable Integer port, boolean ingress,
			boolean preparesOnly, boolean allowsDowngrade, @Nullable String backups, boolean declinesBackups) {
	}

	/**
	 * The part of one server.
	 *
	 * @param packages those to install from its distribution
	 * @param file {@code null} if the server keeps its version
	 */
	record Step(Facts facts, HostAddress address, List<String> packages, @Nullable PackageFile file) {

		String version() {
			return (this.file != null) ? this.file.version() : this.facts.get("version");
		}

		boolean isTlsOnly() {
			return ClusterSettings.isTlsOnly(this.address, null, false);
		}

		boolean restartsNode() {
			return this.facts.isMember() && (this.file != null
					|| this.facts.findOwnNode().filter((node) -> node.version().equals(version())).isEmpty());
		}

		/** With the name of an interface, the node follows a change of its address. */
		String networkInterface() {
			String named = this.facts.destination().networkInterface();
			if (HostAddress.matching(named, this.facts.addresses()).size() == 1) {
				return named;
			}
			return this.facts.isAloneOnInterface(this.address) ? this.address.networkInterface()
					: this.address.address();
		}

	}

}
