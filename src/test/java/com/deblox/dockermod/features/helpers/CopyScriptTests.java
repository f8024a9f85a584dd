package com.deblox.dockermod.features.helpers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.docker.FileIdentity;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.FileSystemUtils;

import static com.deblox.dockermod.lab.OverlayLab.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Runs the commands of {@code copy.sh} between two folders of this machine, as
 * {@link DataCopy} does between two hosts.
 */
@EnabledOnOs(OS.LINUX)
class CopyScriptTests {

	private static final List<String> NAMES = List.of("a", "a-b", "b c", "-rf", "line\nbreak", "*", "back\\slash", " ");

	/** Lists everything that a move must preserve, and which names are the same file. */
	private static final String DESCRIBE = """
			find volumes -mindepth 1 -printf '%p %y %m %U %T@ %l' \\( -type d -o -printf ' %n %s' \\) -printf '\\0' | sort -z
			find volumes -type f -print0 | sort -z | xargs -0r md5sum
			""";

	private static final String PASS = """
			source() { (cd source && TMPDIR=../lists bash "$SCRIPT" "$@"); }
			target() { (cd target && TMPDIR=../errors bash "$SCRIPT" "$@"); }
			trees=(volumes/one volumes/two)
			""";

	private static final String BACKUP = """
			cd source
			copy() { TMPDIR=../lists bash "$SCRIPT" "$@"; }
			backup() { copy backup {} "$1" volumes/one folders/shop '-folders/shop/cache[1]'; }
			files() { tar -t <"$1" | sed '/[/]$/d' | LC_ALL=C sort; }
			""";

	/** The host still has the compose file and a link, but no data. */
	private static final String RESTORE = """
			mkdir -p host/{backup/,}folders/shop; cd host
			copy() { TMPDIR=../host.lists bash "$SCRIPT" "$@"; }
			for shop in {backup/,}folders/shop; do echo file >$shop/compose.yaml; ln -s db $shop/link; done
			mkdir -m 700 backup/folders/shop/db; echo rows >backup/folders/shop/db/rows; echo site >backup/folders/shop/site.conf
			""";

	private static final String FILLED = RESTORE
			+ "ln -s ../site.conf backup/folders/shop/db/up; copy lacking folders/shop; copy fill folders/shop\n";

	private static final List<String> SHOP = List.of("folders/shop/.dockermod-1.part", "folders/shop/bank.gpg",
			"folders/shop/cache1/file", "folders/shop/new.tar.gz", "manifest.json", "volumes/one/large");

	@TempDir
	Path folder;

	@BeforeEach
	void createTrees() throws IOException {
		for (String path : List.of("source/volumes/one", "source/volumes/two", "target/volumes/one")) {
			Files.createDirectories(this.folder.resolve(path));
		}
	}

	@Slow(sample = 1)
	@ParameterizedTest(name = "seed {0}")
	@ValueSource(longs = { 1, 2, 3 })
	void passesMakeTheTargetEqualAfterRandomChanges(long seed) throws Exception {
		Random random = new Random(seed);
		// Use a time after every change, so that only the lists decide what is copied.
		long future = Instant.now().getEpochSecond() + 3600;
		for (int pass = 0; pass < 4; pass++) {
			for (int i = 0; i < 25; i++) {
				change(random, this.folder.resolve("source/volumes/" + (random.nextBoolean() ? "one" : "two")));
			}
			pass(random.nextBoolean() ? future : 0);
			assertThat(run("cd target\n" + DESCRIBE)).isEqualTo(run("cd source\n" + DESCRIBE));
		}
	}

