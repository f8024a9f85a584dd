package com.deblox.dockermod.features.deploys;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.features.deploys.request.DeployCall;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** A failed deploy in the project's folder, and the script that brings its edits back. */
class SetAsideEditsTests {

	private final Shop shop = Shop.checkedOut("site/index");

	@TempDir
	Path folder;

	@Test
	void scriptRepeatsEachKindOfEditAndKeepsANewerOne() throws Exception {
		Map<String, String> edited = new TreeMap<>(this.shop.files("2"));
		edited.put("site/it's $a\n*", "odd");
		String error = fail(edited);
		this.shop.host.folder.put("site/index", "newer");
		for (Map.Entry<String, String> file : this.shop.host.folder.entrySet()) {
			Path path = this.folder.resolve(file.getKey());
			Files.createDirectories(path.resolveSibling(""));
			Files.writeString(path, file.getValue());
		}
		String script = error.substring(error.lastIndexOf(".dockermod-kept"));
		ProgramRun run = ProgramRun.of(new ProcessBuilder("sh", this.folder + "/" + script), "", Duration.ofMinutes(1));
		assertThat(run.errors()).isEmpty();
		try (Stream<Path> all = Files.walk(this.folder)) {
			Map<String, String> now = all.filter(Files::isRegularFile)
				.collect(Collectors.toMap((path) -> this.folder.relativize(path).toString(),
						(path) -> Assertions.contentOf(path.toFile())));
			assertThat(MemoryTree.below(now, "site")).isEqualTo(MemoryTree.below(edited, "site"));
			assertThat(now).containsValue("newer").doesNotContainKey(script);
		}
	}

	@Test
	void rollbackBringsDeletedTextsBackAndTheScriptDeletesThemAgain() {
		Map<String, String> before = Map.of("compose.yaml", withTexts("1"), "conf/kept", "kept", "conf/a", "a",
				"conf/more/b", "b");
		this.shop.host.folder.clear();
		this.shop.host.folder.putAll(before);
		assertThat(this.shop.deploy(before)).isEmpty();
		assertThat(failNext(Map.of("compose.yaml", withTexts("2"), "conf/kept", "kept")))
			.contains("has set aside the edits of conf/a, conf/more.");
		assertThat(MemoryTree.below(this.shop.host.folder, "conf")).isEqualTo(MemoryTree.below(before, "conf"));
		assertThat(this.shop.host.folder.values())
			.anyMatch((text) -> text.endsWith("remove './conf/a'\nremove './conf/more'\n"));
	}

	private static String withTexts(String version) {
		return Shop.FILE.formatted(version, version).replace("site.conf", "conf");
	}

	@Test
	void previewNamesTheEditsUntilADeploySucceeds() throws Exception {
		String edits = "The rollback of deploy 2 has set aside the edits of site/1, site/2, site/index.";
		assertThat(fail(this.shop.files("2"))).contains(edits);
		this.shop.host.folder.putAll(this.shop.files("1"));
		DeployCall next = this.shop.upload(this.shop.files("1"), Map.of("folder", DeployHost.FOLDER));
		assertThat(this.shop.checks.preview(next).warnings()).contains(edits);
		assertThat(this.shop.run(next)).isEmpty();
		assertThat(this.shop.checks.preview(next).warnings()).doesNotContain(edits);
	}

	private String fail(Map<String, String> edited) {
		assertThat(this.shop.deploy("1")).isEmpty();
		return failNext(edited);
	}

	private String failNext(Map<String, String> edited) {
		this.shop.host.folder.clear();
		this.shop.host.folder.putAll(edited);
		this.shop.host.refuses = (request) -> request.path().toString().matches(".*/create.*shop-web.*");
		String error = this.shop.deploy(edited);
		this.shop.host.refuses = (request) -> false;
		return error;
	}

}
