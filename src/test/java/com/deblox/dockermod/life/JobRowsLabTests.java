package com.deblox.dockermod.life;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Makes the service app of each row a job, and compares its container with that of
 * {@code docker compose run}.
 */
@Tag("release-life")
class JobRowsLabTests extends LabTests {

	/** The settings that differ by design. The mounts are compared by their paths. */
	private static final Pattern OWN = Pattern
		.compile("Attach.*|OpenStdin|StdinOnce|Image|Init|Binds|Mounts|Labels|Env|Healthcheck|MacAddress|ConsoleSize");

	private static final List<String> WARNED = List.of("healthcheck", "mac_address", "ipv4_address", "post_start",
			"pre_stop");

	@TempDir
	Path folder;

	@Test
	void jobGetsWhatComposeRunGivesOrAWarning() throws IOException {
		List<LifeRow> open = new ArrayList<>(LifeRow.usable());
		// these need a replica of app, or a registry
		open.removeIf((row) -> !row.fields().has("app") || row.fields().has("services")
				|| List.of("external_links", "pull_policy").contains(row.name()));
		while (!open.isEmpty()) {
			List<LifeRow> hand = new ArrayList<>();
			open.removeIf((row) -> hand.stream().allMatch(row::fits) && hand.add(row));
			DeployLab shop = new DeployLab(this.folder.resolve(open.size() + "/shop"), node1);
			try {
				compare(new LifeProject(hand, List.of()), shop);
			}
			finally {
				shop.clean();
			}
		}
	}

	private static void compare(LifeProject project, DeployLab shop) throws IOException {
		Map<String, String> files = project.files();
		files.merge(".env", "IMAGE=busybox\nPROJECT=shop\nNET=10.99.7\nPORT=18099\n", String::concat);
		files.put("compose.override.yaml",
				"services: {app: {labels: {dockermod.schedule: never}, entrypoint: [sh, -c, 'exec sleep 1000']}}");
		for (Map.Entry<String, String> file : files.entrySet()) {
			shop.write(file.getKey(), file.getValue());
		}
		Dockermod deploy = shop.tryDeploy();
		assertThat(deploy.status()).as(deploy.toString()).isZero();
		assertThat(WARNED).filteredOn(project.compose()::contains)
			.allSatisfy((key) -> assertThat(deploy.toString()).containsPattern("runs without its .*" + key));
		Set<String> ofJob = describe(shop.run("run", "-p", "shop", "-d", "app").strip());
		// the hook needs the image of the life test
		shop.write("compose.override.yaml",
				"services: {app: {post_start: !reset [], entrypoint: [sh, -c, 'exec sleep 1000']}}");
		DeployLab.docker("compose", "--project-directory", shop.folder().toString(), "run", "-d", "-T", "--name",
				"bare", "app");
		Set<String> expected = describe("bare");
		// a job without a score of its own dies first
		if (expected.remove("OomScoreAdj 0")) {
			expected.add("OomScoreAdj 1000");
		}
		assertThat(ofJob).containsExactlyInAnyOrderElementsOf(expected);
	}

	private static Set<String> describe(String name) {
		ContainerDetails container = new ContainerDetails(
				Http.JSON.readTree(DeployLab.docker("inspect", name)).path(0));
		Set<String> facts = new TreeSet<>(DockerFormat.texts(container.config().path("Env")));
		Stream.of(container.config(), container.hostConfig(), container.labels())
			.flatMap(JsonNode::propertyStream)
			.filter((one) -> !OWN.matcher(one.getKey()).matches()
					&& !one.getKey().matches("(com.docker|dockermod|traefik)\\..*"))
			.forEach((one) -> (one.getValue().isArray() ? one.getValue().valueStream() : Stream.of(one.getValue()))
				.filter((value) -> !value.isNull() && !value.toString().equals("{}"))
				.forEach((value) -> facts
					.add(one.getKey() + " " + value.toString().replace(container.id().substring(0, 12), "its id"))));
		container.mounts().forEach((mount) -> facts.add(mount.destination() + " " + mount.isWritable()));
		container.networks().forEach(facts::add);
		DeployLab.docker("kill", name);
		return facts;
	}

}
