package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Collection;
import java.util.function.Consumer;

import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ProcessText;
import com.deblox.dockermod.cli.output.CliJson;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds the user's registry logins where {@code docker login} keeps them.
 *
 * @param warn gets the reason if a login cannot be read. A public image needs none, so
 * the command goes on
 */
public record DockerLogins(CliEnvironment environment, Consumer<String> warn) {

	private static final String HUB = "docker.io";

	private static final String HUB_KEY = "https://index.docker.io/v1/";

	/** A helper can ask the user for a passphrase. */
	private static final Duration HELPER_TIME = Duration.ofMinutes(1);

	/**
	 * Returns the logins for the registries of these images, as in {@code auths} of
	 * {@code config.json}.
	 */
	public ObjectNode of(Collection<String> images) {
		ObjectNode logins = JsonNodeFactory.instance.objectNode();
		JsonNode config = config();
		for (String registry : images.stream().map(ImageReference::registry).distinct().toList()) {
			String usual = registry.equals(HUB) ? HUB_KEY : registry;
			JsonNode auths = config.path("auths");
			String key = auths.has(usual) ? usual
					: auths.propertyNames()
						.stream()
						.filter((name) -> host(name).equals(host(usual)))
						.findFirst()
						.orElse(usual);
			String helper = config.path("credHelpers").path(usual).asString(config.path("credsStore").asString(""));
			ObjectNode login = helper.isEmpty() ? stored(auths.path(key)) : ask("docker-credential-" + helper, key);
			if (!login.isEmpty()) {
				logins.set(key, login);
			}
		}
		return logins;
	}

	public boolean mayHaveAny() {
		try {
			JsonNode config = config();
			return !config.path("auths").isEmpty() || config.has("credsStore") || config.has("credHelpers");
		}
		catch (CommandException ex) {
			this.warn.accept("Warning: " + ex.getMessage());
			return false;
		}
	}

	private JsonNode config() {
		return new DockerFolder(new LoginContext(this.environment).dockerConfig()).config();
	}

	/** Older versions of docker wrote URLs as keys. */
	private static String host(String key) {
		return key.replaceFirst("^https?://", "").replaceFirst("/.*", "");
	}

	private static ObjectNode stored(JsonNode entry) {
		ObjectNode login = JsonNodeFactory.instance.objectNode();
		String field = entry.path("identitytoken").asString("").isEmpty() ? "auth" : "identitytoken";
		String value = entry.path(field).asString("");
		if (value.isEmpty() && entry.hasNonNull("username") && entry.hasNonNull("password")) {
			value = encode(entry.path("username").asString(""), entry.path("password").asString(""));
		}
		return value.isEmpty() ? login : login.put(field, value);
	}

	private ObjectNode ask(String helper, String key) {
		ObjectNode login = JsonNodeFactory.instance.objectNode();
		try {
			JsonNode found = run(helper, key);
			String user = found.path("Username").asString("");
			String secret = found.path("Secret").asString("");
			if (secret.isEmpty()) {
				return login;
			}
			return user.equals("<token>") ? login.put("identitytoken", secret)
					: login.put("auth", encode(user, secret));
		}
		catch (IOException | JacksonException ex) {
			// the message of the parser can quote the secret
			this.warn.accept("Warning: " + helper + " gives no login for " + key + " ("
					+ ((ex instanceof IOException) ? CliJson.printable(String.valueOf(ex.getMessage())) : "no JSON")
					+ "): if an image there is private, run 'docker login' again");
			return login;
		}
	}

	private JsonNode run(String helper, String key) throws IOException {
		Path program = this.environment.program(helper);
		if (program == null) {
			throw new IOException("it is not in PATH");
		}
		ProcessBuilder builder = new ProcessBuilder(program.toString(), "get");
		ProcessText.setVariables(builder, this.environment.env());
		ProgramRun run = ProgramRun.of(builder, key, HELPER_TIME);
		if (run.succeeded()) {
			return CliJson.read(run.output());
		}
		if (run.text().contains("credentials not found")) {
			return JsonNodeFactory.instance.objectNode();
		}
		throw new IOException(run.timedOut() ? "it did not end within a minute" : (run.text() + run.errors()).strip());
	}

	private static String encode(String user, String secret) {
		return Base64.getEncoder().encodeToString((user + ":" + secret).getBytes(StandardCharsets.UTF_8));
	}

}
