package com.deblox.dockermod.features.updates;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.base.outgoing.OutgoingException;
import com.deblox.dockermod.base.outgoing.OutgoingHttp;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * Reads the indexes of multi-platform images from their registries, for one check. A
 * daemon tells only the digest of an index, which changes with any of its platforms. This
 * class checks each index against its digest, so it need not trust the connection.
 * Thread-safe.
 */
final class RegistryIndexes {

	static final List<String> TYPES = List.of("application/vnd.oci.image.index.v1+json",
			"application/vnd.docker.distribution.manifest.list.v2+json");

	private static final OutgoingHttp HTTP = new OutgoingHttp(System.getenv(), null);

	private static final Duration TIME = Duration.ofSeconds(4);

	private static final int MOST_BYTES = 256 * 1024;

	private static final int MOST_REDIRECTS = 3;

	private static final String AUTHORIZATION = "Authorization";

	private final Map<String, JsonNode> indexes = new ConcurrentHashMap<>();

	/** The registries that this node could not reach. The check skips them later. */
	private final Set<String> unreachable = ConcurrentHashMap.newKeySet();

	/**
	 * Returns the digests of a platform's manifests, or none if the registry does not
	 * tell them.
	 * @param image the repository and the digest of the index
	 * @param platform as in {@code linux/amd64} or {@code linux/arm/v7}
	 * @param login the credentials in the form of a request to a daemon
	 */
	List<String> manifests(String image, String platform, @Nullable String login) {
		JsonNode index = this.indexes.get(image);
		if (index == null) {
			index = read(ImageReference.parse(image), login);
			this.indexes.put(image, index);
		}
		return index.path("manifests").valueStream().filter((manifest) -> {
			String own = manifest.at("/platform/os").asString("") + "/"
					+ manifest.at("/platform/architecture").asString("");
			String variant = manifest.at("/platform/variant").asString("");
			return platform.equals(own) || platform.equals(own + "/" + variant)
					|| (variant.isEmpty() && platform.startsWith(own + "/"));
		}).map((manifest) -> manifest.path("digest").asString("")).toList();
	}

	private JsonNode read(ImageReference image, @Nullable String login) {
		String registry = ImageReference.registry(image.name());
		boolean isHub = registry.equals("docker.io");
		String repository = !isHub ? image.name().substring(registry.length() + 1)
				: image.name().contains("/") ? image.name() : "library/" + image.name();
		String place = "://" + (isHub ? "registry-1.docker.io" : registry) + "/v2/" + repository + "/manifests/"
				+ image.tag();
		// A registry with a port may lack TLS, so try HTTP too, without credentials.
		for (String scheme : registry.contains(":") ? List.of("https", "http") : List.of("https")) {
			try {
				if (!this.unreachable.contains(scheme + registry)) {
					String body = get(scheme + place, repository, scheme.equals("https") ? login : null);
					return image.tag().equals("sha256:" + Sha256.hex(body)) ? JsonMapper.shared().readTree(body)
							: MissingNode.getInstance();
				}
			}
			catch (OutgoingException | JacksonException | IllegalArgumentException ex) {
				this.unreachable.add(scheme + registry);
			}
		}
		return MissingNode.getInstance();
	}

	private static String get(String address, String repository, @Nullable String login) throws OutgoingException {
		Map<String, String> headers = new HashMap<>(Map.of("Accept", String.join(", ", TYPES)));
		OutgoingHttp.Answer answer = send(address, headers);
		String challenge = answer.headers().get("WWW-Authenticate");
		if (answer.status() != 401 || challenge == null) {
			return answer.body();
		}
		Map<String, String> basic = basic(login);
		if (challenge.startsWith("Bearer")) {
			String realm = parameter(challenge, "realm");
			JsonNode token = JsonMapper.shared()
				.readTree(send(
						realm + (realm.contains("?") ? "&" : "?") + "scope=repository:" + repository + ":pull&service="
								+ URLEncoder.encode(parameter(challenge, "service"), StandardCharsets.UTF_8),
						realm.startsWith("https://") ? basic : Map.of())
					.body());
			headers.put(AUTHORIZATION,
					"Bearer " + token.path("token").asString(token.path("access_token").asString("")));
		}
		else {
			headers.putAll(basic);
		}
		return send(address, headers).body();
	}

	private static Map<String, String> basic(@Nullable String login) {
		JsonNode fields = (login != null) ? JsonMapper.shared().readTree(Base64.getUrlDecoder().decode(login))
				: MissingNode.getInstance();
		String pair = fields.path("username").asString("") + ":" + fields.path("password").asString("");
		return !fields.has("password") ? Map.of() : Map.of(AUTHORIZATION,
				"Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8)));
	}

	private static String parameter(String challenge, String name) {
		Matcher value = Pattern.compile(name + "=\"([^\"]*)\"").matcher(challenge);
		return value.find() ? value.group(1) : "";
	}

	private static OutgoingHttp.Answer send(String address, Map<String, String> headers) throws OutgoingException {
		return send(address, headers, MOST_REDIRECTS);
	}

	private static OutgoingHttp.Answer send(String address, Map<String, String> headers, int redirects)
			throws OutgoingException {
		URI uri = URI.create(address);
		if (uri.getHost() == null) {
			throw new IllegalArgumentException("The address has no host");
		}
		OutgoingHttp.Answer answer = HTTP.send("GET", uri, headers, null, TIME, MOST_BYTES);
		String location = answer.headers().get("Location");
		if (answer.status() / 100 != 3 || location == null || redirects == 0
				|| !List.of("https", uri.getScheme()).contains(uri.resolve(location).getScheme())) {
			return answer;
		}
		// Only the registry gets the login, so another host gets no answer to a
		// challenge.
		OutgoingHttp.Answer moved = send(uri.resolve(location).toString(), Map.of("Accept", String.join(", ", TYPES)),
				redirects - 1);
		return (moved.status() == 200) ? moved : answer;
	}

}
