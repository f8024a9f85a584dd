package com.deblox.dockermod.cli.backups;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import com.deblox.dockermod.base.archive.CheckedBackupTests;
import com.deblox.dockermod.base.docker.FileIdentity;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.DockerModCommand;
import com.deblox.dockermod.cli.FakeNode;
import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import com.sun.net.httpserver.HttpExchange;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link BackupCommand} and {@link RestoreCommand}.
 */
class BackupCommandTests {

	private static final String END = "\0".repeat(1024);

	/** The volume contains an archive with a manifest, and many zeros. */
	private static final String VOLUME = entry("volumes/db/image.tar",
			entry("manifest.json", "[]") + END + "data" + "\0".repeat(100_000));

	private static final String ARCHIVE = VOLUME + entry("manifest.json", "{" + " ".repeat(600) + "}") + END;

	private final List<String> bodies = new CopyOnWriteArrayList<>();

	private final FakeNode node = new FakeNode().json("/cluster/backups/nightly", "{}")
		.on("/cluster/backups", (exchange) -> answer(exchange, ARCHIVE))
		.json("/cluster/backups/result", "")
		.on("/cluster/backups/restore", (exchange) -> answer(exchange, """
				{"dockerInstance": "node2", "volumes": ["db", "files"], "warnings": ["No folders"],
				"hosts": [{"dockerInstance": "node2", "volumes": ["db", "files"]}]}"""));

	@TempDir
	Path folder;

	@AfterEach
	void close() {
		this.node.close();
	}

	@Test
	void backupWritesOnlyTheArchiveToStandardOutput() {
		assertThat(CommandResult.at(this.node, "backups", "create", "--volume", "db", "--live", "--from", "node1"))
			.isEqualTo(new CommandResult(0, ARCHIVE, ""));
		assertThat(this.node.requests).containsExactly("POST /cluster/backups?live=true",
				"POST /cluster/backups/result");
		assertThat(this.bodies).containsExactly("{\"volume\":\"db\",\"from\":\"node1\"}");
	}

	@Test
	void backupAndRestoreRefuseATerminal() {
		Map<String, String> env = Map.of("DOCKERMOD_NODE", this.node.url());
		assertThat(CommandResult.with(env, true, "backups", "create", "shop").status()).isEqualTo(2);
		assertThat(CommandResult.with(env, true, "backups", "restore", "-").status()).isEqualTo(2);
		assertThat(this.node.requests).isEmpty();
	}

	@Test
	void backupOnWindowsWritesOneFile() throws IOException {
		try (FileSystem windows = Jimfs.newFileSystem(Configuration.windows())) {
			Path target = Files.createDirectory(windows.getPath("C:\\My Backups"));
			ByteArrayOutputStream out = new ByteArrayOutputStream();
			new DockerModCommand(new CliEnvironment(Map.of("DOCKERMOD_NODE", this.node.url()),
					InputStream.nullInputStream(), out, out, false, target.resolve("no.sock"), Clock.systemUTC()))
				.run("backups", "create", "node1/web", "-o", "C:\\My Backups\\web.tar");
			assertThat(out.toString(StandardCharsets.UTF_8)).contains("is in C:\\My Backups\\web.tar");
			assertThat(Files.readString(target.resolve("web.tar"))).isEqualTo(ARCHIVE);
			assertThat(target).isDirectoryNotContaining((file) -> !file.endsWith("web.tar"));
		}
	}

	@Test
	void backupIntoAFolderWritesOnePrivateFile() throws IOException {
		Path file = this.folder.resolve("node1_web-20261128T031000Z.tar");
		assertThat(CommandResult.at(this.node, "backups", "create", "node1/web", "-o", this.folder.toString()))
			.isEqualTo(new CommandResult(0, "The backup of node1/web is in " + file + " (103 KiB).\n", ""));
		assertThat(this.folder.toFile().list()).hasSize(1);
		assertThat(Files.readString(file)).isEqualTo(ARCHIVE);
		assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
		assertThat(this.node.requests).first()
			.satisfies((request) -> assertThat(URLDecoder.decode(request, StandardCharsets.UTF_8))
				.isEqualTo("POST /cluster/backups?output=" + FileIdentity.of(file)));
	}

	@Test
	void backupWhenTheFileExistsOnlyReportsItsFailure() throws IOException {
		Files.writeString(file(), "old");
		assertThat(backup().err()).contains("The file exists already");
		assertThat(file()).hasContent("old");
		assertThat(this.node.requests).singleElement().asString().startsWith("POST /cluster/backups/result?error=");
	}