	private static void change(Random random, Path root) throws IOException {
		List<Path> all;
		try (Stream<Path> paths = Files.walk(root)) {
			all = paths.sorted().toList();
		}
		Path old = all.get(random.nextInt(all.size()));
		List<Path> folders = all.stream().filter((path) -> Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)).toList();
		Path name = folders.get(random.nextInt(folders.size())).resolve(NAMES.get(random.nextInt(NAMES.size())));
		if (old.startsWith(name) || name.startsWith(old)) {
			old = root;
		}
		boolean isFile = Files.isRegularFile(old, LinkOption.NOFOLLOW_LINKS);
		int kind = random.nextInt(7);
		if (kind == 0 && isFile) {
			Files.writeString(old, "more", StandardOpenOption.APPEND);
			return;
		}
		FileSystemUtils.deleteRecursively(name);
		Files.deleteIfExists(name);
		switch (kind) {
			case 1, 2 -> Files.createDirectory(name);
			case 3 -> Files.createSymbolicLink(name, Path.of("../missing" + random.nextInt(9)));
			case 4 -> {
				if (isFile) {
					Files.createLink(name, old);
				}
			}
			case 5 -> {
				if (!old.equals(root)) {
					Files.move(old, name);
				}
			}
			default -> Files.writeString(name, "x".repeat(random.nextInt(9000)));
		}
	}

	@Test
	void changeThatKeepsSizeAndTimeArrives() throws Exception {
		run("echo old >source/volumes/one/file; touch -d @1000 source/volumes/one/file");
		pass(0);
		run("echo new >source/volumes/one/file; touch -d @1000 source/volumes/one/file");
		pass(Instant.now().getEpochSecond() - 2);
		assertThat(this.folder.resolve("target/volumes/one/file")).hasContent("new");
	}

	@Slow
	@Test
	void fileOfALaterPassInheritsNoAccessList() throws Exception {
		String setDefault = """
				import os, struct
				entries = [(1, 7, -1), (2, 7, 1234), (4, 5, -1), (16, 7, -1), (32, 0, -1)]
				os.setxattr('source/volumes/one', 'system.posix_acl_default',
				            struct.pack('<I', 2) + b''.join(struct.pack('<HHi', *entry) for entry in entries))
				""";
		Files.writeString(this.folder.resolve("acl.py"), setDefault);
		assumeTrue(run("touch source/volumes/one/file; python3 acl.py 2>&1 || true").isEmpty(),
				"The test needs python3, and a file system with access lists");
		pass(0);
		run("echo changed >source/volumes/one/file");
		pass(0);
		assertThat(run(
				"cd target/volumes/one; python3 -c 'import os; print(os.listxattr(\".\"), os.listxattr(\"file\"))'"))
			.containsOnlyOnce("posix_acl")
			.contains("posix_acl_default");
	}

	@ParameterizedTest
	@ValueSource(strings = { "folders/shop/shop.tar", "folders/shop/a\\b*\n[c]", "volumes/one/any name" })
	void backupLeavesOutOnlyItsOwnOutput(String name) throws Exception {
		Path output = Files.createFile(createShop().resolve(name));
		assertThat(run(BACKUP + "backup '%s' >'%s'; copy faults; files '%2$s'".formatted(FileIdentity.of(output), name))
			.lines()).containsExactlyElementsOf(SHOP);
	}

	@Test
	void backupKeepsAFileWithTheInodeOfAnOutputOnAnotherMachine() throws Exception {
		String identity = String.valueOf(FileIdentity.of(createShop().resolve("folders/shop/bank.gpg")));
		assertThat(run(BACKUP + "backup %s >../tar; copy faults; files ../tar"
			.formatted(new UUID(0, 0) + identity.substring(identity.indexOf(':')))).lines())
			.containsExactlyElementsOf(SHOP);
	}

	@Test
	void backupThroughAPipeIntoItsFolderEndsAndNamesTheFile() throws Exception {
		Files.createFile(createShop().resolve("folders/shop/shop.tar"));
		assertThat(run(BACKUP + "backup '' | cat >folders/shop/shop.tar; copy faults; copy changes"))
			.startsWith("These files changed during the backup, so their copies can be incomplete: /shop/shop.tar. ");
		assertThat(run(BACKUP + "files folders/shop/shop.tar").lines()).containsAll(SHOP)
			.contains("folders/shop/shop.tar");
	}

	@Test
	void liveBackupAcceptsAFileThatGrows() throws Exception {
		Files.createFile(createShop().resolve("folders/shop/log"));
		assertThat(run(BACKUP + "backup '' | cat >folders/shop/log; copy faults")).isEmpty();
	}

	@Test
	void backupNamesAFileThatTarLeavesOut() throws Exception {
		createShop();
		assertThat(run(BACKUP + "TAR_OPTIONS='--exclude=*.gpg' backup '' >../tar; copy faults"))
			.startsWith("The host has these files, but the archive lacks them: /shop/bank.gpg. ");
	}

	private Path createShop() throws Exception {
		run("""
				cd source; mkdir -p folders/shop/{'cache[1]',cache1}
				touch folders/shop/{.dockermod-1.part,new.tar.gz,'cache[1]'/file,cache1/file}
				head -c 580 /dev/urandom >folders/shop/bank.gpg
				head -c 3000000 /dev/urandom >volumes/one/large
				""");
		return this.folder.resolve("source");
	}

	@Test
	void moveAndRestoreLeaveOutASubfolderThatChanges() throws Exception {
		run(PASS + """
				mkdir source/volumes/one/{'a[1]',a1}; echo log >'source/volumes/one/a[1]/log'
				ln 'source/volumes/one/a[1]/log' source/volumes/one/a1/link
				trees+=('-volumes/one/a[1]')
				target list "${trees[@]}" | source compare final 0 "${trees[@]}"
				source send final | target receive final "${trees[@]}"
				touch 'source/volumes/one/a[1]/new'
				target list "${trees[@]}" | source verify "${trees[@]}"
				mkdir restored; ln -s ../source restored/backup; cd restored; export TMPDIR=../restored.lists
				bash "$SCRIPT" lacking "${trees[@]}"; bash "$SCRIPT" fill "${trees[@]}"
				""");
		for (String copy : List.of("target", "restored")) {
			assertThat(this.folder.resolve(copy + "/volumes/one").toFile().list()).containsExactly("a1");
			assertThat(this.folder.resolve(copy + "/volumes/one/a1/link")).hasContent("log");
		}
	}

	@Test
	void unchangedFileIsNotSentAgain() throws Exception {
		run("head -c 3000000 /dev/urandom >source/volumes/one/large");
		assertThat(pass(0)).isGreaterThanOrEqualTo(3_000_000);
		run("echo small >source/volumes/one/small");
		assertThat(pass(Instant.now().getEpochSecond() + 3600)).isLessThan(100_000);
	}

	@Test
	void swappedFoldersArriveAlthoughTheirFilesLookAlike() throws Exception {
		run("cd source/volumes/one; mkdir a b; echo A >a/f; echo B >b/f; touch -d @1000 a/f b/f");
		pass(0);
		run("cd source/volumes/one; mv a c; mv b a; mv c b");
		pass(Instant.now().getEpochSecond() + 3600);
		assertThat(this.folder.resolve("target/volumes/one/a/f")).hasContent("B");
	}

	@Test
	void linkOfAnEarlierPassIsGoneBeforeTarWrites() throws Exception {
		run("ln -s /etc source/volumes/one/link");
		pass(0);
		run(PASS + "target list \"${trees[@]}\" | source compare live 0 \"${trees[@]}\"; source extra | target remove");
		assertThat(this.folder.resolve("target/volumes/one")).isEmptyDirectory();
	}

	@Test
	void removeIgnoresANameThatIsCutOff() throws Exception {
		run(PASS + "touch target/volumes/one/{gone,kept}; printf 'volumes/one/gone\\0volumes/o%s' ne | target remove");
		assertThat(this.folder.resolve("target/volumes/one/gone")).doesNotExist();
		assertThat(this.folder.resolve("target/volumes/one/kept")).exists();
	}

	@ParameterizedTest
	@ValueSource(strings = { "a\\tb", "a[b]" })
	void probeAndFillTakeTheNameOfATreeLiterally(String name) throws Exception {
		Files.writeString(Files.createDirectory(this.folder.resolve(name)).resolve("file"), "rows");
		assertThat(run("bash \"$SCRIPT\" probe 0 '" + name + "'")).contains(" x- ");
		assertThat(run("""
				mkdir restored; cd restored; ln -s .. backup; export TMPDIR=../restored.lists
				bash "$SCRIPT" lacking '%1$s'; bash "$SCRIPT" fill '%1$s'; cat '%1$s/file'
				""".formatted(name))).isEqualTo("rows");
	}

	@Test
	void restoreAddsWhatIsMissingAndItsRollbackRemovesOnlyThat() throws Exception {
		assertThat(run(RESTORE + """
				mkdir -m 755 folders/shop/{db,site.conf}; echo own >folders/shop/extra
				copy lacking folders/shop; copy fill folders/shop
				cat folders/shop/{db/rows,site.conf,extra}; stat -c %a folders/shop/db
				copy unfill; ls folders/shop
				""").lines()).containsExactly("rows", "site", "own", "700", "compose.yaml", "extra", "link");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { "echo fils >compose.yaml | /shop/compose.yaml", "ln -sfn other link | /shop/link",
					"ln -s /tmp db | /shop/db", "mkdir -p site.conf/inner | /shop/site.conf" })
	void restoreNamesAFileThatDiffers(String change, String path) throws Exception {
		assertThat(run(RESTORE + "(cd folders/shop; " + change + "); copy lacking folders/shop")).startsWith(path);
	}

	@Slow(sample = 1)
	@ParameterizedTest
	@ValueSource(
			strings = { "printf ro >db/rows", "rm -r db", "rm db/up; touch db/up", "rm site.conf; mkdir site.conf" })
	void unfillRemovesWhatAnInterruptedFillHasLeft(String state) throws Exception {
		assertThat(run(FILLED + "(cd folders/shop; " + state + "); copy unfill; copy unfill; ls folders/shop").lines())
			.containsExactly("compose.yaml", "link");
	}

	@Slow(sample = 1)
	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { "echo more >>db/rows | /shop/db/rows", "printf rx >db/rows | /shop/db/rows",
					"touch db/log | /shop/db/log", "ln -sfn other db/up | /shop/db/up",
					"rm db/up; echo site >db/up | /shop/db/up", "mv db moved; ln -s moved db | /shop/db" })
	void unfillRemovesNothingIfSomebodyHasWritten(String change, String path) throws Exception {
		assertThat(run(FILLED + "(cd folders/shop; " + change
				+ "); find folders >../before; copy unfill; find folders | diff ../before -"))
			.startsWith(path);
	}

	@Test
	void unfillBeforeAFillRemovesNothing() throws Exception {
		run(RESTORE
				+ "copy unfill; copy lacking folders/shop; cp {backup/,}folders/shop/site.conf; copy unfill; ls folders/shop/site.conf");
	}

	@Test
	void emptyNamesOnlyFoldersWithoutAnyEntry() throws Exception {
		assertThat(run("mkdir -p a b/lost+found; bash \"$SCRIPT\" empty a b c").lines()).containsExactly("a", "c");
	}

	@Test
	void packAndUnpackCopyAllTreesInFewerBytes() throws Exception {
		assumeTrue(!run("bash \"$SCRIPT\" packer").isEmpty(), "The test needs zstd");
		run(PASS + """
				seq 500000 | tee source/volumes/one/table >source/volumes/two/table
				target list "${trees[@]}" | source compare final 0 "${trees[@]}"
				source pack | tee packed | target unpack "${trees[@]}"
				target list "${trees[@]}" | source verify "${trees[@]}"
				diff -r source target
				""");
		assertThat(Files.size(this.folder.resolve("packed")))
			.isLessThan(Files.size(this.folder.resolve("target/volumes/two/table")));
		assertThat(run(PASS + "head -c -2 packed | target unpack \"${trees[@]}\" 2>/dev/null || echo failed"))
			.contains("failed");
	}

	@Test
	void verifyNamesAFileThatDiffers() throws Exception {
		pass(0);
		run("touch source/volumes/two/late; touch -r target/volumes/two source/volumes/two");
		assertThat(run(PASS + "target list \"${trees[@]}\" | source verify \"${trees[@]}\" 2>&1 || true"))
			.startsWith("volumes/two/late differs");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "rmdir old/_data", "rmdir old/_data; mv data/_data old",
			"rmdir old/_data; mv data/_data old; mkdir data/_data" })
	void retireGoesOnAfterACrashAtAnyStep(String done) throws Exception {
		run("mkdir -p data/_data old/_data; echo rows >data/_data/table\n" + done
				+ "\nbash \"$SCRIPT\" retire data/_data old/_data");
		assertThat(this.folder.resolve("old/_data/table")).hasContent("rows");
		assertThat(this.folder.resolve("data/_data")).isEmptyDirectory();
	}

	/** Returns the bytes that the comparison has announced. */
	private long pass(long since) throws Exception {
		return Long.parseLong(run(PASS + """
				target list "${trees[@]}" | source compare final SINCE "${trees[@]}"
				source extra | target remove
				source send final | target receive final "${trees[@]}"
				target list "${trees[@]}" | source verify "${trees[@]}"
				""".replace("SINCE", String.valueOf(since))).strip().split(" ", -1)[1]);
	}

	private String run(String script) throws Exception {
		Path output = this.folder.resolve("output");
		ProcessBuilder builder = new ProcessBuilder("bash", "-euo", "pipefail", "-c", script)
			.directory(this.folder.toFile())
			.redirectErrorStream(true)
			.redirectOutput(output.toFile());
		builder.environment().put("SCRIPT", Path.of("src/main/resources/copy.sh").toAbsolutePath().toString());
		Process process = builder.start();
		assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
		assertThat(process.exitValue()).as(Files.readString(output)).isZero();
		return Files.readString(output);
	}

}
