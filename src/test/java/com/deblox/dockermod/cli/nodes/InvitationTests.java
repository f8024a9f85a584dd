package com.deblox.dockermod.cli.nodes;

import java.util.List;
import java.util.stream.IntStream;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.host.ClusterFolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class InvitationTests {

	private static final Invitation INVITATION = new Invitation("deblox", 8080, 5701,
			List.of("192.168.1.10:5701", "host-b:5701"), ClusterFolder.randomSecret(), ClusterFolder.randomSecret());

	@Test
	void parseReturnsWrittenInvitation() {
		assertThat(Invitation.parse(INVITATION.text())).isEqualTo(INVITATION);
	}

	@Test
	void parseIgnoresLineBreaks() {
		String text = INVITATION.text();
		assertThat(Invitation.parse(" " + text.substring(0, 80) + "\r\n" + text.substring(80) + "\n"))
			.isEqualTo(INVITATION);
	}

	@Test
	void parseWhenInvitationIsIncompleteThrowsException() {
		String text = INVITATION.text();
		for (int length : List.of(text.length() - 1, text.length() - 13, text.length() - 14, 100, 24)) {
			assertRefused(text.substring(0, length), "This invitation is incomplete: copy the whole line");
		}
		assertRefused(text.replaceFirst("A", "B"), "This invitation is incomplete");
	}

	@Test
	void parseWhenVersionDiffersThrowsException() {
		assertRefused(INVITATION.text().replace("invitation-1.", "invitation-2."),
				"This invitation has version 2, and this DockerMod reads version 1");
	}

	@ParameterizedTest
	@ValueSource(strings = { "hello", "{\"secret\": \"a\"}", "dockermod cluster join" })
	void parseWhenTextIsNoInvitationThrowsException(String text) {
		assertRefused(text,
				"This is not an invitation: 'dockermod cluster invite' prints one on a host of the cluster");
	}

	@Test
	void parseWhenTextIsEmptyThrowsException() {
		assertRefused("\n", "There is no invitation on standard input");
	}

	@Test
	void textFitsIntoLineOfTerminal() {
		Invitation large = new Invitation("a".repeat(64), 65535, 65535,
				IntStream.range(0, 300).mapToObj((i) -> "a-host-of-some-length-" + i + ".example.org:65535").toList(),
				ClusterFolder.randomSecret(), ClusterFolder.randomSecret());
		assertThat(large.text()).hasSizeLessThan(4000);
		assertThat(Invitation.parse(large.text()).members()).hasSize(Invitation.MAX_MEMBERS);
	}

	@Test
	void toStringContainsNoSecret() {
		assertThat(INVITATION.toString()).doesNotContain(INVITATION.secret(), INVITATION.token());
		assertThat(INVITATION.text()).doesNotContain(INVITATION.secret());
	}

	private static void assertRefused(String text, String sentence) {
		assertThatExceptionOfType(CommandException.class).isThrownBy(() -> Invitation.parse(text))
			.withMessageStartingWith(sentence);
	}

}
