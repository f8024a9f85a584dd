package com.deblox.dockermod.features.names;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import com.deblox.dockermod.base.linux.FirewallChain;
import com.deblox.dockermod.features.names.NameTable.Entry;
import com.deblox.dockermod.features.names.NameTable.State;
import com.deblox.dockermod.fuzz.FuzzTarget;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Any file is a table that answers queries, and any name of a container comes back from
 * the file as it was.
 */
class NameTableFuzzTarget extends FuzzTarget {

	@Override
	protected boolean check(byte[] input) {
		String text = new String(input, StandardCharsets.UTF_8);
		NameTable named = sample("a" + text);
		assertThat(read(String.join("\n", NameTableFormat.write(named)))).isEqualTo(named);
		NameTable table = read(text);
		DnsRecords records = DnsRecords.ofClient(table.withoutNode(Set.of("dmv1")), "10.1.0.9");
		DnsQuestion question = Objects.requireNonNull(DnsQuestion.read(DnsQuestion.write("web")));
		for (NameTable.Network network : records.networks()) {
			List<byte[]> found = records.find(question, network, (entry) -> true);
			assertThat(Objects.requireNonNullElse(found, List.of())).hasSizeLessThanOrEqualTo(network.entries().size());
		}
		return !table.networks().isEmpty();
	}

	private static NameTable read(String text) {
		return NameTableFormat.read(text.lines().toList());
	}

	private static NameTable sample(String name) {
		return new NameTable(
				List.of(TestTables.network(1,
						new Entry("id", 0, "10.1.0.9", "fd00::9", true, State.UNREADY, List.of(name, "asker"),
								Map.of(name, "web", "other", name)),
						TestTables.remote("10.1.7.3", State.READY, "web"))),
				List.of("127.0.0.1"), Set.of("id"), Set.of("id"), Set.of(name),
				List.of(new FirewallChain("nat", "PREROUTING", List.of("-j RETURN")),
						new FirewallChain("raw", "OUTPUT", List.of())));
	}

	@Override
	protected List<byte[]> samples() {
		return utf8(String.join("\n", NameTableFormat.write(sample("db"))));
	}

	@Override
	protected List<byte[]> tokens() {
		return utf8(" ", ",", "%", "%2C", "+", "\n", "\r", "entry", "network", "SILENT", "-1", "ä");
	}

}
