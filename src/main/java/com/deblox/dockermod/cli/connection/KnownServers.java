package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Which cluster a context over ssh is, and the logins at its servers. The file lies
 * beside docker's description of the context, so docker keeps it in an update, and
 * removes it with the context. A listed server can have gone elsewhere since, which
 * {@link ServerChoice} finds out.
 *
 * @param cluster the name of the cluster; empty if the file has none
 * @param authorities the fingerprints of its CA
 * @param servers the latest one first
 */
public record KnownServers(String cluster, List<String> authorities, List<NodeAddress> servers) {

	private static final String FILE = "dockermod-servers.json";

	/** {@code pem} has the certificates of the cluster's CA. */
	public static KnownServers of(String cluster, String pem, List<NodeAddress> servers) {
		return new KnownServers(cluster, ClusterIdentity.fingerprints(pem), servers);
	}

	/**
	 * Returns {@code null} if the context knows no servers, or if somebody has pointed it
	 * at one that is not among them.
	 */
	static @Nullable KnownServers find(DockerContext context) {
		DockerFolder folder = context.folder();
		if (folder == null || !context.address().isSsh()) {
			return null;
		}
		Path file = folder.besideContext(context.name(), FILE);
		try {
			KnownServers known = Files.exists(file) ? parse(Files.readString(file)) : null;
			return (known != null && known.has(context.address())) ? known : null;
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.FAILED,
					"The servers of the context " + context.name() + " in " + file + " cannot be read ("
							+ ex.getMessage() + "): remove that file, and repeat 'dockermod cluster install'",
					ex);
		}
	}

	/** Returns the logins of a command's context, if it knows any. */
	public static List<NodeAddress> loginsOf(Invocation command) {
		DockerContext context = command.options.context(command.environment());
		KnownServers known = (context != null) ? find(context) : null;
		return (known != null) ? known.servers : List.of();
	}

	/** Lets a command's context forget all other servers, also its own. */
	public static void keepOnly(List<NodeAddress> servers, Invocation command) {
		DockerContext context = Objects.requireNonNull(command.options.context(command.environment()));
		DockerFolder folder = Objects.requireNonNull(context.folder());
		KnownServers known = Objects.requireNonNull(find(context));
		if (servers.stream().noneMatch(context::isAt)) {
			folder.writeContext(context.name(), servers.getFirst());
			command.out().printNow("The context " + context.name() + " now leads to " + servers.getFirst() + ".");
		}
		new KnownServers(known.cluster, known.authorities, servers).write(folder, context.name());
	}

	/** Whether a context leads to no other servers than these. */
	public static boolean hasOnly(List<NodeAddress> servers, DockerContext context) {
		KnownServers named = new KnownServers("", List.of(), servers);
		DockerFolder folder = context.folder();
		KnownServers before = (folder != null) ? toReplace(folder, context.name()) : null;
		return named.has(context.address())
				&& (before == null || !before.has(context.address()) || before.servers.stream().allMatch(named::has));
	}

	/** Uses each server as a command would, and returns the failures. */
	public List<String> tryEach(CliEnvironment environment) {
		List<String> failures = new ArrayList<>();
		for (NodeAddress server : this.servers) {
			try (NodeClient node = new ServerCommand(server, environment).connect()) {
				if (!isCluster(node.identify(NodeClient.TIMEOUT))) {
					failures.add(server + " does not answer for this cluster: run 'dockermod doctor' there");
				}
			}
			catch (CommandException ex) {
				failures.add(ex.getMessage());
			}
		}
		return failures;
	}

	/**
	 * Notes that the user has pointed a context at this node, whose cluster counts from
	 * now on. Fails if the node does not answer.
	 */
	public static void learn(DockerFolder folder, String context, NodeClient node) {
		ClusterIdentity found = node.identify(NodeClient.TIMEOUT);
		if (!found.isNode()) {
			throw node.notDockerMod(null);
		}
		KnownServers now = new KnownServers(found.name(), found.authorities(), List.of(node.address()));
		KnownServers before = toReplace(folder, context);
		// after a change of the secret, only the name is the same
		if (before != null && (before.cluster.equals(now.cluster) || before.isCluster(found))) {
			now = now.with(before.servers);
		}
		now.write(folder, context);
	}

	/**
	 * Adds these servers to a context that is certainly their cluster.
	 * @return whether it is
	 */
	public boolean addTo(DockerContext context, CliEnvironment environment) {
		DockerFolder folder = context.folder();
		if (folder == null || !context.address().isSsh()) {
			return false;
		}
		KnownServers before = toReplace(folder, context.name());
		if (before != null && before.has(context.address())) {
			// with a new secret, only servers that are all here prove it
			boolean isSame = isCluster(before.identity()) || before.servers.stream().allMatch(this::has);
			if (isSame) {
				with(before.servers).write(folder, context.name());
			}
			return isSame;
		}
		boolean isSame = has(context.address()) || isCluster(context.probe(environment));
		if (isSame) {
			with(List.of(context.address())).write(folder, context.name());
		}
		return isSame;
	}

	private static @Nullable KnownServers toReplace(DockerFolder folder, String context) {
		try {
			return parse(Files.readString(folder.besideContext(context, FILE)));
		}
		catch (IOException ex) {
			// a damaged file is written anew, like a missing one
			return null;
		}
	}

	/** Keeps nothing of a node without a secret, which nothing tells from another. */
	public void write(DockerFolder folder, String context) {
		Path file = folder.besideContext(context, FILE);
		try {
			if (this.authorities.isEmpty()) {
				Files.deleteIfExists(file);
			}
			else {
				DockerFolder.write(file, text());
			}
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.FAILED, "The servers of the context " + context
					+ " could not be written to " + file + " (" + ex + "): let this user write there", ex);
		}
	}

	ClusterIdentity identity() {
		return new ClusterIdentity(this.cluster, this.authorities, 200);
	}

	boolean isCluster(@Nullable ClusterIdentity other) {
		return other != null && !this.authorities.isEmpty() && identity().isSame(other);
	}

	private boolean has(NodeAddress server) {
		return this.servers.stream().anyMatch((known) -> known.dockerHost().equals(server.dockerHost()));
	}

	private KnownServers with(List<NodeAddress> more) {
		List<NodeAddress> all = new ArrayList<>(this.servers);
		more.stream().filter((server) -> !has(server)).forEach(all::add);
		return new KnownServers(this.cluster, this.authorities, all);
	}

	public static KnownServers parse(String text) throws IOException {
		try {
			JsonNode json = CliJson.read(text);
			KnownServers known = new KnownServers(CliJson.text(json, "cluster"),
					json.path("authorities").valueStream().map((one) -> one.asString("")).toList(),
					json.path("servers")
						.valueStream()
						.map((one) -> NodeAddress.parse(one.asString(""), "A server"))
						.toList());
			if (known.authorities.isEmpty() || !known.servers.stream().allMatch(NodeAddress::isSsh)) {
				throw new IOException("it names no cluster, or a server without ssh");
			}
			return known;
		}
		catch (JacksonException | CommandException ex) {
			throw new IOException("it is damaged", ex);
		}
	}

	public String text() {
		ObjectNode json = JsonNodeFactory.instance.objectNode().put("cluster", this.cluster);
		this.authorities.forEach(json.putArray("authorities")::add);
		this.servers.stream().map(NodeAddress::toString).forEach(json.putArray("servers")::add);
		return json.toString();
	}

}
