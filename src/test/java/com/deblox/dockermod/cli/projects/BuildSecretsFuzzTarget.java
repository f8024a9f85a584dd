package com.deblox.dockermod.cli.projects;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.fuzz.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An env file loses the value of a build secret, or gets a warning. Its other lines stay.
 */
class BuildSecretsFuzzTarget extends FuzzTarget {

	private static final Pattern SECRET = Pattern.compile("(?m)^[ \t]*TOKEN[ \t]*=[ \t]*['\"]?hidden");

	@Override
	protected boolean check(byte[] input) {
		String before = text(input);
		String after = BuildSecrets.withoutValue(before, "TOKEN");
		assertThat(!SECRET.matcher(after).find() || BuildSecrets.hasValue(after, "TOKEN")).isTrue();
		assertThat(after.split("\n", -1)).hasSameSizeAs(before.split("\n", -1))
			.containsAll(Stream.of(before.split("\n", -1)).filter((line) -> !line.contains("TOKEN")).toList());
		return !after.equals(before);
	}

	@Override
	protected List<byte[]> samples() {
		return utf8("A=1\nTOKEN=hidden # note\r\nB=2", "export TOKEN = 'hidden'\n",
				"TOKEN=\"hidden\nstill\"\nTOKEN: hidden");
	}

	@Override
	protected List<byte[]> tokens() {
		return utf8("TOKEN", "hidden", "=", "\"", "'", "\\", " ", "\t", "\n", "\r");
	}

}
