package com.deblox.dockermod.base.archive;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.docker.TarHeaders;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for {@link CheckedBackup} and {@link BackupChecksums}.
 */
public class CheckedBackupTests {

	private static final String MANIFEST = "{\"format\":1,\"name\":\"shop\",\"time\":\"today\",\"volumes\":[]}";

	/** Returns a backup whose files each contain their own name. */
	public static byte[] backup(List<String> names) throws IOException {
		BackupChecksums checksums = new BackupChecksums();
		ByteArrayOutputStream archive = new ByteArrayOutputStream();
		for (String name : names) {
			archive.writeBytes(checksums.pass(file(name, "content of " + name)));
		}
		archive.writeBytes(checksums.end((ObjectNode) JsonMapper.shared().readTree(MANIFEST)));
		return archive.toByteArray();
	}

	@Slow
	@Test
	void backupWithSeveralListsPassesUnchanged() throws IOException {
		byte[] archive = backup(many());
		assertThat(text(archive)).contains("checksums/3");
		CheckedBackup checked = new CheckedBackup(new ByteArrayInputStream(archive));
		assertThat(Arrays.mismatch(checked.readAllBytes(), archive)).isNegative();
		assertThat(Objects.requireNonNull(checked.readManifest()).at("/checksums/files").asInt()).isEqualTo(1200);
	}

	@Test
	void changeOfOneBitOfAFileOrItsHeadersIsFound() throws IOException {
		byte[] archive = backup(List.of("volumes/a/" + "long".repeat(40), "volumes/a/b"));
		for (int at = 0; at < text(archive).indexOf("checksums/1"); at += 7) {
			byte[] damaged = archive.clone();
			damaged[at] ^= (byte) (1 << (at % 8));
			assertThatIOException().as("byte %d", at).isThrownBy(() -> check(damaged));
		}
	}

	@Test
	void damageHasTheNameOfItsFile() throws IOException {
		String archive = text(backup(List.of("volumes/a", "volumes/grüße", "volumes/z")));
		assertThatIOException().isThrownBy(() -> check(bytes(archive.replace("of volumes/g", "of volumes/G"))))
			.withMessageContaining("because volumes/grüße does not match its checksum");
		assertThatIOException().isThrownBy(() -> check(bytes(archive.substring(2 * TarHeaders.BLOCK))))
			.withMessageContaining("because volumes/a does not match");
		assertThatIOException().isThrownBy(() -> check(bytes(archive.replace("shop", "shoe"))))
			.withMessageContaining("the manifest's checksum");
	}

	@Slow
	@Test
	void backupThatLacksAWholeListWithItsFilesOrItsEndIsFound() throws IOException {
		String archive = text(backup(many()));
		int second = archive.indexOf("./PaxHeaders", archive.indexOf("checksums/1"));
		assertThatIOException().isThrownBy(() -> check(bytes(archive.substring(second))))
			.withMessageContaining("the manifest's checksum");
		assertThatIOException().isThrownBy(() -> check(bytes(archive.substring(0, second))))
			.withMessageContaining("does not end with its manifest");
	}

	@Slow
	@Test
	void olderBackupPassesWithAnyNumberOfFiles() throws IOException {
		ByteArrayOutputStream archive = new ByteArrayOutputStream();
		many().forEach((name) -> archive.writeBytes(file(name, "")));
		archive.writeBytes(file("manifest.json", MANIFEST));
		archive.writeBytes(new byte[TarHeaders.END]);
		assertThat(String.valueOf(check(archive.toByteArray()))).isEqualTo(MANIFEST);
	}

	private static List<String> many() {
		return IntStream.range(0, 1200).mapToObj((i) -> "volumes/" + i + "/folder".repeat(70)).toList();
	}

	private static @Nullable JsonNode check(byte[] archive) throws IOException {
		return new CheckedBackup(new ByteArrayInputStream(archive)).readManifest();
	}

	private static byte[] file(String name, String text) {
		byte[] content = text.getBytes(StandardCharsets.UTF_8);
		TarArchiveEntry entry = TarHeaders.file(name, content.length, 0, 0, 0, 0);
		return bytes(text(TarHeaders.of(entry)) + text(content) + "\0".repeat(TarHeaders.padding(entry)));
	}

	private static String text(byte[] bytes) {
		return new String(bytes, StandardCharsets.ISO_8859_1);
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.ISO_8859_1);
	}

}
