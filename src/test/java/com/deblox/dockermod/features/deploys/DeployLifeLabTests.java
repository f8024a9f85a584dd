package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Takes folders with all kinds of files through random series of good deploys, bad ones,
 * edits on the host and rollbacks. After each step, the container sees what plain compose
 * shows it, or the step was refused, and the folder on the host still has each content
 * that it had. {@code DOCKERMOD_SEED} repeats a run, and {@code DOCKERMOD_DEPLOYS} is the
 * length of each series (10).
 */
@Tag("release-life")
class DeployLifeLabTests extends LabTests {

	private static final long SEED = Long
		.parseLong(System.getenv().getOrDefault("DOCKERMOD_SEED", Long.toString(System.currentTimeMillis())));

	private static final String COMPOSE = """
			services:
			  web:
			    image: busybox
			    command: sleep 1000
			    stop_signal: SIGKILL
			    network_mode: none
			    environment: [V]
			    healthcheck: {test: '[ $$V != bad ]', interval: 500ms, retries: 2, start_period: 1ms}
			    volumes: ['./site:/m/site:ro', './conf:/m/conf:ro', './single:/m/single:ro']
			""";

	private static final List<String> NAMES = List.of("a.conf", "b c.png", "-d", "e", "f*[1]", "g\nh", ".i", "j\\k",
			"l".repeat(120));

	private static final Logger logger = LoggerFactory.getLogger(DeployLifeLabTests.class);

	private final List<String> story = new ArrayList<>();

	private final Random random = new Random(SEED);

	@TempDir
	Path folder;

	@AfterEach
	void clean() {
		new DeployLab(this.folder, node1).clean();
	}

	@ParameterizedTest
	@EnumSource
	void containersSeeWhatComposeShowsThemAndNoContentIsLost(Place place) throws IOException {
		logger.info("DOCKERMOD_SEED={}", SEED);
		this.random.setSeed(SEED * Place.values().length + place.name().hashCode());
		DeployLab host = begin("host");
		DeployLab source = (place == Place.OWN_FOLDER) ? host : begin("laptop");
		String[] deploy = (place == Place.OWN_FOLDER) ? source.words() : source.words("--from-checkout");
		if (place == Place.LAPTOP_TO_FOLDER) {
			run(host, "first", host.words());
		}
		// in a folder of the host, files get the owners that are there
		String probe = "cd /m; find . -mindepth 1 -exec stat -c '%F %N"
				+ ((place == Place.LAPTOP_TO_FOLDER) ? "" : "' {} + -type f -exec stat -c '%n %a %u:%g")
				+ "' {} + -type f -exec md5sum {} + | sort";
		List<String> views = new ArrayList<>();
		for (int step = 0; step < Integer.parseInt(System.getenv().getOrDefault("DOCKERMOD_DEPLOYS", "10")); step++) {
			int kind = (step < 2) ? 0 : this.random.nextInt(5);
			if (kind == 4) {
				expect(0, run(host, "", "rollback", "shop", "--force=" + (place == Place.OWN_FOLDER)));
				views.add(views.get(views.size() - 2));
			}
			else {
				change(source.folder());
				if (kind == 2 && place == Place.LAPTOP_TO_FOLDER) {
					write(host.folder().resolve("site/fixed"));
					assertThat(expect(1, run(host, "edited", deploy)).err()).contains("site/fixed");
					expect(0, run(host, "v" + step, source.words("--from-checkout", "--force")));
				}
				else if (kind == 3) {
					assertThat(expect(1, run(host, "bad", deploy)).err()).contains("is rolled back");
					// a running container keeps the file that it has mounted singly
					DeployLab.docker("restart", "shop-web-1");
				}
				else {
					expect(0, run(host, "v" + step, deploy));
				}
				if (kind != 3) {
					views.add(plainView(source, probe));
				}
			}
			assertThat(DeployLab.docker("exec", "shop-web-1", "sh", "-c", probe)).as(this::describe)
				.isEqualTo(views.getLast());
		}
	}

