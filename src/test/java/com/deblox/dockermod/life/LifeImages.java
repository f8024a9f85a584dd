package com.deblox.dockermod.life;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two versions of the services' image, in the registry of the lab. Each project has a tag
 * of its own, so that it gets the second version alone.
 */
final class LifeImages {

	private static final String MANIFEST = "application/vnd.docker.distribution.manifest.v2+json";

	/**
	 * The command and the variables show whether a new container follows its image. It
	 * shares no layer with busybox, because the containerd store does not download a
	 * layer that it has unpacked already, and then cannot export the image.
	 */
	private static final String DOCKERFILE = """
			FROM scratch
			COPY --from=busybox / /
			COPY --chmod=755 serve probe /life/
			RUN echo VERSION >/life/version && mkdir -m 777 /data /mnt /mnt/anonymous /mnt/files /mnt/lent
			# a tmpfs takes the mode of its folder, which otherwise exists only from the second start on
			RUN mkdir -m 1777 /mnt/scratch /mnt/memory
			ENV PATH=/bin OF_IMAGE=release-VERSION RELEASE=VERSION
			HEALTHCHECK --start-period=60s --start-interval=300ms CMD test -e /dev/shm/$SERVICE/ready
			CMD ["/life/serve", "release-VERSION"]
			""";

	private LifeImages() {
	}

	static void build(Path folder) throws IOException {
		for (String version : List.of("1", "2")) {
			Path file = Files.writeString(folder.resolve("Dockerfile"), DOCKERFILE.replace("VERSION", version));
			MoveLab.onDaemon("node1", "build --network none -t " + name(version) + " -f", file.toString(),
					LifeRow.FOLDER.toString());
			MoveLab.onDaemon("node1", "push " + name(version));
			// an update never pulls an image that was built in the cluster
			MoveLab.onDaemon("node1", "rmi " + name(version));
		}
	}

	static String name(String tag) {
		return LabTests.lab.registry() + "/life:" + tag;
	}

	/** Gives a tag to a version. The registry cannot store a manifest twice at once. */
	static synchronized void publish(String tag, int version) {
		String manifests = "http://" + LabTests.lab.registry() + "/v2/life/manifests/";
		String manifest = Http.send("GET", manifests + version, null, "Accept", MANIFEST).text();
		Answer answer = Http.send("PUT", manifests + tag, manifest, "Content-Type", MANIFEST);
		assertThat(answer.status()).as(answer.toString()).isEqualTo(201);
	}

	static void remove() {
		for (LabDaemon engine : LabTests.lab.engines()) {
			engine.get("/images/json")
				.json()
				.valueStream()
				.filter((image) -> image.toString().contains(LabTests.lab.registry() + "/life"))
				.forEach((image) -> engine.delete("/images/" + image.path("Id").asString() + "?force=1"));
			engine.post("/images/prune", "");
		}
	}

}
