package com.deblox.dockermod.cli.backups.repository;

import java.util.List;

import com.deblox.dockermod.fuzz.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Whatever a storage lets restic print, it reaches a terminal without control characters.
 */
class ResticErrorsFuzzTarget extends FuzzTarget {

	private static final String CONTROL = "[\\p{Cc}&&[^\\t]]";

	@Override
	protected boolean check(byte[] input) {
		ResticErrors errors = new ResticErrors();
		text(input).lines()
			.forEach((line) -> assertThat(String.valueOf(errors.add(line))).doesNotContainPattern(CONTROL));
		assertThat(errors.toString()).doesNotContainPattern(CONTROL);
		return !errors.toString().isEmpty();
	}

	@Override
	protected List<byte[]> samples() {
		return utf8(
				"Stat(<config/>) returned error, retrying after 1.2s: Stat: Access Denied.\nStat(<config/>) operation successful after 2 retries\n",
				"{\"message_type\":\"exit_error\",\"code\":1,\"message\":\"Fatal: no bucket\\nIs there a repository?\"}\nmain.main\n\t/src/main.go:1");
	}

	@Override
	protected List<byte[]> tokens() {
		return utf8(" returned error, retrying after 1s: ", "{\"message\":", "\"", "}", "[", "\\u001b", "\033", "\n",
				"\r", "\t");
	}

}
