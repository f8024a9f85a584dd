package com.deblox.dockermod.features.deploys.checks;

import java.io.IOException;
import java.nio.file.Path;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** A new danger stops a deploy, and one that the project has already is a problem. */
class ObjectionsLabTests extends LabTests {

	private static final String FILE = """
			services:
			  web: {image: busybox, command: sleep 1000, stop_signal: KILL, environment: {PW: '%s', V: %s}}
			""";

	private DeployLab shop;

	@BeforeEach
	void prepare(@TempDir Path folder) {
		assumeTrue(Lab.hasLandlock());
		this.shop = new DeployLab(folder.resolve("shop"), node1);
	}

	@AfterEach
	void clean() {
		this.shop.clean();
		node1.send("DELETE", "/cluster/secrets/PW?project=shop");
	}

	@Test
	void unsetVariableStopsOnlyTheDeployThatBringsIt() throws IOException {
		this.shop.write("compose.yaml", FILE.formatted("${PW}", 1));
		Dockermod refused = this.shop.tryDeploy("--from-checkout", "--accept", "open-port");
		assertThat(refused.status()).as(refused.toString()).isOne();
		assertThat(refused.err()).containsSubsequence("The variable PW is not set", "${PW:-}",
				"--accept unset-variable", "Nothing has changed");
		assertThat(DeployLab.names()).isEmpty();

		assertThat(this.shop.deploy("--from-checkout", "--accept", "unset-variable"))
			.contains("Accepted unset-variable: The variable PW");
		assertThat(this.shop.run("history", "-p", "shop", "1")).contains("Accepted unset-variable: The variable PW");
		this.shop.write("compose.yaml", FILE.formatted("${PW}", 2));
		assertThat(this.shop.deploy("--from-checkout")).doesNotContain("is not set");
		assertThat(problems()).doesNotContain("unsafe-project");

		this.shop.write("compose.yaml", FILE.formatted("${PW}${SALT}${PEPPER:-}", 2));
		assertThat(this.shop.tryDeploy("--from-checkout").err()).contains("The variable SALT is not set")
			.doesNotContain("variable PW", "PEPPER");
	}

	@Test
	@Tag("release-variants")
	void dangerThatTheProjectHasAlreadyIsAProblemUntilSomebodyAcceptsIt() throws IOException {
		this.shop.write(".env", "PW=first\n");
		this.shop.write("compose.yaml", FILE.formatted("${PW}", 1));
		this.shop.deploy("--from-checkout");
		assertThat(node1.send("PUT", "/cluster/secrets/PW?project=shop", "{\"value\": \"second\"}").status())
			.isEqualTo(200);

		this.shop.write("compose.yaml", FILE.formatted("${PW}", 2));
		assertThat(this.shop.deploy("--from-checkout")).contains("secret PW counts", "--accept shadowed-secret");
		await(30).untilAsserted(() -> assertThat(problems()).contains("unsafe-project", "--accept shadowed-secret"));
		assertThat(this.shop.deploy("--from-checkout", "--force")).contains("--accept shadowed-secret");
		this.shop.deploy("--from-checkout", "--accept", "shadowed-secret");
		await(30).untilAsserted(() -> assertThat(problems()).doesNotContain("unsafe-project"));
	}

	private static String problems() {
		return node2.send("GET", "/cluster/problems").text();
	}

}
