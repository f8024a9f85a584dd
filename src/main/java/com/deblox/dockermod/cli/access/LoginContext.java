package com.deblox.dockermod.cli.access;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.DockerModCommand;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DockerContext;
import com.deblox.dockermod.cli.connection.NodeOptions;

/**
 * Writes and removes the docker context of a sign-in. With a client certificate, the
 * context is in docker's own folder. A node without certificates needs the token in a
 * header, which docker would send to every host, so that context gets a folder of its
 * own.
 */
public record LoginContext(CliEnvironment environment) {

	static final String NAME = "dockermod";

	/** The folder that the docker command uses in this process. */
	public Path dockerConfig() {
		String folder = this.environment.variable("DOCKER_CONFIG");
		return this.environment.path((folder != null) ? folder : this.environment.home() + "/.docker").toAbsolutePath();
	}

	/** Writes the context, and returns whether it has a certificate. */
	boolean write(Login login) {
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
		Map<String, String> variables = new HashMap<>(this.environment.env());
		variables.put(NodeOptions.NODE, login.target().address().toString());
		variables.put(NodeOptions.TOKEN, login.token());
		ByteArrayOutputStream err = new ByteArrayOutputStream();
		CliEnvironment quiet = new CliEnvironment(variables, InputStream.nullInputStream(),
				OutputStream.nullOutputStream(), err, false, this.environment.socket(), this.environment.clock());
		if (new DockerModCommand(quiet).run("context", login.target().context()) != ExitStatus.SUCCESS) {
			throw new CommandException(ExitStatus.FAILED, err.toString(StandardCharsets.UTF_8).strip());
		}
	}

	/** Writes the context, and returns what the user needs to know about it. */
	String begin(Login login, boolean use) {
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
	void end(Login login) {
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
