package com.deblox.dockermod.features.builds;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.core.rights.UserImageNames;
import com.deblox.dockermod.features.builds.grpc.ProtoMessage;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A build as BuildKit's call {@code Control/Solve} describes it. Its client believes that
 * it talks to a daemon, and asks for the image there. So the node lets the builder keep
 * the image, and copies it to the daemon before the client gets the answer.
 */
final class SolveRequest {

	/**
	 * The exporter options for an image that goes to the daemon, which would only
	 * decompress it at once.
	 */
	static final Map<String, String> UNCOMPRESSED = Map.of("compression", "uncompressed", "force-compression", "true");

	/** The field numbers of BuildKit's {@code SolveRequest} message. */
	private static final int OLD_EXPORTER = 3;

	private static final int OLD_EXPORTER_OPTIONS = 4;

	private static final int FRONTEND_OPTIONS = 7;

	private static final int CACHE = 8;

	private static final int ENTITLEMENTS = 9;

	private static final int EXPORTERS = 13;

	/** With it, the builder would ask the client for further exporters. */
	private static final int SESSION_EXPORTER = 14;

	/** The field of {@code CacheOptions} that lists the cache exports. */
	private static final int CACHE_EXPORTS = 4;

	private static final String DIGEST = "containerimage.digest";

	private static final String CONFIG_DIGEST = "containerimage.config.digest";

	private static final String NAME = "name";

	private static final int MOST_NAMES = 50;

	private final UserImageNames imageNames;

	private final Caller caller;

	private final Set<String> names = new LinkedHashSet<>();

	/** The names that the builder pushes. */
	private final Set<String> pushed = new HashSet<>();

	private boolean isLoaded;

	SolveRequest(UserImageNames imageNames, Caller caller) {
		this.imageNames = imageNames;
		this.caller = caller;
	}

	/**
	 * Changes the request of the client for the builder.
	 * @throws EngineException if the user may not build this
	 */
	ProtoMessage rewrite(ProtoMessage request) throws IOException {
		if (!request.all(ENTITLEMENTS).isEmpty()) {
			throw forbidden(request.text(ENTITLEMENTS));
		}
		for (byte[] cache : request.all(CACHE)) {
			checkCache(ProtoMessage.read(cache));
		}
		List<byte[]> exporters = new ArrayList<>(request.all(EXPORTERS));
		if (exporters.isEmpty() && !request.text(OLD_EXPORTER).isEmpty()) {
			exporters.add(new ProtoMessage().add(1, request.text(OLD_EXPORTER))
				.set(2, request.map(OLD_EXPORTER_OPTIONS))
				.write());
		}
		request.remove(OLD_EXPORTER).remove(OLD_EXPORTER_OPTIONS).remove(EXPORTERS).remove(SESSION_EXPORTER);
		for (byte[] exporter : exporters) {
			request.add(EXPORTERS, exporter(ProtoMessage.read(exporter)).write());
		}
		if (this.isLoaded && this.pushed.isEmpty() && exporters.size() == 1) {
			// the daemon would not get the attestations
			Map<String, String> options = request.map(FRONTEND_OPTIONS);
			options.keySet().removeIf((option) -> option.startsWith("attest:"));
			request.set(FRONTEND_OPTIONS, options);
		}
		return request;
	}

	/** Returns the error for an entitlement, which names the option as users write it. */
	static EngineException forbidden(String entitlement) {
		return new EngineException(ErrorCode.FORBIDDEN, null,
				(entitlement.equals("network.host") ? "The option --network host (compose: build.network)"
						: "The option --allow " + entitlement + " (compose: build.entitlements)")
						+ " is for administrators only: leave it out");
	}

	private void checkCache(ProtoMessage cache) throws IOException {
		if (!cache.text(1).isEmpty()) {
			this.imageNames.checkPush(cache.text(1), this.caller);
		}
		for (byte[] bytes : cache.all(CACHE_EXPORTS)) {
			ProtoMessage export = ProtoMessage.read(bytes);
			if (export.text(1).equals("registry")) {
				this.imageNames.checkPush(export.map(2).getOrDefault("ref", ""), this.caller);
			}
		}
	}

	/**
	 * Rewrites an image exporter. The other exporters send files to the client, and stay
	 * unchanged.
	 */
	private ProtoMessage exporter(ProtoMessage exporter) throws IOException {
		if (!List.of("moby", "image").contains(exporter.text(1))) {
			return exporter;
		}
		Map<String, String> options = exporter.map(2);
		List<String> sent = Stream.of(options.getOrDefault(NAME, "").split(",", -1))
			.filter((name) -> !name.isEmpty())
			.toList();
		options.keySet().removeAll(List.of("unpack", "prefer-image-digest"));
		if (isTrue(options.get("push"))) {
			for (String name : sent) {
				this.imageNames.checkPush(name, this.caller);
				this.pushed.add(this.imageNames.ofNew(name, this.caller));
			}
		}
		else {
			options.putAll(UNCOMPRESSED);
			options.remove(NAME);
		}
		// the node cannot check a layer in zstd, so such an image goes only to the
		// registry
		if (!isTrue(options.get("push-by-digest")) && !"zstd".equals(options.get("compression"))) {
			name(sent);
		}
		return new ProtoMessage().add(1, "image").set(2, options);
	}

	/** BuildKit treats an empty value as true. */
	private static boolean isTrue(@Nullable String option) {
		return option != null && !List.of("0", "f", "false").contains(option.toLowerCase(Locale.ROOT));
	}

	/**
	 * Marks the image to be loaded into the daemon, and adds names to it.
	 * @param sent the names as the user writes them; can be empty
	 */
	void name(List<String> sent) {
		if (sent.size() + this.names.size() > MOST_NAMES) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null,
					"The image has more than " + MOST_NAMES + " names: use fewer");
		}
		sent.forEach((name) -> this.names.add(this.imageNames.ofNew(name, this.caller)));
		this.isLoaded = true;
	}

	List<String> names() {
		return List.copyOf(this.names);
	}

	/** Returns those of its names that a registry has, too. */
	List<String> pushedNames() {
		return this.names.stream().filter(this.pushed::contains).toList();
	}

	/** Copies the image to the daemon, and tells the client its id there. */
	ProtoMessage finish(ProtoMessage response, BuiltImages images) throws IOException {
		Map<String, String> result = response.map(1);
		String descriptor = result.get("containerimage.descriptor");
		if (!this.isLoaded || descriptor == null) {
			return response;
		}
		String id = load(JsonMapper.shared().readTree(Base64.getDecoder().decode(descriptor)), images);
		result.put(CONFIG_DIGEST, id);
		if (this.pushed.isEmpty()) {
			result.put(DIGEST, id);
			result.put("image.name", String.join(",", this.names));
			result.remove("containerimage.descriptor");
		}
		return response.set(1, result);
	}

	/**
	 * Loads the image. One without a name gets a generated one, or it would belong to
	 * nobody.
	 */
	String load(JsonNode descriptor, BuiltImages images) throws IOException {
		String untagged = UserImageNames.UNTAGGED + ":"
				+ BlobReader.digestOf(descriptor).substring("sha256:".length()).substring(0, DockerFormat.SHORT_ID);
		return images.load(descriptor,
				this.names.isEmpty() ? List.of(this.imageNames.ofNew(untagged, this.caller)) : names(),
				!this.pushed.isEmpty());
	}

}