	@Test
	void backupOfAllGoesOnAfterAFailureAndCountsALostHost() {
		String subjects = """
				{"subjects": [{"kind": "project", "name": "bad", "owner": "", "from": ""},
				{"kind": "project", "name": "shop", "owner": "ann", "from": ""}], "errors": ["node3 is lost"]}""";
		this.node.on("/cluster/backups", (exchange) -> {
			boolean isBad = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)
				.contains("bad");
			answer(exchange, exchange.getRequestMethod().equals("GET") ? subjects : isBad ? VOLUME : ARCHIVE);
		});
		CommandResult result = CommandResult.at(this.node, "backups", "create", "--all", "-o", this.folder + "/new");
		assertThat(result.status()).isEqualTo(4);
		assertThat(result.err()).contains("The backup of bad broke off", "node3 is lost");
		assertThat(result.out()).containsPattern("bad +failed")
			.containsPattern("ann/shop +complete")
			.contains("1 of 2");
		assertThat(this.folder.resolve("new").toFile().list()).containsExactly("shop.ann-20261128T031000Z.tar");
	}

	@Test
	void backupWhenTheFileAppearsMeanwhileKeepsThatFile() {
		this.node.on("/cluster/backups", (exchange) -> {
			Files.writeString(file(), "other");
			answer(exchange, ARCHIVE);
		});
		assertThat(backup().status()).isEqualTo(1);
		assertThat(file()).hasContent("other");
		assertThat(this.folder.toFile().list()).hasSize(1);
	}

	@Test
	void backupWhenTheFolderIsMissingFails() {
		CommandResult result = CommandResult.at(this.node, "backups", "create", "shop", "-o",
				this.folder + "/missing/");
		assertThat(result.status()).isEqualTo(1);
		assertThat(result.err()).contains("No such file or folder");
		assertThat(this.folder).isEmptyDirectory();
	}

	@Test
	void backupWhenRefusedLeavesNoFile() {
		this.node.error("/cluster/backups", 409, "{\"error\": \"shop runs\"}");
		assertThat(backup()).isEqualTo(new CommandResult(1, "", "shop runs\n"));
		assertThat(this.folder).isEmptyDirectory();
	}

	@Test
	void backupWhenTheConnectionBreaksLeavesNoFile() {
		this.node.on("/cluster/backups", (exchange) -> {
			exchange.sendResponseHeaders(200, ARCHIVE.length());
			exchange.getResponseBody().write(VOLUME.getBytes(StandardCharsets.UTF_8));
			exchange.getResponseBody().flush();
		});
		assertThat(backup().status()).isEqualTo(3);
		assertThat(this.folder).isEmptyDirectory();
	}

	@Test
	void backupWhenTheNodeEndsWithAReasonPrintsIt() {
		this.node.json("/cluster/backups", VOLUME + "\nDockerMod: The disk failed\n");
		assertThat(backup()).isEqualTo(
				new CommandResult(3, "", "The backup of shop broke off, so there is no file. The disk failed\n"));
		assertThat(this.folder).isEmptyDirectory();
	}

	@Test
	void backupThatLacksDataKeepsItsFileAndSaysSo() {
		this.node.json("/cluster/backups", VOLUME + entry("manifest.json", "{\"errors\": [\"node2 is lost\"]}") + END);
		CommandResult result = backup();
		assertThat(result.status()).isEqualTo(4);
		assertThat(result.err()).isEqualTo("Warning: node2 is lost\n");
		assertThat(file()).exists();
	}

	@Test
	void manifestCannotMoveTheCursor() {
		this.node.json("/cluster/backups", entry("manifest.json", "{\"errors\": [\"a\\u001b[2J\"]}") + END);
		assertThat(backup().err()).isEqualTo("Warning: a?[2J\n");
	}

	@Test
	void backupOfAProjectNamesAContainerWithItsName() {
		this.node
			.json("/cluster/backups",
					VOLUME + entry("manifest.json", "{\"kind\": \"project\", \"name\": \"shop\"}") + END)
			.json("/cluster/containers", "{\"containers\": [{\"names\": [\"shop\"], \"dockerInstance\": \"node2\"}]}");
		CommandResult result = backup();
		assertThat(result.status()).isZero();
		assertThat(result.err()).endsWith("takes the project. To choose, use --project shop or node2/shop\n");
	}

	/** A proxy can end a broken stream as if it were complete. */
	@ParameterizedTest
	@ValueSource(ints = { 1, 1024, 1500, 2560, 50_000, 105_472 })
	void backupWhenItsEndIsMissingLeavesNoFile(int missing) {
		this.node.json("/cluster/backups", ARCHIVE.substring(0, Math.max(0, ARCHIVE.length() - missing)));
		CommandResult result = backup();
		assertThat(result.status()).isEqualTo(3);
		assertThat(result.err()).contains("broke off, so there is no file");
		assertThat(this.folder).isEmptyDirectory();
		assertThat(CommandResult.at(this.node, "backups", "create", "shop").status()).isEqualTo(3);
	}

	@Test
	void restoreSendsAFileOrStandardInput() throws IOException {
		Files.writeString(file(), ARCHIVE);
		CommandResult expected = new CommandResult(0, "node2 has these volumes now: db, files\n",
				"Warning: No folders\n");
		assertThat(CommandResult.at(this.node, "backups", "restore", file().toString(), "node2")).isEqualTo(expected);
		assertThat(CommandResult.withInput(ARCHIVE, Map.of("DOCKERMOD_NODE", this.node.url()), false, "backups",
				"restore", "-"))
			.isEqualTo(expected);
		assertThat(this.bodies).containsExactly(ARCHIVE, ARCHIVE);
		assertThat(this.node.requests).filteredOn((request) -> request.startsWith("POST"))
			.containsExactly("POST /cluster/backups/restore?node=node2", "POST /cluster/backups/restore");
	}

	@Test
	void restoreWhenTheFileCannotBeReadSaysSo() {
		assertThat(CommandResult.at(this.node, "backups", "restore", file().toString()).err())
			.startsWith(file() + " cannot be read (No such file or folder)");
		CommandResult result = CommandResult.at(this.node, "backups", "restore", this.folder.toString());
		assertThat(result.status()).isEqualTo(1);
		assertThat(result.err()).startsWith(this.folder + " cannot be read");
	}

	@Test
	void restoreWhenRefusedBeforeTheEndPrintsTheReason() throws IOException {
		Files.write(file(), new byte[16 << 20]);
		this.node.error("/cluster/backups/restore", 409, "{\"error\": \"node1 has the volume db\"}");
		assertThat(CommandResult.at(this.node, "backups", "restore", file().toString()))
			.isEqualTo(new CommandResult(1, "", "node1 has the volume db\n"));
	}

	@ParameterizedTest
	@CsvSource({ "done, 1", "unknown, 3" })
	void restoreWhenItsLinesEndWithAnErrorTellsWhetherTheResultIsKnown(String field, int status) throws IOException {
		Files.writeString(file(), ARCHIVE);
		this.node.on("/cluster/backups/restore", (exchange) -> {
			exchange.getResponseHeaders().set("Content-Type", "application/x-ndjson");
			answer(exchange, "{\"project\": \"shop\"}\n{\"error\": \"the cause\", \"" + field + "\": true}\n");
		});
		assertThat(CommandResult.at(this.node, "backups", "restore", file().toString(), "--replace"))
			.isEqualTo(new CommandResult(status, "", "the cause\n"));
	}

	@Test
	void verifyAsksNoNodeAndADamagedArchiveIsNotRestored() throws IOException {
		Files.write(file(), CheckedBackupTests.backup(List.of("volumes/db/a", "volumes/db/b")));
		assertThat(verify()).isEqualTo(new CommandResult(0,
				"The backup of shop from today matches the checksums of its 2 files and folders.\n", ""));
		Files.writeString(file(), Files.readString(file()).replace("of volumes/db/b", "OF volumes/db/b"));
		CommandResult damaged = verify();
		assertThat(damaged.status()).isEqualTo(1);
		assertThat(damaged.err()).startsWith("The archive is damaged, because volumes/db/b does not match");
		assertThat(this.node.requests).isEmpty();
		assertThat(CommandResult.at(this.node, "backups", "restore", file().toString())).isEqualTo(damaged);
		assertThat(this.bodies).isEmpty();
	}

	@Test
	void verifyOfAnOlderArchiveSaysWhatItCannotTell() throws IOException {
		Files.writeString(file(), VOLUME + entry("manifest.json", "{\"format\": 1}") + END);
		assertThat(verify().status()).isZero();
		assertThat(verify().out()).contains("it has no checksums");
		Files.writeString(file(),
				VOLUME + entry("manifest.json", "{\"format\": 1, \"complete\": true, \"folders\": [\"/srv\"]}") + END);
		assertThat(verify().status()).isEqualTo(4);
		assertThat(verify().err()).contains("*.gpg");
		Files.writeString(file(), VOLUME);
		assertThat(verify().status()).isEqualTo(1);
	}

	private CommandResult verify() {
		return CommandResult.at(this.node, "backups", "create", "--verify", file().toString());
	}

	private CommandResult backup() {
		return CommandResult.at(this.node, "backups", "create", "shop", "-o", file().toString());
	}

	private Path file() {
		return this.folder.resolve("shop.tar");
	}

	private void answer(HttpExchange exchange, String body) throws IOException {
		this.bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
		FakeNode.answer(exchange, 200, body);
	}

	/** Creates the name and the mode of a tar header, and the content. */
	private static String entry(String name, String content) {
		return pad(pad(name, 100) + "0000600", 512) + pad(content, 512);
	}

	private static String pad(String text, int size) {
		return text + "\0".repeat(Math.floorMod(-text.length(), size));
	}

}
