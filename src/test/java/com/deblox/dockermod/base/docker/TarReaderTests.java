package com.deblox.dockermod.base.docker;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;

import com.deblox.dockermod.Slow;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Reads random archives of {@link TarHeaders}, and damaged and endless ones.
 * {@code DOCKERMOD_SEED} selects others.
 */
class TarReaderTests {

	private static final long HUGE = 1L << 32;

	private final Random random = new Random(Long.parseLong(System.getenv().getOrDefault("DOCKERMOD_SEED", "30")));

	@Test
	void nextReturnsWhatWasWrittenAndReadsNoFurther() throws IOException {
		for (int i = 0; i < 500; i++) {
			TarArchiveEntry file = file();
			byte[] content = new byte[(int) file.getSize()];
			this.random.nextBytes(content);
			byte[] bytes = TarHeaders.archive(file, new ByteArrayInputStream(content)).readAllBytes();
			InputStream tar = new ByteArrayInputStream(bytes);
			TarReader reader = new TarReader(tar);
			TarArchiveEntry read = Objects.requireNonNull(reader.next());
			assertThat(fieldsOf(read)).isEqualTo(fieldsOf(file));
			assertThat(read.isCheckSumOK()).isTrue();
			assertThat(tar.available()).isEqualTo(content.length + TarHeaders.padding(file) + TarHeaders.END);
			int length = this.random.nextInt(content.length + 1);
			assertThat(reader.content().readNBytes(length)).isEqualTo(Arrays.copyOf(content, length));
			assertThat(reader.next()).isNull();
		}
	}

	@Test
	void nextWhenNumbersAreLargeKeepsThem() throws IOException {
		TarArchiveEntry file = TarHeaders.file("large", 4 * HUGE, 0, HUGE - 2, HUGE - 3, 4 * HUGE);
		for (byte[] headers : List.of(TarHeaders.of(file), TarHeaders.format(file))) {
			assertThat(fieldsOf(Objects.requireNonNull(new TarReader(new ByteArrayInputStream(headers)).next())))
				.isEqualTo(fieldsOf(file));
		}
	}

	@Test
	void nextWhenArchiveIsCutAnywhereFails() throws IOException {
		byte[] tar = archive();
		for (int length = 0; length < tar.length - TarHeaders.BLOCK; length += 16) {
			InputStream cut = new ByteArrayInputStream(tar, 0, length);
			assertThatExceptionOfType(EOFException.class).isThrownBy(() -> count(cut));
		}
	}

	@Slow
	@Test
	void nextWhenHeaderIsDamagedThrowsOnlyIoExceptions() throws IOException {
		int refused = 0;
		for (int i = 0; i < 3000; i++) {
			byte[] tar = archive();
			for (int damage = this.random.nextInt(20); damage >= 0; damage--) {
				tar[this.random.nextInt(tar.length)] = (byte) this.random.nextInt();
			}
			try {
				count(new ByteArrayInputStream(tar));
			}
			catch (IOException ex) {
				refused++;
			}
		}
		assertThat(refused).isBetween(1, 2999);
	}

	/** The library allocates only for the bytes that it has read. */
	@Slow
	@Test
	void nextWhenHeadersAreEndlessStopsAtItsLimit() throws IOException {
		byte[] sparse = join(extension('x', "25 GNU.sparse.realsize=9\n"), header('0', HUGE), ascii(HUGE + "\n"));
		List<List<byte[]>> startsAndRepeats = List.of(List.of(header('L', HUGE), ascii("name")),
				List.of(header('K', HUGE), ascii("target")), List.of(header('x', HUGE), ascii("6 a=b\n")),
				List.of(join(header('x', HUGE), ascii("2000000000 path=")), ascii("name")),
				List.of(join(header('x', HUGE), ascii("9 ")), ascii("key")), List.of(sparse, ascii("1\n")),
				List.of(new byte[0], extension('x', "6 a=b\n")), List.of(new byte[0], extension('L', "name")),
				List.of(new byte[0], join(extension('g', "6 a=b\n"), header('0', 0))),
				List.of(header('S', 0), header('0', 0)));
		for (List<byte[]> pair : startsAndRepeats) {
			for (int i = 0; i < 3; i++) {
				ByteArrayOutputStream bytes = new ByteArrayOutputStream();
				for (int before = this.random.nextInt(4); before > 0; before--) {
					bytes.writeBytes(extension("xLK".charAt(this.random.nextInt(3)), "6 a=b\n"));
				}
				bytes.writeBytes(pair.getFirst());
				while (bytes.size() < 2 * TarReader.MAX_HEADER_BYTES) {
					bytes.writeBytes(pair.getLast());
				}
				InputStream tar = new ByteArrayInputStream(bytes.toByteArray());
				assertThatIOException().isThrownBy(() -> count(tar)).withMessageStartingWith("The archive has ");
				assertThat(bytes.size() - tar.available()).isLessThan(TarReader.MAX_HEADER_BYTES + 16 * 1024);
			}
		}
	}

	@Test
	void nextWhenFilesAreLargeOrManyCountsOnlyTheHeadersOfEach() throws IOException {
		int size = 2 * TarReader.MAX_HEADER_BYTES;
		byte[] file = join(extension('L', "a".repeat(600_000)), header('0', size), new byte[size]);
		assertThat(count(new ByteArrayInputStream(join(file, file, new byte[TarHeaders.END])))).isEqualTo(2);
	}

	private static int count(InputStream tar) throws IOException {
		TarReader reader = new TarReader(tar);
		int count = 0;
		while (reader.next() != null) {
			count++;
		}
		return count;
	}

	private static List<Object> fieldsOf(TarArchiveEntry entry) {
		return List.of(entry.getName(), entry.getLinkFlag(), entry.getSize(), entry.getMode(), entry.getLongUserId(),
				entry.getLongGroupId(), TarHeaders.modified(entry));
	}

	private byte[] archive() throws IOException {
		TarArchiveEntry file = file();
		return TarHeaders.archive(file, new ByteArrayInputStream(new byte[(int) file.getSize()])).readAllBytes();
	}

	private TarArchiveEntry file() {
		List<String> letters = List.of("a", "é", " ", "=", "\n", "7", "語", "/", "\\", "😀");
		String name = this.random.ints(this.random.nextInt(150), 0, letters.size())
			.mapToObj(letters::get)
			.collect(Collectors.joining("", "x", "x"));
		return TarHeaders.file(name, this.random.nextInt(1100), this.random.nextInt(4096), this.random.nextLong(HUGE),
				this.random.nextInt(1000), this.random.nextInt());
	}

	private static byte[] header(char type, long size) throws IOException {
		TarArchiveEntry entry = new TarArchiveEntry("header", (byte) type);
		entry.setSize(size);
		return TarHeaders.format(entry);
	}

	private static byte[] extension(char type, String content) throws IOException {
		return join(header(type, content.length()), ascii(content),
				new byte[Math.floorMod(-content.length(), TarHeaders.BLOCK)]);
	}

	private static byte[] ascii(String text) {
		return text.getBytes(StandardCharsets.US_ASCII);
	}

	private static byte[] join(byte[]... parts) {
		ByteArrayOutputStream all = new ByteArrayOutputStream();
		Arrays.stream(parts).forEach(all::writeBytes);
		return all.toByteArray();
	}

}
