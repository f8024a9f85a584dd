package com.deblox.dockermod.life.team;

import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

import com.deblox.dockermod.features.git.GitServer;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabNode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** The team's git repositories, one for each project. Thread-safe. */
final class Repositories implements AutoCloseable {

	private final Terminal terminal;

	private final Map<String, Repository> ofProjects = new HashMap<>();

	Repositories(Terminal terminal) {
		this.terminal = terminal;
	}

	/**
	 * Pushes a compose file, lets the project follow its branch, and waits for the
	 * deploy. After a failure, the person pauses the branch, or else the commit could be
	 * deployed during any later step.
	 */
	Dockermod push(TeamProject project, String compose, LabNode node) {
		String connection = commit(project, compose);
		if (findBranch(project, node).isEmpty()) {
			String owner = project.isOfUser() ? TeamProject.USER : "-";
			this.terminal.note(node.send("PUT", "/cluster/git/" + project.name + "?owner=" + owner, connection).text());
		}
		else if (!follows(project, node)) {
			this.terminal.run(node, "git resume " + project.options());
		}
		Dockermod result = check(project, node);
		if (result.status() != 0) {
			this.terminal.run(node, "git pause " + project.options());
		}
		return result;
	}

	/** Deploys now what the project's home would deploy within a minute. */
	Dockermod check(TeamProject project, LabNode node) {
		return this.terminal.run(node, "git check " + project.options());
	}

	/** Whether a push would deploy the project. */
	boolean follows(TeamProject project, LabNode node) {
		return findBranch(project, node).filter((branch) -> !branch.path("paused").asBoolean()).isPresent();
	}

	private static Optional<JsonNode> findBranch(TeamProject project, LabNode node) {
		return node.send("GET", "/cluster/git")
			.json()
			.path("branches")
			.valueStream()
			.filter((branch) -> branch.path("project").asString().equals(project.name))
			.findFirst();
	}

	/** Returns the body of the request that connects the repository. */
	private synchronized String commit(TeamProject project, String compose) {
		try {
			Repository repository = this.ofProjects.get(project.name);
			if (repository == null) {
				repository = serve(project);
				this.ofProjects.put(project.name, repository);
			}
			this.terminal.note("pushed " + repository.server().push("compose.yaml", compose) + " of " + project.name);
			return repository.connection();
		}
		catch (IOException | GeneralSecurityException ex) {
			throw new IllegalStateException("The git server has failed", ex);
		}
	}

	private Repository serve(TeamProject project) throws IOException, GeneralSecurityException {
		GitServer server = GitServer.forLab(this.terminal.folder().resolve("git/" + project.name));
		return new Repository(server,
				JsonNodeFactory.instance.objectNode()
					.put("url", server.serveHttps())
					.put("token", GitServer.TOKEN)
					.put("authority", Files.readString(server.authority()))
					.toString());
	}

	@Override
	public synchronized void close() {
		this.ofProjects.values().forEach((repository) -> repository.server().close());
	}

	private record Repository(GitServer server, String connection) {
	}

}