	private DeployLab begin(String place) throws IOException {
		DeployLab shop = new DeployLab(this.folder.resolve(place).resolve("shop"), node1);
		shop.write("compose.yaml", COMPOSE);
		for (String name : List.of("site/fixed", "conf/fixed", "single")) {
			shop.write(name, name);
		}
		return shop;
	}

	private static String plainView(DeployLab source, String probe) {
		return Lab
			.execute(List.of("env", "DOCKER_CONFIG=" + lab.dockerConfig(), "docker", "-H", lab.engineSocket("node1"),
					"compose", "--progress=quiet", "-p", "twin", "--project-directory", source.folder().toString(),
					"run", "--rm", "-T", "--interactive=false", "web", "sh", "-c", probe))
			.strip();
	}

	/** Runs the command, and checks that the folder on the host loses nothing. */
	private Dockermod run(DeployLab host, String version, String... words) throws IOException {
		Set<String> before = contents(host.folder());
		Dockermod result = Dockermod.run(node1, Map.of("V", version), words);
		this.story.add(version + " " + words[0] + ": " + result);
		assertThat(contents(host.folder())).as(this::describe).containsAll(before);
		return result;
	}

	private Dockermod expect(int status, Dockermod result) {
		assertThat(result.status()).as(this::describe).isEqualTo(status);
		return result;
	}

	private String describe() {
		return "DOCKERMOD_SEED=" + SEED + "\n"
				+ String.join("\n", this.story.subList(Math.max(0, this.story.size() - 2), this.story.size()));
	}

	private static Set<String> contents(Path folder) throws IOException {
		Set<String> digests = new HashSet<>();
		for (Path path : walk(folder)) {
			if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
				digests.add(Files.isSymbolicLink(path) ? Files.readSymbolicLink(path).toString()
						: Sha256.hex(Files.readAllBytes(path)));
			}
		}
		return digests;
	}

	private static List<Path> walk(Path folder) throws IOException {
		try (Stream<Path> all = Files.walk(folder)) {
			return all.sorted().toList();
		}
	}

	/**
	 * Gives {@code site} any entry, and {@code conf} only a few, so that it is often a
	 * folder of texts.
	 */
	private void change(Path project) throws IOException {
		for (int i = 0; i < 6; i++) {
			List<Path> folders = walk(project.resolve("site")).stream()
				.filter((path) -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS))
				.toList();
			Path path = pick(folders).resolve(pick(NAMES));
			FileSystemUtils.deleteRecursively(Files.isSymbolicLink(path) ? null : path);
			Files.deleteIfExists(path);
			int kind = this.random.nextInt(6);
			if (kind == 0) {
				Files.createDirectory(path);
			}
			else if (kind == 1) {
				Files.createSymbolicLink(path, Path.of(pick(List.of("fixed", "../conf", "/nowhere", "."))));
			}
			else if (kind > 2) {
				write(path);
				Files.setAttribute(Files.setAttribute(path, "unix:uid", pick(List.of(0, 70))), "unix:mode",
						pick(List.of(0b110_000_000, 0b111_101_101)));
			}
		}
		write(project.resolve("site/fixed"));
		Files.deleteIfExists(project.resolve(pick(List.of("conf/a", "conf/b"))));
		write(project.resolve(pick(List.of("single", "conf/a", "conf/b"))));
	}

	private void write(Path file) throws IOException {
		byte[] bytes = new byte[pick(List.of(9, 9, 5000, 1_500_000))];
		this.random.nextBytes(bytes);
		Files.write(file, this.random.nextBoolean() ? bytes : Base64.getMimeEncoder().encode(bytes));
	}

	private <T> T pick(List<T> items) {
		return items.get(this.random.nextInt(items.size()));
	}

	/** Where the deploys come from, and where the files go. */
	enum Place {

		OWN_FOLDER, LAPTOP_TO_CLUSTER, LAPTOP_TO_FOLDER

	}

}
