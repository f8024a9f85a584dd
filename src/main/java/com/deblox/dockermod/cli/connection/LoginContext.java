package com.deblox.dockermod.cli.connection;

import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CliEnvironment;

/**
 * Writes and removes the docker context of a sign-in. With a client certificate, the
 * context is in docker's own folder. A node without certificates needs the token in a
 * header, which docker would send to every host, so that context gets a folder of its
 * own.
 */
public record LoginContext(CliEnvironment environment) {

	public static final String NAME = "dockermod";

	/** The folder that the docker command uses in this process. */
	public Path dockerConfig() {
		String folder = this.environment.variable("DOCKER_CONFIG");
		return this.environment.path((folder != null) ? folder : this.environment.home() + "/.docker").toAbsolutePath();
	}

	/** Writes the context, and returns whether it has a certificate. */
	public boolean write(Login login) {
		Login.Target target = login.target();
		TlsEndpoint endpoint = !target.address().isTls() ? null
				: TlsEndpoint.find(target.address(), target.cacert(), login.token(), (reason) -> {
				});
		if (endpoint != null) {
			new DockerFolder(target.dockerConfig()).writeCertificate(target.context(), endpoint, login.token());
		}
		else if (this.environment.program("docker") != null) {
			writeWithToken(login);
		}
		return endpoint != null;
	}

	private void writeWithToken(Login login) {
		Login.Target target = login.target();
		DockerContext.checkTrust(target.address(), target.cacert());
		ownFolder().writeWithToken(target.context(), target.address(), target.cacert(), login.token());
	}

	/** Writes the context, and returns what the user needs to know about it. */
	public String begin(Login login, boolean use) {
		String name = login.target().context();
		if (!write(login)) {
			return "This node issues no client certificates here. " + ((this.environment.program("docker") == null)
					? "Install the docker command, and run 'dockermod login' again."
					: "The docker command needs a folder of its own:\n  docker --config " + ownFolder().path()
							+ " --context " + name + " ps");
		}
		DockerFolder folder = new DockerFolder(login.target().dockerConfig());
		if (use) {
			folder.use(name);
		}
		String stronger = Stream.of("DOCKER_HOST", "DOCKER_CONTEXT")
			.filter((variable) -> !Objects.requireNonNullElse(this.environment.variable(variable), name).equals(name))
			.collect(Collectors.joining(" "));
		if (!folder.currentContext().equals(name)) {
			return "The docker context " + name + " is the cluster: docker --context " + name + " ps";
		}
		String former = login.target().formerContext();
		return "The docker command works on the cluster" + (stronger.isEmpty() ? "" : " after 'unset " + stronger + "'")
				+ ". To go back: docker context use " + (former.isEmpty() ? "default" : former);
	}

	/** Deletes the key, the certificate and the token. */
	public void end(Login login) {
		String name = login.target().context();
		DockerFolder folder = new DockerFolder(login.target().dockerConfig());
		if (folder.currentContext().equals(name)) {
			folder.use(login.target().formerContext());
		}
		folder.delete(name);
		DockerContext withToken = ownFolder().context(name);
		if (withToken != null && login.token().equals(withToken.token())) {
			ownFolder().delete(name);
		}
		ownFolder().removeToken(login.token());
	}

	public DockerFolder ownFolder() {
		return new DockerFolder(new LoginFile(this.environment).path().resolveSibling(""));
	}

}
