package com.deblox.dockermod.frontends.dockerapi;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.fuzz.FuzzTarget;
import org.springframework.web.util.UriUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A daemon or another node reads the same path of a request as this node. The path of a
 * file is cleaned as Linux resolves it.
 */
class PathFuzzTarget extends FuzzTarget {

	private final DockerPathReader reader = new DockerPathReader("node1"::equals);

	@Override
	protected boolean check(byte[] input) {
		String target = "/" + text(input);
		checkFile(target);
		String[] parts = target.split("\\?", 2);
		DockerPathReader.isDockerPath(parts[0]);
		DockerPath path = unlessRefused(
				() -> this.reader.read("DELETE", parts[0], (parts.length > 1) ? parts[1] : null));
		if (path == null) {
			return false;
		}
		assertThat(DockerPath.parse(path.toString())).isEqualTo(path);
		URI sent = URI.create(path.toString());
		String version = (path.version() != null) ? "/v" + path.version() : "";
		assertThat(sent.getPath()).isEqualTo(version + "/" + String.join("/", path.segments()));
		assertThat(sent.getPath().substring(1).split("/", -1)).doesNotContain("", ".", "..");
		assertThat(sent.getFragment()).isNull();
		return true;
	}

	/** A URI has the same rules, except that it keeps the dots above its root. */
	private static void checkFile(String path) {
		String encoded = UriUtils.encodePath(path, StandardCharsets.UTF_8).replaceAll("/+", "/");
		String normal = URI.create(encoded)
			.normalize()
			.getRawPath()
			.replaceFirst("^(/\\.\\.(?=/|$))+", "")
			.replaceFirst("/$", "");
		assertThat(UnixPaths.clean(path))
			.isEqualTo(normal.isEmpty() ? "/" : UriUtils.decode(normal, StandardCharsets.UTF_8));
	}

	@Override
	protected List<byte[]> samples() {
		return utf8("v1.41/containers/json?all=1&filters=%7B%7D", "containers/node1/web?force", "networks/",
				"images/reg.example:5000%2Fa+b/json", "srv//data/./a/../b/");
	}

	@Override
	protected List<byte[]> tokens() {
		return utf8("/", "/.", "/..", "%2F", "%2e", "%25", "%00", "%ff", "%", "+", "?", "&", "=", "#", ";", "\\", ":",
				"\n", "é", "v1.41/", "node1/", "attach");
	}

}
