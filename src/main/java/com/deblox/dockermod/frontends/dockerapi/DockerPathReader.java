package com.deblox.dockermod.frontends.dockerapi;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.Operations;
import org.jspecify.annotations.Nullable;

/**
 * Reads the path of a request to the Docker Engine API.
 */
final class DockerPathReader {

	/** The only path that a daemon also accepts with a slash at its end. */
	private static final Pattern NETWORKS = Pattern.compile("(/v[\\d.]+)?/networks/");

	private final Predicate<String> isNode;

	/**
	 * Creates a reader.
	 * @param isNode whether a name is that of a node. The container {@code node/name}
	 * arrives as two segments
	 */
	DockerPathReader(Predicate<String> isNode) {
		this.isNode = isNode;
	}

	/** Whether the encoded path belongs to the Docker Engine API. */
	static boolean isDockerPath(String encoded) {
		String uri = (encoded.indexOf('%') < 0) ? encoded : decoded(encoded);
		if (uri.startsWith("/v") && uri.length() > 2 && Character.isDigit(uri.charAt(2))) {
			return true;
		}
		int end = uri.indexOf('/', 1);
		return Operations.isRoot((end < 0) ? uri.substring(Math.min(1, uri.length())) : uri.substring(1, end));
	}

	static String decoded(String uri) {
		try {
			return URLDecoder.decode(uri, StandardCharsets.UTF_8);
		}
		catch (IllegalArgumentException ex) {
			return uri;
		}
	}

	/**
	 * Reads a path. An encoded slash separates segments, as it does for a daemon:
	 * otherwise the routes and the daemon could understand the same path differently.
	 * @param uri the encoded path
	 * @param query the encoded query, or {@code null}
	 * @throws EngineException if it is malformed
	 */
	DockerPath read(String method, String uri, @Nullable String query) {
		String path = uri.replace("%2F", "/").replace("%2f", "/");
		if (NETWORKS.matcher(path).matches()) {
			path = path.substring(0, path.length() - 1);
		}
		if (path.endsWith("/")) {
			throw new EngineException(ErrorCode.NOT_FOUND, null, "page not found");
		}
		return parsed(method, (query != null) ? path + "?" + query : path);
	}

	private DockerPath parsed(String method, String target) {
		try {
			DockerPath path = DockerPath.parse(target);
			if (path.segments().isEmpty()) {
				throw new EngineException(ErrorCode.NOT_FOUND, null, "page not found");
			}
			return withNode(method, path);
		}
		catch (IllegalArgumentException ex) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null, "The path is malformed: " + ex.getMessage());
		}
	}

	/** {@code /containers/node1/web/json} is about the container {@code node1/web}. */
	private DockerPath withNode(String method, DockerPath path) {
		List<String> segments = path.segments();
		boolean named = segments.size() >= 3 && segments.getFirst().equals("containers")
				&& (segments.size() > 3 || method.equals("DELETE")) && !segments.get(2).equals("attach")
				&& this.isNode.test(segments.get(1));
		if (!named) {
			return path;
		}
		List<String> joined = new ArrayList<>(segments);
		joined.set(1, segments.get(1) + "/" + joined.remove(2));
		return new DockerPath(path.version(), joined, path.query());
	}

}
