package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.features.deploys.checks.DeployChecks;
import com.deblox.dockermod.features.deploys.request.DeployCall;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What the preview, the write and the rollback of a deploy do with each kind of file in
 * the project's folder. The head of the table explains it.
 */
class FolderDecisionsTests {

	private static final List<String> KINDS = List.of(".env", "conf/text", "site/logo", "state.json", "app.db");

	private static final String FILE = """
			{"services": {
			  "db": {"image": "db", "environment": {"V": "VERSION"}, "volumes": [
			    {"type": "bind", "source": "/srv/shop/conf", "target": "/a", "read_only": true},
			    {"type": "bind", "source": "/srv/shop/site", "target": "/b", "read_only": true},
			    {"type": "bind", "source": "/srv/shop/state.json", "target": "/c"},
			    {"type": "bind", "source": "/srv/shop/app.db", "target": "/d"}]},
			  "web": {"image": "web", "environment": {"V": "VERSION"},
			    "depends_on": {"db": {"condition": "service_started"}}}}}
			""";

	@Slow(sample = { 1, 13, 25 })
	@ParameterizedTest
	@CsvFileSource(resources = "/folder-decisions.txt", delimiter = '|')
	void deployDecidesAsTheTableSays(String before, String origin, String contents, String expected) throws Exception {
		Shop good = Shop.checkedOut("site.conf");
		DeployCall call = prepare(good, before, origin, contents);
		DeployChecks.Preview findings = good.checks.preview(call);
		assertThat(good.run(call)).isEmpty();
		Shop bad = Shop.checkedOut("site.conf");
		DeployCall failing = prepare(bad, before, origin, contents);
		bad.host.refuses = (request) -> request.path().segments().getLast().equals("create")
				&& request.path().toString().contains("shop-web");
		assertThat(bad.run(failing)).contains("is rolled back");
		List<String> cells = KINDS.stream()
			.map((name) -> preview(findings, name) + contentOf(good, name) + contentOf(bad, name))
			.toList();
		assertThat(String.join(" ", cells)).isEqualTo(expected.replaceAll(" +", " "));
		for (Shop shop : List.of(good, bad)) {
			assertThat(shop.host.folder.values()).as("what the host had")
				.containsAll(files("last", contents.charAt(1)).entrySet()
					.stream()
					.filter((file) -> KINDS.contains(file.getKey()))
					.map(Map.Entry::getValue)
					.toList());
		}
	}

	private static DeployCall prepare(Shop shop, String before, String origin, String contents) {
		Map<String, String> wanted = files("new", contents.charAt(2));
		deploy(shop, "own", files("first", '-'));
		if (origin.startsWith("back-")) {
			deploy(shop, origin.substring("back-".length()), wanted);
		}
		deploy(shop, before, files("last", contents.charAt(0)));
		edit(shop, files("last", contents.charAt(1)));
		return request(shop, origin, wanted);
	}

	private static void deploy(Shop shop, String origin, Map<String, String> files) {
		assertThat(shop.run(request(shop, origin, files))).isEmpty();
	}

	private static DeployCall request(Shop shop, String origin, Map<String, String> files) {
		return switch (origin) {
			case "own" -> {
				edit(shop, files);
				yield shop.upload(files, Map.of("accept", true, "folder", DeployHost.FOLDER));
			}
			case "other" -> shop.upload(files, Map.of("accept", true));
			case "apply" -> Shop.call(new DeployCall.Edited(), Map.of("files", Shop.texts(files), "versions",
					ProjectDraft.versionsOf(shop.host.folder), "onHost", true, "accept", true));
			default -> Shop.call(new DeployCall.Earlier("2"), Map.of("accept", true));
		};
	}

	private static void edit(Shop shop, Map<String, String> files) {
		KINDS.forEach(shop.host.folder::remove);
		shop.host.folder.putAll(files);
	}

	private static Map<String, String> files(String version, char content) {
		Map<String, String> files = new TreeMap<>(
				Map.of("compose.yaml", FILE.replace("VERSION", version), "conf/other", "same", "site/other", "same"));
		if (content != '-') {
			KINDS.forEach((name) -> files.put(name, "KIND" + KINDS.indexOf(name) + "=" + content));
		}
		return files;
	}

	private static String preview(DeployChecks.Preview findings, String name) {
		return findings.objections().toString().contains(name) ? "!"
				: findings.warnings().toString().contains(name) ? "?" : ".";
	}

	private static String contentOf(Shop shop, String name) {
		return shop.host.folder.getOrDefault(name, "-").replaceFirst(".*=", "");
	}

}
