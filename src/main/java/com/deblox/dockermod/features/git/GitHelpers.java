package com.deblox.dockermod.features.git;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.features.compose.ComposeProgram;
import com.deblox.dockermod.features.compose.Workspace;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.ToolContainers;
import com.deblox.dockermod.server.web.PrivateSockets;
import org.jspecify.annotations.Nullable;

/**
 * Starts the helpers of this host. One asks all repositories for their commits, and never
 * gets their files. Each deploy has a new one. Thread-safe.
 */
final class GitHelpers {

	private final DataHosts hosts;

	private final ToolContainers tools;

	private final PrivateSockets sockets;

	private final ComposeProgram compose;

	/** It stays, because a new container for each check would cost ten times as much. */
	private @Nullable GitHelper shared;

	GitHelpers(DataHosts hosts, ToolContainers tools, PrivateSockets sockets, ComposeProgram compose) {
		this.hosts = hosts;
		this.tools = tools;
		this.sockets = sockets;
		this.compose = compose;
	}

	synchronized GitHelper shared() {
		GitHelper helper = this.shared;
		if (helper == null || !helper.shell().isUsable()) {
			release();
			helper = start(this.tools.beginLasting(), Map.of());
			this.shared = helper;
		}
		return helper;
	}

	/** Removes the shared helper. */
	synchronized void release() {
		GitHelper helper = this.shared;
		this.shared = null;
		if (helper != null) {
			helper.close();
		}
	}

	/**
	 * Runs some work with a new helper, which reaches the cluster with a push's rights.
	 */
	void withNew(GitSource source, Consumer<GitHelper> work) {
		try (Workspace folder = new Workspace();
				Closeable _ = this.sockets.open(folder.socket(), GitSource.callerOf(source.project().owner()),
						UnaryOperator.identity())) {
			// on the host, the closed folder protects it
			Files.setPosixFilePermissions(folder.socket(), PosixFilePermissions.fromString("rw-rw-rw-"));
			Map<String, Path> files = GitContainer.filesOfDeploy(folder.socket(), Path.of(this.compose.find()));
			try (GitHelper helper = start(this.tools.begin(), files)) {
				work.accept(helper);
			}
		}
		catch (IOException ex) {
			throw DataHost.refusal(this.hosts.nodes().self() + " cannot open a socket for the deploy: " + ex);
		}
	}

	private GitHelper start(String work, Map<String, Path> files) {
		try {
			return new GitHelper(GitContainer.start(this.hosts.self(RequestContext.ofNode()), work, files,
					() -> this.tools.end(work)));
		}
		catch (RuntimeException ex) {
			this.tools.end(work);
			throw ex;
		}
	}

}
