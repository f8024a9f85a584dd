package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.linux.FirewallRule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

class DroppedPacketsTests {

	@TempDir
	Path lists;

	@Test
	void findMissingRulesWithoutNotesFindsNone() throws IOException {
		Files.writeString(this.lists.resolve("dockermod-udp5753"), "");
		assertThat(new DroppedPackets(this.lists).findMissingRules(List.of("10.0.0.1"))).isEmpty();
	}

	@Test
	void findMissingRulesNamesTheHostsOfTheClusterAndNoStrangers() throws IOException {
		note("udp5702", "10.0.0.12", "10.0.0.2");
		note("udp5704", "0.0.0.0");
		assertThat(new DroppedPackets(this.lists).findMissingRules(List.of("10.0.0.1", "10.0.0.2")))
			.map(FirewallRule::packets)
			.containsExactly("UDP port 5702 from 10.0.0.2", "UDP port 5704 on dmwg");
	}

	private void note(String list, String... sources) throws IOException {
		Files.write(this.lists.resolve("dockermod-" + list),
				Stream.of(sources)
					.map((source) -> "src=" + source + " ttl: 64 last_seen: 4295 oldest_pkt: 1 4295")
					.toList());
	}

}
