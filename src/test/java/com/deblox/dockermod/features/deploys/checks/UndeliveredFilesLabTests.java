package com.deblox.dockermod.features.deploys.checks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** A deploy objects if a tracked file would not arrive. */
class UndeliveredFilesLabTests extends LabTests {

	private static final String FILE = """
			services:
			  web:
			    WEB
			    environment: {V: one}
			    volumes: [%s]
			""";

	@TempDir
	Path folder;

	private @Nullable Path onHost;

	@AfterEach
	void clean() throws IOException {
		shop().clean();
		FileSystemUtils.deleteRecursively(this.onHost);
	}

	private DeployLab shop() {
		return new DeployLab(this.folder.resolve("shop"), node1);
	}

	private Dockermod commit(String name, String text) throws IOException {
		shop().write(name, text);
		Lab.execute(List.of("sh", "-ec",
				"cd $0; git init -q -b main; git add .; git -c user.name=a -c user.email=a@example.com commit -qm a",
				shop().folder().toString()));
		return shop().tryDeploy("--from-checkout", "--on", "node1");
	}

	private static String inWeb(String script) {
		return DeployLab.docker("exec", "shop-web-1", "sh", "-c", script);
	}

	@Test
	@Tag("release-variants")
	void trackedFileInAWritableFolderArrivesByEachRemedyAndCostsNoData() throws IOException {
		shop().write("public/.gitkeep", "");
		assertThat(commit("compose.yaml", FILE.formatted("'./public:/public'")).status()).isZero();
		this.onHost = Path.of(DeployLab.docker("inspect", "-f", "{{(index .Mounts 0).Source}}", "shop-web-1"));
		inWeb("mkdir /public/uploads; echo mine >/public/uploads/photo");

		assertThat(commit("public/page", "one").err()).contains("No service would get your version of public/page");
		inWeb("printf one >/public/page");
		shop().deploy("--from-checkout");
		inWeb("printf edited >/public/page");
		assertThat(commit("README", "no change of the page").status()).isZero();

		Dockermod changed = commit("public/page", "two");
		assertThat(changed.status()).isEqualTo(1);
		assertThat(changed.err()).contains("your version of public/page", ":ro");
		shop().write("public/uploads/.gitkeep", "");
		Dockermod fixed = commit("compose.yaml",
				FILE.formatted("'./public:/public:ro', './public/uploads:/public/uploads'"));
		assertThat(fixed.err()).contains("would see your files in the place of").doesNotContain("your version");
		shop().deploy("--from-checkout", "--accept", "empty-storage");
		assertThat(inWeb("cat /public/page /public/uploads/photo")).isEqualTo("twomine");
	}

	@Test
	void taskThatWouldLackATrackedFileIsRefusedUntilItGetsIt() throws IOException {
		String task = """
				services:
				  migrate: {image: busybox, command: cat /sql/1, %s, volumes: ['./sql:/sql%s']}
				  web:
				    WEB
				""";
		shop().write("sql/1", "create");
		assertThat(commit("compose.yaml", task.formatted("profiles: [tasks]", "")).status()).isZero();
		assertThat(Dockermod.run(node1, "run", "-p", "shop", "migrate").err())
			.contains("would not get the files that git tracks in sql", "'scale: 0'");
		assertThat(commit("compose.yaml", task.formatted("scale: 0", ":ro")).status()).isZero();
		assertThat(Dockermod.run(node1, "run", "-p", "shop", "migrate").out()).isEqualTo("create");
	}

}
