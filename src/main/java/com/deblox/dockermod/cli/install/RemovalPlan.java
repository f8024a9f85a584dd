package com.deblox.dockermod.cli.install;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import org.jspecify.annotations.Nullable;

/**
 * What {@code cluster remove} will do.
 *
 * @param address where the other servers have reached the one that goes
 * @param node its node, unless that is unregistered already
 * @param leaver its server, if that answers and is in no other cluster
 * @param remaining the servers of all other nodes, by their addresses
 */
record RemovalPlan(String address, @Nullable ListedNode node, @Nullable Facts leaver, Map<String, Facts> remaining) {

	/**
	 * Plans without any side effect, or fails with the reasons against it.
	 * @param target the name or the address of a node
	 * @param member a server that is certainly in the cluster
	 * @param servers all that answer
	 */
	static RemovalPlan of(String target, Facts member, List<Facts> servers) {
		List<Facts> members = servers.stream()
			.filter((server) -> server.isMember() && server.get("identity").equals(member.get("identity")))
			.toList();
		List<Facts> alone = servers.stream().filter((server) -> !server.isMember() && !server.has("identity")).toList();
		ListedNode node = member.nodes()
			.stream()
			.filter((one) -> one.name().equalsIgnoreCase(target) || one.address().equals(target))
			.findFirst()
			.orElse(null);
		String address = (node != null) ? node.address() : findTrace(target, member, members, alone);
		Facts leaver = findAt(address, members).or(() -> findAt(address, alone)).orElse(null);
		List<String> refusals = new ArrayList<>();
		Map<String, Facts> remaining = new LinkedHashMap<>();
		for (ListedNode other : member.nodes().stream().filter((one) -> !one.equals(node)).toList()) {
			if (other.address().equals(address)) {
				refusals.add("The node " + other.name() + " has the address " + address
						+ ", too: use 'dockermod nodes unregister' for the one that is gone.");
			}
			else if (!other.isUp()) {
				refusals.add("The node " + other.name()
						+ " is not up, and this command restarts the others: bring it back, or unregister it.");
			}
			else {
				findAt(other.address(), members).ifPresentOrElse((server) -> remaining.put(other.address(), server),
						() -> refusals.add(lacksLogin(other)));
			}
		}
		Server.failIfAny(refusals);
		RemovalPlan plan = new RemovalPlan(address, node, leaver, remaining);
		Server.failIfAny(plan.findObstacle(target).stream().toList());
		return plan;
	}

	private static Optional<Facts> findAt(String address, List<Facts> servers) {
		return servers.stream().filter((server) -> server.hasAddress(address)).findFirst();
	}

	private static String findTrace(String target, Facts member, List<Facts> members, List<Facts> alone) {
		List<String> unused = members.stream()
			.flatMap((server) -> server.all("lists").stream())
			.filter((address) -> member.nodes().stream().noneMatch((node) -> node.address().equals(address)))
			.distinct()
			.toList();
		return members.stream()
			.flatMap((server) -> Stream.concat(server.all("lists").stream(), server.all("admits").stream()))
			.filter((address) -> address.equals(target)
					|| findAt(address, alone).filter((server) -> server.get("name").equalsIgnoreCase(target))
						.isPresent())
			.findFirst()
			.orElseThrow(() -> new CommandException(ExitStatus.FAILED, "The cluster has no node " + target
					+ ", and no trace of it: 'dockermod nodes' lists the names. For a server that is unregistered, name its address."
					+ (unused.isEmpty() ? ""
							: " The servers still list " + String.join(", ", unused) + ", where no node is.")));
	}

	private static String lacksLogin(ListedNode node) {
		return "The context has no working login at " + node.name()
				+ ": repeat 'dockermod cluster install' with all servers.";
	}

	private Optional<String> findObstacle(String target) {
		if (this.remaining.isEmpty()) {
			return Optional.of(target + " is the last server of the cluster: run 'dockermod cluster leave' there.");
		}
		if (this.node != null && this.node.isUp()) {
			if (this.leaver == null) {
				return Optional.of(lacksLogin(this.node));
			}
			if (this.leaver.all("ingress").contains(this.node.name())) {
				return Optional
					.of(target + " serves domains: take it out of your DNS records, and run 'dockermod ingress remove "
							+ this.node.name() + "'.");
			}
			boolean endsBackups = this.leaver.has("backup")
					&& this.remaining.values().stream().noneMatch((server) -> server.has("backup"));
			return endsBackups
					? Optional
						.of(target + " makes the only backup: run 'dockermod backups setup' on another server first.")
					: Optional.empty();
		}
		boolean hasLeft = (this.leaver != null) ? !this.leaver.isMember() : this.node == null;
		return hasLeft ? Optional.empty() : Optional.of(target
				+ " is not up in this cluster, and may have data: bring it back. If it is gone for good, follow 'dockermod doctor', and then run 'dockermod cluster remove "
				+ this.address + "'.");
	}

	/**
	 * Fails if the last backups of something would leave with the server. Another
	 * server's timer proves nothing, because that server can have its own repository.
	 * @param repository lists the backups that a server can open
	 */
	void checkBackups(Function<Facts, List<ListedBackup>> repository) {
		if (this.leaver == null || !this.leaver.has("backup")) {
			return;
		}
		List<ListedBackup> leaving = repository.apply(this.leaver);
		List<ListedBackup> staying = this.remaining.values()
			.stream()
			.filter((server) -> server.has("backup"))
			.flatMap((server) -> repository.apply(server).stream())
			.toList();
		List<String> missing = leaving.stream()
			.filter((backup) -> staying.stream().noneMatch((other) -> other.replaces(backup)))
			.map(ListedBackup::subject)
			.distinct()
			.toList();
		if (!missing.isEmpty()) {
			throw new CommandException(ExitStatus.FAILED, "Only " + this.leaver + " has the last backups of "
					+ String.join(", ", missing)
					+ ": run 'dockermod backups run' first. That saves no removed project: to do without its backups, run 'dockermod backups disable' as root on "
					+ this.leaver + ".");
		}
	}

	boolean restarts(Facts server) {
		return server.all("lists").contains(this.address);
	}

	List<String> describe() {
		List<String> changes = new ArrayList<>();
		if (this.leaver != null) {
			changes.add(this.leaver + ": " + (this.leaver.isMember() ? "leave the cluster, and " : "")
					+ "remove DockerMod's firewall rules");
			if (this.leaver.has("backup-settings")) {
				changes.add(this.leaver
						+ ": keep /etc/dockermod/nightly.env, which has the password of the backups and the storage's credentials. Delete that file before you pass the server on");
			}
			if (this.leaver.has("backup-folder")) {
				changes.add(this.leaver + ": keep its backups in " + this.leaver.get("backup-folder")
						+ ". Older ones may be nowhere else, so copy that folder before you delete the server");
			}
		}
		if (this.node != null) {
			changes.add("unregister the node " + this.node.name());
		}
		this.remaining.values()
			.forEach((server) -> changes
				.add(server + ": forget " + this.address + (restarts(server) ? ", and restart the node" : "")));
		return changes;
	}

}
