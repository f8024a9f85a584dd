package com.deblox.dockermod.core.provisioning;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.base.settings.JsonFile;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The credentials for registries. The first that has a login for a registry decides: a
 * file of this host, the client, and then the cluster. No error shows a login.
 *
 * @param file a file in the form of docker's {@code config.json}, or {@code null}
 * @param sent the logins of the client, in the form of {@code auths} in that file
 * @param stored the logins of the cluster
 */
public record RegistryLogins(@Nullable Path file, NodeName self, JsonNode sent, Stored stored) {

	/** The header in which Docker's clients send the logins for several registries. */
	public static final String HEADER = "X-Registry-Config";

	private static final List<String> FIELDS = List.of("username", "password", "identitytoken", "registrytoken");

	private static final String EXAMPLE = "{\"auths\": {\"REGISTRY\": {\"auth\": \"USER:PASSWORD in base64\"}}}";

	public RegistryLogins(@Nullable Path file, NodeName self) {
		this(file, self, MissingNode.getInstance(), (registry) -> null);
	}

	/**
	 * Adds the logins of a client.
	 * @param header the value of {@link #HEADER}
	 * @throws EngineException if it is not valid
	 */
	public RegistryLogins withSent(String header) {
		String json = decode(header.replace('-', '+').replace('_', '/'));
		if (!(DockerFormat.readLeniently(json.getBytes(StandardCharsets.UTF_8)) instanceof ObjectNode logins)) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null,
					"The header " + HEADER + " is not valid: send the \"auths\" of " + EXAMPLE + " in base64");
		}
		return new RegistryLogins(this.file, this.self, logins, this.stored);
	}

	/**
	 * Returns the value of {@link EngineRequest#REGISTRY_AUTH} for an image, or {@code
	 * null} if there is no login for its registry.
	 * @throws EngineException if the file cannot be used
	 */
	public @Nullable String find(String image) {
		String registry = ImageReference.registry(image);
		String found = findInFile(registry);
		found = (found != null) ? found : findSent(image);
		JsonNode ofCluster = (found == null) ? this.stored.find(registry.toLowerCase(Locale.ROOT)) : null;
		return (ofCluster != null) ? header(ofCluster, registry) : found;
	}

	/** Like {@link #find}, for a client who may use only its own logins. */
	public @Nullable String findSent(String image) {
		String registry = ImageReference.registry(image);
		return this.sent.propertyStream()
			.filter((entry) -> isAddressOf(registry, entry.getKey()))
			.findFirst()
			.map((entry) -> header(entry.getValue(), registry))
			.orElse(null);
	}

	/**
	 * Turns an entry of {@code auths} into the value of
	 * {@link EngineRequest#REGISTRY_AUTH}, or returns {@code null} if it has no login.
	 */
	public static @Nullable String header(JsonNode entry, String registry) {
		ObjectNode login = JsonNodeFactory.instance.objectNode();
		FIELDS.stream()
			.filter((field) -> !text(entry, field).isEmpty())
			.forEach((field) -> login.put(field, text(entry, field)));
		String[] parts = decode(text(entry, "auth")).split(":", 2);
		if (parts.length == 2) {
			// "echo USER:PASSWORD | base64" adds a newline
			login.put("username", parts[0]).put("password", parts[1].replaceFirst("\\r?\\n\\z", ""));
		}
		if (login.isEmpty()) {
			return null;
		}
		login.put("serveraddress", registry.equals("docker.io") ? "https://index.docker.io/v1/" : registry);
		return Base64.getUrlEncoder().encodeToString(JsonMapper.shared().writeValueAsBytes(login));
	}

	/**
	 * Adds the login to a pull with which a node fetches an image that the cluster runs.
	 */
	public EngineRequest addTo(EngineRequest pull) {
		try {
			String login = find(String.valueOf(pull.path().parameter("fromImage")));
			return (login != null) ? pull.withHeader(EngineRequest.REGISTRY_AUTH, login) : pull;
		}
		catch (EngineException ex) {
			// a mistake in the file of logins must not stop the pull of a public image
			return pull;
		}
	}

	private @Nullable String findInFile(String registry) {
		if (this.file == null) {
			return null;
		}
		JsonFile logins = read(this.file);
		JsonNode config = logins.object();
		boolean isNamed = false;
		for (Map.Entry<String, JsonNode> entry : config.path("auths").properties()) {
			if (isAddressOf(registry, entry.getKey())) {
				check(logins, entry.getKey(), registry);
				String login = header(entry.getValue(), registry);
				if (login != null) {
					return login;
				}
				isNamed = true;
			}
		}
		boolean hasHelper = config.path("credHelpers")
			.propertyNames()
			.stream()
			.anyMatch((address) -> isAddressOf(registry, address));
		if (hasHelper || (isNamed && !text(config, "credsStore").isEmpty())) {
			throw wrong("leaves the password for " + registry + " to a program ("
					+ (hasHelper ? "credHelpers" : "credsStore")
					+ "), and a node starts no such program: write it into the file, as in " + EXAMPLE);
		}
		return null;
	}

	/** An address can be a URL, as in {@code https://index.docker.io/v1/}. */
	private static boolean isAddressOf(String registry, String address) {
		// docker keeps the tokens of its own login to Docker Hub under such addresses
		return !address.endsWith("-token") && address.replaceFirst("^https?://", "")
			.replaceFirst("/.*", "")
			.replaceFirst("^(index|registry-1)\\.docker\\.io$", "docker.io")
			.equalsIgnoreCase(registry);
	}

	private void check(JsonFile logins, String address, String registry) {
		JsonPointer place = JsonPointer.compile("/auths").appendProperty(address);
		JsonNode entry = logins.object().at(place);
		for (String field : FIELDS) {
			if (entry.path(field).isNumber()) {
				throw wrong("has a \"" + field + "\" without quotes in line "
						+ logins.lineOf(place.appendProperty(field)) + ": put it in double quotes");
			}
		}
		if (!text(entry, "auth").isEmpty() && !decode(text(entry, "auth")).contains(":")) {
			throw wrong("has a wrong \"auth\" for " + registry + " in line "
					+ logins.lineOf(place.appendProperty("auth")) + ": write it as in " + EXAMPLE);
		}
	}

	private static String decode(String auth) {
		try {
			return new String(Base64.getDecoder().decode(auth.replaceAll("\\s", "")), StandardCharsets.UTF_8);
		}
		catch (IllegalArgumentException ex) {
			return "";
		}
	}

	private static String text(JsonNode object, String field) {
		return object.path(field).isString() ? object.path(field).stringValue() : "";
	}

	private JsonFile read(Path path) {
		if (!Files.isRegularFile(path) || !Files.isReadable(path)) {
			throw wrong("is no file that the user " + System.getProperty("user.name")
					+ " can read: check its path and its permissions");
		}
		try {
			return JsonFile.readWithDuplicates(path);
		}
		catch (JsonFile.MalformedException ex) {
			throw wrong(ex.getMessage());
		}
		catch (IOException ex) {
			throw wrong("cannot be read (" + ex.getMessage() + "): check its disk");
		}
	}

	private EngineException wrong(String problem) {
		return new EngineException(ErrorCode.CONFLICT, this.self,
				this.file + " (dockermod.update.credentials of " + this.self + ") " + problem);
	}

	@Override
	public String toString() {
		return "RegistryLogins[" + this.file + "]";
	}

	/** The logins that administrators have stored for the whole cluster. */
	@FunctionalInterface
	public interface Stored {

		/** Returns an entry of {@code auths}, or {@code null}. Does not block. */
		@Nullable JsonNode find(String registry);

	}

}
