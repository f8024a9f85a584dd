package com.deblox.dockermod.base.docker;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.fuzz.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The index of a snapshot is refused, or each of its entries lies in a folder of the
 * snapshot.
 */
class SnapshotFuzzTarget extends FuzzTarget {

	@Override
	protected boolean check(byte[] input) {
		List<Snapshot.Entry> entries = Stream.of(text(input).split("\n", -1))
			.filter((line) -> !line.isEmpty())
			.map((line) -> new Snapshot.Entry(line.substring(1),
					List.of(Snapshot.Type.FILE, Snapshot.Type.FOLDER, Snapshot.Type.LINK).get(line.charAt(0) % 3), 0, 0,
					0, 0, ""))
			.toList();
		try {
			assertThat(new Snapshot(entries, List.of()).size()).isZero();
		}
		catch (IllegalArgumentException ex) {
			return false;
		}
		for (Snapshot.Entry entry : entries) {
			assertThat(UnixPaths.clean("/root" + entry.name())).isEqualTo("/root" + entry.name())
				.matches("(?s)/root(/.+)?");
			assertThat(entries).noneMatch(
					(other) -> other.type() != Snapshot.Type.FOLDER && entry.name().startsWith(other.name() + "/"));
		}
		return true;
	}

	@Override
	protected List<byte[]> samples() {
		return utf8("0", "1\n1/a\n0/a/b\n2/c\n0/long name");
	}

	@Override
	protected List<byte[]> tokens() {
		return utf8("/", "..", ".", "\n0/c/d", "\n1/a", "\n2/a", "\0", "a");
	}

}
