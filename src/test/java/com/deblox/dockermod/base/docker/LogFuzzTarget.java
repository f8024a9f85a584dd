package com.deblox.dockermod.base.docker;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.fuzz.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Whatever a container writes, it comes out of the daemon's frames unchanged. Any bytes
 * become lines of a bounded length, however they arrive.
 */
class LogFuzzTarget extends FuzzTarget {

	private static final String TIME = "2026-06-02T12:00:00.000000001Z ";

	@Override
	protected boolean check(byte[] input) throws IOException {
		ByteArrayOutputStream read = new ByteArrayOutputStream();
		ContainerOutput.read(new ByteArrayInputStream(frame(input)), false, (stream, bytes, length, startsFrame) -> {
			assertThat(stream).isEqualTo(ContainerOutput.STDERR);
			read.write(bytes, 0, length);
		});
		assertThat(read.toByteArray()).isEqualTo(input);
		List<LogReader.Line> lines = lines(new ByteArrayInputStream(input));
		assertThat(lines(new Trickle(input))).isEqualTo(lines);
		for (LogReader.Line line : lines) {
			assertThat(line.timestamp().length() + line.text().length()).isLessThanOrEqualTo(LogReader.MAX_LINE + 72);
			assertThat(line.timestamp() + line.text()).doesNotContain("\n");
			assertThat(DockerFormat.unixTime(line.time())).matches("-?\\d+\\.\\d{9}");
		}
		return lines.stream().anyMatch((line) -> !line.timestamp().isEmpty());
	}

	private static List<LogReader.Line> lines(InputStream in) throws IOException {
		List<LogReader.Line> lines = new ArrayList<>();
		LogReader reader = new LogReader(in);
		try {
			for (LogReader.Line line = reader.next(); line != null; line = reader.next()) {
				lines.add(line);
			}
		}
		catch (EOFException ex) {
			assertThat(ex).hasMessage("it ended inside a frame");
		}
		return lines;
	}

	private static byte[] frame(byte[] content) {
		return ByteBuffer.allocate(8 + content.length)
			.putInt(ContainerOutput.STDERR << 24)
			.putInt(content.length)
			.put(content)
			.array();
	}

	@Override
	protected List<byte[]> samples() {
		return Stream.of(TIME + "one\r\n" + TIME + "twö", TIME + "x".repeat(70_000) + "\nnext\n")
			.map((text) -> text.getBytes(StandardCharsets.UTF_8))
			.flatMap((plain) -> Stream.of(plain, frame(plain)))
			.toList();
	}

	@Override
	protected List<byte[]> tokens() {
		return utf8(TIME, "\n", "\r", " ", "9", "\1\0\0\0\0\0\0\1", "\2\0\0\0\0\0\0\0", "\3\0\0\0",
				"\1\0\0\0\177\0\0\0");
	}

	@Override
	protected int mutations() {
		return 1000;
	}

	/** Delivers three bytes at a time. */
	private static final class Trickle extends ByteArrayInputStream {

		Trickle(byte[] bytes) {
			super(bytes);
		}

		@Override
		public synchronized int read(byte[] bytes, int offset, int length) {
			return super.read(bytes, offset, Math.min(length, 3));
		}

		@Override
		public synchronized int available() {
			return 0;
		}

	}

}
