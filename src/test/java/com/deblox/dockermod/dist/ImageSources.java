package com.deblox.dockermod.dist;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;

/**
 * Everything that a host without internet access needs to build the image from a git URL:
 * a git server with the commits of this clone, and a stand-in for the images of Debian
 * and Node.js, with the tools and libraries that are on this machine.
 */
final class ImageSources implements AutoCloseable {

	/** Begins with the bare Debian of the lab. */
	private static final String DEBIAN_WITH_TOOLS = """
			mkdir "$1/debian"
			printf 'FROM dockermod-base\\nCOPY . /\\nENV npm_config_prefer_offline=true\\n' >"$1/debian/Dockerfile"
			jdk=$(script/jdk)
			npm=$(readlink -f "$(command -v npm)")
			atomic=$(ldd "$(command -v node)" | awk '/libatomic/ { print $3 }' | xargs -r readlink -f)
			{
				tar -c -C "$1/debian" Dockerfile -C / $(ls -d ~/.m2 ~/.npm/_cacache "$jdk" "$(readlink -f "$jdk/lib/security/cacerts")" \
					"$(command -v node)" "$(command -v npm)" "${npm%/bin/*}" ${atomic:+"${atomic%/*}"/libatomic.so.1*} 2>/dev/null)
			} 2>/dev/null | docker build -q -t debian:13-slim -t node:26-trixie-slim -
			""";

	private static final String GIT_SERVER = """
			git clone --quiet --bare . "$1/dockermod.git"
			git -C "$1/dockermod.git" update-ref refs/heads/main "$(git rev-parse HEAD)"
			exec git daemon --export-all --reuseaddr --listen="$2" --base-path="$1" "$1"
			""";

	private final Process server;

	private final String url;

	ImageSources(Path folder, String engine, String address) throws IOException {
		String machine = address.replaceFirst("\\.[0-9]+$", ".254");
		this.url = "git://" + machine + "/dockermod.git";
		Lab.execute(
				List.of("env", "DOCKER_HOST=" + engine, "bash", "-euc", DEBIAN_WITH_TOOLS, "tools", folder.toString()));
		this.server = new ProcessBuilder("bash", "-euc", GIT_SERVER, "git", folder.toString(), machine).inheritIO()
			.start();
		LabTests.await(60)
			.ignoreExceptions()
			.until(() -> Lab.execute(List.of("git", "ls-remote", this.url)).contains("refs/heads/main"));
	}

	String url() {
		return this.url;
	}

	@Override
	public void close() {
		this.server.descendants().forEach(ProcessHandle::destroy);
		this.server.destroy();
	}

}
